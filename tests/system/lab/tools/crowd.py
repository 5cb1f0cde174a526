"""Floods a TCP port with connections that say half a request, or garbage, and stay for as long as they may.
Prints "crowded" once there are many, and goes on until SIGTERM, or for SECONDS at most.

    crowd.py ADDRESS PORT SECONDS"""
import collections
import contextlib
import os
import resource
import signal
import socket
import sys
import time

SAYINGS = [b"", b"POST / HTTP/1.1\r\nContent-Length: 1000000\r\n\r\n{", b"GET", b"\x16\x03\x01\x00\x00" * 100,
           b"POST / HTTP/1.1\r\nContent-Length: 3\r\n\r\n[[[", b"X: " + b"x" * 60000,
           b"POST / HTTP/1.1\r\nAuthorization: Basic b3BzOndyb25n\r\nContent-Length: 2\r\n\r\n{}"]
OPEN_MAX = 10000
# More connections than a process has descriptors by default. After these, one more comes every PAUSE seconds.
CROWD, PAUSE = 2000, 0.002


def main():
    address, port, seconds = sys.argv[1], int(sys.argv[2]), float(sys.argv[3])
    resource.setrlimit(resource.RLIMIT_NOFILE, (OPEN_MAX + 100, OPEN_MAX + 100))
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    end, opened, count = time.monotonic() + seconds, collections.deque(), 0
    while time.monotonic() < end:
        one = socket.socket()
        one.settimeout(1)
        with contextlib.suppress(OSError):
            one.connect((address, port))
            one.sendall(SAYINGS[count % len(SAYINGS)] or os.urandom(1000))
        count += 1
        opened.append(one)
        if len(opened) > OPEN_MAX:
            opened.popleft().close()
        if count == CROWD:
            print("crowded", flush=True)
        if count >= CROWD:
            time.sleep(PAUSE)


if __name__ == "__main__":
    main()
