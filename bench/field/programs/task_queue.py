"""A task queue on kazoo: four producers add 40 tasks of 2 kB a second, and six consumers compete for them.

The argument is a connect string. Reads orders "pace FACTOR" and answers "done".
"""
import os
import random
import sys
import threading
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

pace = 1.0


def queue(number):
    client = KazooClient(sys.argv[1], timeout=15)
    client.start(60)
    return client.LockingQueue(f"/tasks/{number % 2}")


def produce(tasks):
    time.sleep(random.uniform(0.05, 0.15) / pace)
    if len(tasks) < 100:
        tasks.put(os.urandom(1000).hex().encode())


def consume(tasks):
    if tasks.get(5) is not None and not tasks.consume():
        # The lock has ended with its session.
        tasks.processing_element = None


def repeat(step, tasks):
    while True:
        try:
            step(tasks)
        except KazooException:
            tasks.processing_element = None
            time.sleep(0.1)


for number, step in enumerate([produce] * 4 + [consume] * 6):
    threading.Thread(target=repeat, args=(step, queue(number)), daemon=True).start()
for order in sys.stdin:
    pace = float(order.split()[1])
    print("done", flush=True)
