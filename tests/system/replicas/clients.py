"""A relay with a steady stream of new clients of both families, and a record of what they heard."""
import collections
import contextlib
import dataclasses
import socket
import struct
import threading
import time
from typing import Any

from lab.claims import expect
from lab.conversation6 import ASSOCIATIONS, CLIENT_ID, RELAY_MESSAGE, SERVER_ID, TYPES, option, options_of
from lab.lab6 import CLIENTS, SERVERS, Lab6
from lab.packets import bootrequest
from lab.process import PATIENCE, until
from lab.relay_sockets import SO_RCVBUFFORCE
from lab.wire import dhcp

TICK = 0.02
# Every so many clients release their leases, two seconds after they got them.
RELEASE_EVERY, RELEASE_AFTER = 11, 2.0
# Every so many new clients ask for one of the latest leases of others. By chance, a lost lease is rarely given again.
WISH_EVERY, LATEST_MAX = 5, 999
DISCOVER, OFFER, REQUEST, ACK, RELEASE = (bytes([number]) for number in (1, 2, 3, 5, 7))
RELAY_HEADER = b"\x0c\0" + b"".join(socket.inet_pton(socket.AF_INET6, one) for one in (f"{CLIENTS}2", "fe80::1"))
LEASE_OPTIONS = dict(ASSOCIATIONS.values())


@dataclasses.dataclass(frozen=True)
class Heard:
    client: int
    time: float


def hwaddr_of(client: int) -> bytes:
    return struct.pack("!HI", 0x02ff, client)


def text_of(address: bytes) -> str:
    return socket.inet_ntop(socket.AF_INET if len(address) == 4 else socket.AF_INET6, address)


def leases_in(options: dict[int, bytes]) -> list[str]:
    """The addresses and prefixes of a DHCPv6 message. All prefixes have one length, so their first address names them."""
    return [text_of(value[:16] if code == ASSOCIATIONS["na"][1] else value[9:25])
            for association, code in LEASE_OPTIONS.items()
            for inner, value in options_of(options.get(association, b"")[12:]) if inner == code]


def holders_in(database: Any) -> dict[str, int]:
    """The client of each live lease. A client's number is the end of its hardware address or DUID."""
    schema = database.view.removesuffix("lease4")
    rows = [row for view, client in (("lease4", "hwaddr"), ("lease6", "duid"))
            for row in database.rows(f"SELECT address, {client} FROM {schema}{view} WHERE state = 0")]
    return {address.partition("/")[0]: int(client.replace(":", "")[-8:] or "0", 16) for address, client in rows}


