"""Usage: awkward-clients.py HOST:PORT. Runs each awkward client beside four ordinary ones, and prints what those notice as JSON."""
import json
import logging
import socket
import struct
import sys
import threading
import time

from kazoo.client import KazooClient

logging.disable(logging.CRITICAL)
ADDRESS = sys.argv[1]
HOST, PORT = ADDRESS.split(':')
# An ordinary client gives up after two thirds of its session timeout, so a blocked server is noticed within one scene.
SESSION_SECONDS = 6
SCENE_SECONDS = 8
PARENT = '/' + 'p' * 100
GET_DATA, GET_CHILDREN, AUTH = 4, 8, 100


def text(value):
    return struct.pack('>i', len(value)) + value


def connected(receive_bytes=None):
    link = socket.socket()
    if receive_bytes:
        link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, receive_bytes)
    link.settimeout(30)
    link.connect((HOST, int(PORT)))
    return link


def read_frame(link):
    (size,) = struct.unpack('>i', link.recv(4, socket.MSG_WAITALL))
    while size > 0:
        part = link.recv(min(size, 1 << 20))
        if not part:
            raise ConnectionError('the server closed the connection')
        size -= len(part)


def ask_for_session(link):
    link.sendall(text(struct.pack('>iqiq', 0, 0, 30_000, 0) + text(bytes(16))))
    return link


def session(receive_bytes=None):
    link = ask_for_session(connected(receive_bytes))
    read_frame(link)
    return link


def read_request(xid, operation, path):
    return text(struct.pack('>ii', xid, operation) + text(path.encode()) + b'\0')


def large_listings(end):
    with session() as link:
        xid = 0
        while time.monotonic() < end:
            xid += 1
            link.sendall(read_request(xid, GET_CHILDREN, PARENT))
            read_frame(link)


def burst_of_logins(end):
    while time.monotonic() < end:
        links = [ask_for_session(connected()) for _ in range(200)]
        for link in links:
            read_frame(link)
            link.sendall(text(struct.pack('>iii', -4, AUTH, 0) + text(b'digest') + text(b'app:secret')))
        for link in links:
            read_frame(link)
            link.close()
        time.sleep(1)


def stops_reading(end):
    with session(4096) as link:
        link.sendall(b''.join(read_request(xid, GET_DATA, '/large') for xid in range(1, 2000)))
        time.sleep(end - time.monotonic())


def unread_answer(end):
    with connected(4096) as link:
        link.sendall(b'dump')
        link.recv(1024)
        time.sleep(end - time.monotonic())


def noticed_beside(awkward):
    latencies, losses = [], []
    clients = [KazooClient(ADDRESS, timeout=SESSION_SECONDS) for _ in range(4)]
    for client in clients:
        client.start(60)
        client.add_listener(lambda state: state == 'SUSPENDED' and losses.append(state))
    end = time.monotonic() + SCENE_SECONDS

    def work(client):
        while time.monotonic() < end:
            start = time.monotonic()
            try:
                client.get('/small')
            except Exception:  # The listener counts the lost connection.
                pass
            latencies.append(1000 * (time.monotonic() - start))
            time.sleep(0.02)

    threads = [threading.Thread(target=work, args=(client,)) for client in clients]
    for thread in threads:
        thread.start()
    awkward(end)
    for thread in threads:
        thread.join()
    noticed = {'lostConnections': len(losses), 'p90Ms': round(sorted(latencies)[len(latencies) * 9 // 10], 1)}
    for client in clients:
        client.stop()
    return noticed


owner = KazooClient(ADDRESS, timeout=40)
owner.start(60)
owner.create('/small', b'x')
owner.create('/large', bytes(50_000))
owner.create(PARENT)
# Ephemeral znodes make the answer to dump 5 MB long.
for batch in range(100):
    multi = owner.transaction()
    for index in range(500):
        multi.create(f'{PARENT}/{batch}-{index}', ephemeral=True)
    multi.commit()
# The first scene only warms the server up.
noticed_beside(large_listings)
scenes = [large_listings, burst_of_logins, stops_reading, unread_answer]
print(json.dumps({scene.__name__.replace('_', ' '): noticed_beside(scene) for scene in scenes}))
