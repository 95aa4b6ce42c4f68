"""kazoo_app.py HOSTS TIMEOUT_MS BYTES: writes so many bytes to the root twice a second, or with 0 only holds a session."""
import logging
import sys
import time

from kazoo.client import KazooClient

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
value = bytes(int(sys.argv[3]))
client = KazooClient(sys.argv[1], timeout=int(sys.argv[2]) / 1000, connection_retry={"max_tries": -1, "max_delay": 1})
client.start(timeout=30)
while True:
    try:
        if value:
            client.set("/", value)
    except Exception:
        logging.exception("The write failed")
    time.sleep(0.5)
