"""Commands that never end: large_commands.py ADDRESS PORT COUNT sends COUNT of 8 MiB each, all but their last
octet, says how many were refused, and waits for its end."""
import contextlib
import select
import socket
import sys
import time

SIZE = 8 << 20
PIECE = b" " * 65536


def main(address: str, port: str, count: str) -> None:
    open_ones = []
    for _ in range(int(count)):
        one = socket.create_connection((address, int(port)), timeout=30)
        one.sendall(b"POST / HTTP/1.1\r\nContent-Length: %d\r\n\r\n" % SIZE)
        open_ones.append(one)
    for one in open_ones:
        with contextlib.suppress(OSError):  # refused
            for _ in range(SIZE // len(PIECE) - 1):
                one.sendall(PIECE)
    refused = len(select.select(open_ones, [], [], 0)[0])
    print(f"refused: {refused} of {count}", flush=True)
    time.sleep(120)


main(*sys.argv[1:])
