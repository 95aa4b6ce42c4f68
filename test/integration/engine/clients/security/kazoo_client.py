"""Writes and reads a znode as one user, and prints one line per result. The argument is a JSON object, see clients.ts."""

import json
import sys

from kazoo.client import KazooClient
from kazoo.security import make_acl

given = json.loads(sys.argv[1])
options = {}
if given["tls"]:
    options.update(use_ssl=True, ca=given["tls"]["ca"])
    if given["tls"]["cert"]:
        options.update(certfile=given["tls"]["cert"], keyfile=given["tls"]["key"])
if given["sasl"]:
    user, password = given["sasl"].split(":", 1)
    options.update(sasl_options={"mechanism": "DIGEST-MD5", "username": user, "password": password})
if given["digest"]:
    options.update(auth_data=[("digest", given["digest"])])

zk = KazooClient(given["hosts"], timeout=10, connection_retry={"max_tries": 1}, **options)
try:
    zk.start(timeout=given["patienceS"])
    path = given["path"]
    acl = [make_acl("auth", "", all=True)] if given["isIdentified"] else None
    zk.create(path, b"one", acl=acl)
    for each in zk.get_acls(path)[0]:
        print("owner %s %s" % (each.id.scheme, each.id.id))
    zk.set(path, b"x" * 900000)
    print("size %d" % len(zk.get(path)[0]))
    zk.delete(path)
    zk.stop()
except Exception as error:
    print("failed %s" % type(error).__name__)
    sys.exit(1)
