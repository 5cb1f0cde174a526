"""Relays with numbered clients behind them. They repeat each message until it is answered, and remember every lease."""
import contextlib
import ipaddress
import select
import socket
import struct
import time
from typing import Any, Iterable, Optional

from lab import conversation6 as v6
from lab.claims import expect
from lab.packets import bootrequest, hwaddr_of, packed
from lab.process import PATIENCE, LabError
from lab.wire import dhcp

REPEAT_SECONDS = 0.25
RELAY_INFORMATION, LINK_SELECTION = 82, 5
DISCOVER, REQUEST, ACK = b"\x01", b"\x03", b"\x05"


class Unanswered(LabError):
    pass


class Relay:
    """Sends each message to all `servers`. `link` is an address in the clients' subnet. One thread may use it."""
    family, port = socket.AF_INET, 67

    def __init__(self, host: Any, address: str, link: str, servers: Iterable[str]) -> None:
        self.address, self.link, self.servers = address, link, list(servers)
        self.socket: socket.socket = host.open_socket(self.family, socket.SOCK_DGRAM)
        self.socket.bind((address, self.port))
        self.sender = self.socket  # may be replaced by one with another source address
        self.held: dict[int, list[str]] = {}  # each client's acknowledged addresses and prefixes
        self.sources: set[tuple[str, int]] = set()  # of the answers
        self.server_id = b""  # in the latest answer
        self.transaction = 0

    def clean_up(self) -> None:
        self.socket.close()

    def exchange(self, message: bytes, via: Optional[socket.socket] = None, seconds: float = 2 * PATIENCE) -> bytes:
        sender, receiver = via or self.sender, via or self.socket
        for _ in range(int(seconds / REPEAT_SECONDS)):
            for server in self.servers:
                with contextlib.suppress(OSError):  # a stopped container may be unreachable
                    sender.sendto(message, (server, self.port))
            deadline = time.monotonic() + REPEAT_SECONDS
            while select.select([receiver], [], [], max(0.0, deadline - time.monotonic()))[0]:
                data, source = receiver.recvfrom(4096)
                if answer := self.answer_in(data):
                    self.sources.add(source[:2])
                    return answer
        raise Unanswered(f"none of {self.servers} answered within {seconds} s")

    def lease(self, client: int) -> list[str]:
        taken = {one for leases in self.held.values() for one in leases}
        leases = self.acquire(client)
        expect(taken.isdisjoint(leases), f"client {client} was given {leases}, which another client holds")
        self.held[client] = leases
        return leases

    def renew_all(self, clients: Optional[Iterable[int]] = None) -> None:
        for client in self.held if clients is None else clients:
            renewed = self.renew(client)
            expect(renewed == self.held[client], f"client {client} held {self.held[client]}, and now has {renewed}")

    def answer_in(self, data: bytes) -> bytes:
        """The server's message if it answers the current transaction, else nothing."""
        raise NotImplementedError

    def acquire(self, client: int) -> list[str]:
        raise NotImplementedError

    def renew(self, client: int) -> list[str]:
        """Returns the leases that the server confirms."""
        raise NotImplementedError


class Relay4(Relay):
    """Names the link by link selection (RFC 3527), so that answers need no route into it."""
    def answer_in(self, data: bytes) -> bytes:
        return data if struct.unpack_from("!I", data, 4)[0] & 0xfffffff == self.transaction else b""

    def message(self, client: int, options: list[tuple[int, bytes]], **fields: str) -> bytes:
        self.transaction += 1
        return bytes(bootrequest(self.transaction, options, hwaddr=bytes.fromhex(hwaddr_of(client).replace(":", "")),
                                 **fields))

    def ask(self, client: int, options: list[tuple[int, bytes]], ciaddr: str = "0.0.0.0",
            seconds: float = 2 * PATIENCE) -> tuple[bytes, str]:
        information = (RELAY_INFORMATION, bytes([LINK_SELECTION, 4]) + packed(self.link))
        message = self.message(client, [*options, information], ciaddr=ciaddr, giaddr=self.address)
        return self.read(self.exchange(message, seconds=seconds))

    def read(self, answer: bytes) -> tuple[bytes, str]:
        options = dhcp.options(answer[240:])
        self.server_id = options[dhcp.SERVER_ID]
        return options[dhcp.TYPE], socket.inet_ntoa(answer[16:20])

    def acquire(self, client: int) -> list[str]:
        for _ in range(PATIENCE):
            _, offered = self.ask(client, [(dhcp.TYPE, DISCOVER)])
            # The frontend that made the offer may have died. The client then starts again.
            with contextlib.suppress(Unanswered):
                kind, address = self.ask(client, [(dhcp.TYPE, REQUEST), (dhcp.REQUESTED, packed(offered)),
                                                  (dhcp.SERVER_ID, self.server_id)], seconds=1)
                if kind == ACK:
                    return [address]
        raise LabError(f"client {client} had {PATIENCE} offers, and no ACK")

    def renew(self, client: int) -> list[str]:
        kind, address = self.ask(client, [(dhcp.TYPE, REQUEST)], ciaddr=self.held[client][0])
        return [address] if kind == ACK else []

    def renew_by_unicast(self, client: int, own: socket.socket) -> list[str]:
        """The client renews from its own socket, without the relay."""
        kind, address = self.read(self.exchange(self.message(client, [(dhcp.TYPE, REQUEST)], ciaddr=self.held[client][0]), own))
        return [address] if kind == ACK else []


class Relay6(Relay):
    """Each client asks for an address and a prefix."""
    family, port = socket.AF_INET6, 547
    RELAY_HEADER = 34

    def answer_in(self, data: bytes) -> bytes:
        inner = dict(v6.options_of(data[self.RELAY_HEADER:]))[v6.RELAY_MESSAGE]
        return inner if int.from_bytes(inner[1:4], "big") == self.transaction else b""

    def ask(self, client: int, kind: str, leases: list[str]) -> list[str]:
        self.transaction += 1
        message = bytes([v6.TYPES[kind]]) + self.transaction.to_bytes(3, "big")
        message += v6.option(v6.CLIENT_ID, bytes.fromhex(duid_of(client).replace(":", "")))
        if kind != "SOLICIT":
            message += v6.option(v6.SERVER_ID, self.server_id)
        for name, (code, _) in v6.ASSOCIATIONS.items():
            own = [v6.leased(lease, 0, 0) for lease in leases if ("/" in lease) == (name == "pd")]
            message += v6.option(code, struct.pack("!III", 1, 0, 0) + b"".join(own))
        addresses = ipaddress.IPv6Address(self.link).packed + ipaddress.IPv6Address(v6.CLIENT).packed
        answer = self.exchange(bytes([v6.RELAY_FORWARD, 0]) + addresses + v6.option(v6.RELAY_MESSAGE, message))
        options = dict(v6.options_of(answer[4:]))
        self.server_id = options[v6.SERVER_ID]
        given = [v6.read_lease(name, lease) for name, (code, inner) in v6.ASSOCIATIONS.items()
                 for found, lease in v6.options_of(options.get(code, b"")[12:]) if found == inner]
        return [lease for lease, _, valid, _ in given if valid]

    def acquire(self, client: int) -> list[str]:
        leases = self.ask(client, "REQUEST", self.ask(client, "SOLICIT", []))
        expect(len(leases) == 2, f"client {client} asked for an address and a prefix, and was given {leases}")
        return leases

    def renew(self, client: int) -> list[str]:
        return self.ask(client, "RENEW", self.held[client])


def duid_of(client: int) -> str:
    return f"00:03:00:01:{hwaddr_of(client)}"
