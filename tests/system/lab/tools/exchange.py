"""Runs inside a namespace: sends messages as a relay and as hosts beside it, and reports the answers.

    exchange.py ADDRESS,PORT…

It has a socket for each address. A line of its input has messages, separated by ";", of the form "SOCKET ADDRESS,PORT
TOKEN MESSAGE": the socket that sends, counted from 0; the destination; octets that the answer contains; the message.
The last two are hexadecimal. For each line it prints "ADDRESS PORT REPLY", the socket that received the answer to the
first message and that answer, or "-" for silence.

The other messages are probes, which the server always answers. Each is sent when the one before it has been answered.
A server with one thread has finished the first message when it answers the second probe, even if it took the first
probe in the same batch. So silence does not depend on how fast the server is."""
import select
import socket
import sys
import time
from typing import Any, Optional

# Seconds after which a server that answers no probe has hung.
PATIENCE = 60
# Seconds for an answer that has been sent, but waits for ARP or neighbour discovery.
IN_FLIGHT = 0.1

Answer = tuple[str, int, bytes]


def endpoint(text: str) -> tuple[int, Any]:
    """What "ADDRESS,PORT" is to a socket: its family and its address."""
    address, port = text.rsplit(",", 1)
    found = socket.getaddrinfo(address, int(port), type=socket.SOCK_DGRAM, flags=socket.AI_NUMERICHOST)[0]
    return found[0], found[4]


def listen(text: str) -> socket.socket:
    family, address = endpoint(text)
    one = socket.socket(family, socket.SOCK_DGRAM)
    one.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    one.bind(address)
    return one


def send(sockets: list[socket.socket], message: str) -> bytes:
    """Returns the token."""
    number, to, token, data = message.split()
    sockets[int(number)].sendto(bytes.fromhex(data), endpoint(to)[1])
    return bytes.fromhex(token)


def receive(sockets: list[socket.socket], tokens: list[bytes], seconds: float) -> Optional[Answer]:
    """The next datagram that contains one of the tokens, after the address and port that it came to."""
    deadline = time.monotonic() + seconds
    while ready := select.select(sockets, [], [], max(deadline - time.monotonic(), 0))[0]:
        data = ready[0].recv(65536)
        if any(token in data for token in tokens):
            address, port = ready[0].getsockname()[:2]
            return address, port, data
    return None


def exchange(sockets: list[socket.socket], line: str) -> Optional[Answer]:
    message, *probes = line.split(";")
    token = send(sockets, message)
    for probe in probes:
        answer = receive(sockets, [token, send(sockets, probe)], PATIENCE)
        if not answer:
            sys.exit(f"no answer to a probe within {PATIENCE} s")
        if token in answer[2]:
            return answer
    return receive(sockets, [token], IN_FLIGHT)


def main() -> None:
    sockets = [listen(address) for address in sys.argv[1:]]
    for line in sys.stdin:
        answer = exchange(sockets, line)
        print(f"{answer[0]} {answer[1]} {answer[2].hex()}" if answer else "-", flush=True)


if __name__ == "__main__":
    main()
