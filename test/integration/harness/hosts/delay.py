"""Joins two network segments and delays each frame between them. Usage: delay.py MILLISECONDS"""
import collections
import fcntl
import os
import select
import struct
import sys
import time

TUNSETIFF = 0x400454CA
IFF_TAP = 0x0002
IFF_NO_PI = 0x1000
FRAME_MAX_BYTES = 65536


def tap(name):
    device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", name, IFF_TAP | IFF_NO_PI))
    return device


delay = float(sys.argv[1]) / 1000
near, far = tap(b"tap-near"), tap(b"tap-far")
other = {near: far, far: near}
waiting = collections.deque()
poll = select.poll()
for device in other:
    poll.register(device, select.POLLIN)

while True:
    left = waiting[0][0] - time.monotonic() if waiting else None
    # poll has a resolution of a millisecond, so the last one is waited for in a loop.
    if left is None or left > 0:
        ready = poll.poll(None if left is None else max(0, int(left * 1000) - 1))
        for device, _ in ready:
            try:
                while True:
                    frame = os.read(device, FRAME_MAX_BYTES)
                    waiting.append((time.monotonic() + delay, other[device], frame))
            except BlockingIOError:
                pass
    while waiting and waiting[0][0] <= time.monotonic():
        _, device, frame = waiting.popleft()
        try:
            os.write(device, frame)
        except OSError:
            pass  # a full queue drops frames, as a switch does