class Clients:
    """Odd clients lease an IPv4 address, even ones an IPv6 address and a prefix. No client asks twice, and late answers
    count. `servers` are the last parts of the servers' addresses; with `to_all`, each of them gets every message."""
    def __init__(self, lab: Lab6, servers: list[int], leases_per_second: float, to_all: bool = False) -> None:
        self.servers, self.to_all, self.relay = servers, to_all, lab.relay_address
        self.clients_per_second, self.asking = leases_per_second / 1.5, True
        self.wishing = True  # for the leases of others
        self.held: dict[str, Heard] = {}
        self.released: dict[str, int] = {}  # only DHCPv6 acknowledges a release
        self.given_twice: list[str] = []
        self.times: dict[int, list[float]] = {4: [], 6: []}  # of each acknowledged lease
        self.server_duids: set[bytes] = set()
        self.latest: dict[int, collections.deque[Any]] = {family: collections.deque(maxlen=LATEST_MAX) for family in (4, 6)}
        self.requested: set[int] = set()
        self.leaving: dict[int, tuple[float, list[str], Any]] = {}
        self.releasing: dict[int, list[str]] = {}
        self.sockets = {4: lab.relay_host.open_socket(socket.AF_INET, socket.SOCK_DGRAM),
                        6: lab.relay_host.open_socket(socket.AF_INET6, socket.SOCK_DGRAM)}
        for one, address in zip(self.sockets.values(), ((self.relay, 67), (f"{SERVERS}2", 547))):
            one.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 1 << 24)
            one.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 22)
            one.setblocking(False)
            one.bind(address)
        self.lock, self.ended = threading.Lock(), threading.Event()
        self.thread = threading.Thread(target=self.play, daemon=True)
        self.thread.start()
        lab.own(self)

    def play(self) -> None:
        client, due, before = 0, 0.0, time.time()
        while not self.ended.wait(TICK):
            with self.lock:
                now = time.time()
                for family, hear in ((4, self.hear4), (6, self.hear6)):
                    with contextlib.suppress(BlockingIOError):
                        while True:
                            hear(self.sockets[family].recv(4096), now)
                due, before = due + self.asking * min(now - before, 0.5) * self.clients_per_second, now
                while client + 1 <= due:
                    client += 1
                    self.begin(client)
                while self.asking and self.leaving and next(iter(self.leaving.values()))[0] < now:
                    self.release(next(iter(self.leaving)))

    def begin(self, client: int) -> None:
        latest = self.latest[4 if client % 2 else 6]
        wish = latest[client % len(latest)] if self.wishing and latest and client // 2 % WISH_EVERY == 0 else None
        if client % 2:
            self.send4(client, DISCOVER, *([(dhcp.REQUESTED, wish)] if wish else []))
        else:
            self.send6(client, "SOLICIT", wish or dict.fromkeys(LEASE_OPTIONS, struct.pack("!III", 1, 0, 0)))

    def server_of(self, client: int) -> int:
        return self.servers[client // 2 % len(self.servers)]

    def send(self, family: int, client: int, message: bytes) -> None:
        for server in self.servers if self.to_all else [self.server_of(client)]:
            # Packets for a host that is off may fill the socket's buffer.
            with contextlib.suppress(OSError):
                self.sockets[family].sendto(message, (f"198.51.100.{server}", 67) if family == 4 else (f"{SERVERS}{server}", 547))

    def send4(self, client: int, kind: bytes, *options: tuple[int, bytes], ciaddr: str = "0.0.0.0") -> None:
        self.send(4, client, bootrequest(client, [(dhcp.TYPE, kind), *options], ciaddr, self.relay, hwaddr_of(client)))

    def send6(self, client: int, kind: str, options: dict[int, bytes]) -> None:
        options = {CLIENT_ID: b"\0\3\0\1" + hwaddr_of(client), 8: bytes(2),
                   **{code: options[code] for code in (SERVER_ID, *LEASE_OPTIONS) if code in options}}
        # The transaction id tells the REPLY to a REQUEST from that to a RELEASE.
        message = struct.pack("!BBH", TYPES[kind], TYPES[kind], client & 0xffff)
        message += b"".join(option(code, value) for code, value in options.items())
        self.send(6, client, RELAY_HEADER + option(RELAY_MESSAGE, message))

    def hear4(self, message: bytes, now: float) -> None:
        client, address, options = int.from_bytes(message[30:34], "big"), message[16:20], dhcp.options(message[240:])
        server = (dhcp.SERVER_ID, options[dhcp.SERVER_ID])
        if options[dhcp.TYPE] == OFFER and client not in self.requested:
            self.requested.add(client)
            self.send4(client, REQUEST, (dhcp.REQUESTED, address), server)
        elif options[dhcp.TYPE] == ACK:
            self.latest[4].append(address)
            self.record(4, client, [text_of(address)], server, now)

    def hear6(self, relayed: bytes, now: float) -> None:
        message = dict(options_of(relayed[34:]))[RELAY_MESSAGE]
        options = dict(options_of(message[4:]))
        client = int.from_bytes(options[CLIENT_ID][-4:], "big")
        if message[1] == TYPES["SOLICIT"] and client not in self.requested:
            self.requested.add(client)
            self.send6(client, "REQUEST", options)
        elif message[1] == TYPES["REQUEST"]:
            self.server_duids.add(options[SERVER_ID])
            self.latest[6].append({code: options[code] for code in LEASE_OPTIONS})
            self.record(6, client, leases_in(options), options, now)
        elif message[1] == TYPES["RELEASE"]:
            self.released.update(dict.fromkeys(self.releasing.pop(client, ()), client))

    def record(self, family: int, client: int, leases: list[str], answer: Any, now: float) -> None:
        for lease in leases:
            if lease in self.held and self.held[lease].client != client:
                self.given_twice.append(f"{lease} to the clients {self.held[lease].client} and {client}")
            else:
                self.held[lease] = Heard(client, now)
            self.times[family].append(now)
        if client // 2 % RELEASE_EVERY == 0:
            self.leaving[client] = (now + RELEASE_AFTER, leases, answer)

    def release(self, client: int) -> None:
        _, leases, answer = self.leaving.pop(client)
        for lease in leases:
            if lease in self.held and self.held[lease].client == client:
                del self.held[lease]
        if client % 2:
            self.send4(client, RELEASE, answer, ciaddr=leases[0])
        else:
            self.releasing[client] = leases
            self.send6(client, "RELEASE", answer)

    def count(self, since: float = 0, before: float = float("inf")) -> int:
        """Acknowledged leases."""
        return sum(since < when <= before for times in self.times.values() for when in times)

    def are_served(self, since: float, leases: int = 10, seconds: float = 2 * PATIENCE) -> None:
        """Waits until each family has got so many leases since then."""
        until(lambda: all(len(times) >= leases and times[-leases] > since for times in self.times.values()), seconds,
              f"{leases} more leases of each family")

    def longest_gap(self, since: float) -> float:
        """The longest time since then in which one of the families got no lease."""
        series = ([since, *(when for when in times if when > since)] for times in self.times.values())
        return max(later - earlier for times in series for earlier, later in zip(times, times[1:]))

    def missing_in(self, database: Any) -> tuple[dict[str, Heard], list[str]]:
        """The leases that clients hold and the database lacks, and the acknowledged releases that it lacks."""
        with self.lock:
            held, released = dict(self.held), dict(self.released)
        holders = holders_in(database)
        return ({lease: heard for lease, heard in held.items()
                 if holders.get(lease) != heard.client and self.held.get(lease) == heard},
                [lease for lease, client in released.items() if holders.get(lease) == client])

    def lost_nothing(self, database: Any) -> None:
        expect(self.thread.is_alive(), "the clients' thread has ended")
        leases, releases = self.missing_in(database)
        expect(not (leases or releases or self.given_twice),
               f"of {self.count()} acknowledged leases, {len(leases)} are lost and {len(self.given_twice)} were given twice; "
               f"{len(releases)} of {len(self.released)} acknowledged releases are lost. "
               f"For example: {list(leases.items())[:3]}, {self.given_twice[:3]}, {releases[:3]}")

    def clean_up(self) -> None:
        self.ended.set()
        self.thread.join()
        for one in self.sockets.values():
            one.close()
