"""A relay of either family that the test itself plays, with a socket in the lab's relay host."""
import collections
import concurrent.futures
import contextlib
import ctypes
import ipaddress
import socket
import struct
from collections.abc import Iterable, Sequence
from typing import Any

from lab.conversation6 import option
from lab.frontend import Frontend
from lab.lab import SERVER_NETWORK, Lab
from lab.lab6 import CLIENTS, SERVERS, Lab6
from lab.network import Namespace
from lab.packets import bootrequest
from lab.process import PATIENCE, LabError, until
from lab.wire.dhcp import TYPE

SO_RCVBUFFORCE = 33


def both_families(lab: Lab6, server_link: bool = False) -> dict[str, Any]:
    """The lab's configuration for DHCPv4 and DHCPv6. `server_link`: with a subnet for that link, too."""
    settings = {**Lab.configuration(lab), **lab.configuration()}
    del settings["Dhcp6"]["loggers"]
    if server_link:
        pools = [{"pool": f"{SERVER_NETWORK[128]}/26"}]
        settings["Dhcp4"]["subnet4"].append({"id": 4, "subnet": str(SERVER_NETWORK), "pools": pools})
        settings["Dhcp6"]["subnet6"].append({"id": 6, "subnet": f"{SERVERS}/64", "pools": [{"pool": f"{SERVERS}1000/116"}]})
    return settings


def socket_in(host: Namespace, family: int) -> socket.socket:
    """A UDP socket of that host. A socket stays in the namespace of the thread that made it."""
    def make() -> socket.socket:
        with open(host.path, "rb") as namespace:
            if ctypes.CDLL(None).setns(namespace.fileno(), 0) != 0:
                raise LabError(f"cannot enter the network of {host.name}")
        return socket.socket(family, socket.SOCK_DGRAM)

    with concurrent.futures.ThreadPoolExecutor(1) as thread:
        return thread.submit(make).result()


class RelaySocket:
    """Relays DISCOVERs or SOLICITs of the client link, or of the server link. Answers go to its address on that link."""
    def __init__(self, lab: Lab6, family: int, server_link: bool = False) -> None:
        self.family, self.transactions = family, 0
        self.answers: dict[int, list[str]] = collections.defaultdict(list)  # their sources, by transaction
        self.address = {
            4: str(SERVER_NETWORK[2]) if server_link else lab.relay_address, 6: f"{SERVERS if server_link else CLIENTS}2"
        }[family]
        self.port = 67 if family == 4 else 547
        self.socket = socket_in(lab.relay_host, socket.AF_INET if family == 4 else socket.AF_INET6)
        self.socket.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 1 << 22)
        self.socket.bind((self.address, self.port))
        for frontend in lab.frontends:
            if family == 4:
                frontend.host.forbid_pings()  # cases take the answer to their last message for the end
            else:
                frontend.host.ip(f"route replace {CLIENTS}/64 via {SERVERS}2")
        lab.own(self)

    def address_of(self, frontend: Frontend) -> str:
        return frontend.address if self.family == 4 else SERVERS + frontend.address.rpartition(".")[2]

    def send(self, client: int, servers: Iterable[Frontend | str], waited: int = 0) -> int:
        """Sends one message to each of the servers, and returns its transaction."""
        self.transactions += 1
        if self.family == 4:
            wire = bootrequest(client, [(TYPE, b"\x01")], giaddr=self.address, secs=waited)
            wire = wire[:4] + struct.pack("!I", self.transactions) + wire[8:]
        else:
            inner = (struct.pack("!I", 1 << 24 | self.transactions) + option(1, struct.pack("!HHHI", 3, 1, 0x02ff, client)) +
                     option(3, bytes(12)) + option(8, struct.pack("!H", waited * 100)))
            wire = b"\x0c\0" + b"".join(ipaddress.ip_address(one).packed for one in (self.address, "fe80::1")) + option(9, inner)
        for server in servers:
            self.socket.sendto(wire, (server if isinstance(server, str) else self.address_of(server), self.port))
        return self.transactions

    def sources(self, transaction: int) -> list[str]:
        """The servers that have answered it so far."""
        with contextlib.suppress(BlockingIOError):
            while True:
                wire, source = self.socket.recvfrom(4096, socket.MSG_DONTWAIT)
                # In DHCPv6 the relayed message is the only option.
                self.answers[int.from_bytes(wire[4:8] if self.family == 4 else wire[39:42], "big")].append(source[0])
        return self.answers[transaction]

    def wait_for(self, transactions: Sequence[int]) -> None:
        until(lambda: all(map(self.sources, transactions)), PATIENCE,
              f"answers to all of {len(transactions)} DHCPv{self.family} clients")

    def count_answers(self, frontends: Sequence[Frontend], clients: int = 24) -> set[int]:
        """Relays so many clients to these frontends; the numbers of answers that they got. Every frontend answers a client
        that has waited for minutes, so such a client marks the end."""
        asked = [self.send(client, frontends) for client in range(1, clients + 1)]
        for _ in range(2):  # a second worker may still have held a batch
            last = self.send(clients + 1, frontends, waited=200)
            until(lambda: len(self.sources(last)) == len(frontends), PATIENCE, "each frontend to answer a patient client")
        return {len(self.sources(one)) for one in asked}

    def clean_up(self) -> None:
        self.socket.close()
