"""Run inside a namespace: asks for leases, as a relay does that has restarted.

    query_leases.py udp|tcp SOURCE,PORT SERVER,PORT QUERY    prints each answer, as the query in hexadecimal
    query_leases.py udp-silent SOURCE,PORT SERVER,PORT QUERY the same where no answer is expected: waits only briefly
    query_leases.py hold SOURCE,PORT SERVER,PORT COUNT       opens so many connections, says nothing, and prints how many
                                                             seconds the server kept each of them
Port 0 of the source is any."""
import contextlib
import select
import socket
import struct
import sys
import time
from typing import Any, Iterator

from exchange import endpoint

# Longer than any answer of a lab takes, and than the server may keep a silent connection here.
PATIENCE = 50
# After an answer: no other one comes.
SILENCE = 1


def connected(kind: int, source: str, server: str) -> socket.socket:
    family, address = endpoint(source)
    one = socket.socket(family, kind)
    one.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    one.bind(address)
    one.settimeout(PATIENCE)
    one.connect(endpoint(server)[1])
    return one


def frames(stream: Any) -> Iterator[bytes]:
    while len(size := stream.read(2)) == 2:
        yield stream.read(struct.unpack("!H", size)[0])


def ask_by_tcp(source: str, server: str, query: bytes) -> None:
    # Of strangers the server wants to hear nothing.
    with connected(socket.SOCK_STREAM, source, server) as one, contextlib.suppress(OSError):
        one.sendall(struct.pack("!H", len(query)) + query)
        one.shutdown(socket.SHUT_WR)
        for answer in frames(one.makefile("rb")):
            print(answer.hex())


def ask_by_udp(source: str, server: str, query: bytes, patience: float = PATIENCE) -> None:
    with connected(socket.SOCK_DGRAM, source, server) as one:
        one.send(query)
        while select.select([one], [], [], patience)[0]:
            print(one.recv(65536).hex())
            patience = SILENCE


def hold(source: str, server: str, count: int) -> None:
    begun = time.monotonic()
    waiting = [connected(socket.SOCK_STREAM, source, server) for _ in range(count)]
    while waiting:
        for one in select.select(waiting, [], [], PATIENCE)[0] or sys.exit("the server keeps silent connections"):
            print(f"{time.monotonic() - begun:.1f}")
            waiting.remove(one)


def main() -> None:
    how, source, server, what = sys.argv[1:]
    if how == "hold":
        hold(source, server, int(what))
    elif how == "udp-silent":
        ask_by_udp(source, server, bytes.fromhex(what), SILENCE)
    else:
        {"udp": ask_by_udp, "tcp": ask_by_tcp}[how](source, server, bytes.fromhex(what))


if __name__ == "__main__":
    main()
