"""Scripted clients of both families behind a relay. Each asks for an address that the test chooses, so a lease takes
one exchange, and the test knows which records to expect."""
import dataclasses
import ipaddress
import select
import socket
import struct
import time
from collections.abc import Sequence

from lab import conversation6
from lab.conversation6 import leased, option, options_of
from lab.dns.records import wire_name
from lab.dns.servers import DOMAIN
from lab.network import Namespace
from lab.packets import bootrequest, packed
from lab.process import PATIENCE, LabError
from lab.wire import dhcp

FQDN4, FQDN6, SUBNET_SELECTION, IA_NA = 81, 39, 118, 3
SERVER_UPDATES, ENCODED = 1, 4
REQUEST4, ACK, RELEASE4 = b"\x03", b"\x05", b"\x07"
WINDOW = 64
RETRY_SECONDS = 0.5


@dataclasses.dataclass(frozen=True)
class Device:
    """`number` determines the hardware address, the client identifier and the DUID. `name` ends without a dot."""
    number: int
    address: str
    name: str

    @property
    def is_v4(self) -> bool:
        return ":" not in self.address

    @property
    def hwaddr(self) -> bytes:
        return b"\x02\xdd" + self.number.to_bytes(4, "big")

    def renamed(self, label: str) -> "Device":
        return dataclasses.replace(self, name=f"{label}.{DOMAIN}")


def device(family: int, number: int, label: str, subnet: int = 1) -> Device:
    """A device with the address of that number in one of the networks of network()."""
    return Device(number, str(network(family, subnet)[number]), f"{label}.{DOMAIN}")


def network(family: int, subnet: int) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    return ipaddress.ip_network(f"10.{subnet}.0.0/16" if family == 4 else f"2001:db8:a:{subnet}::/64")


@dataclasses.dataclass(frozen=True)
class Addresses:
    """The addresses of a DHCP server or a relay."""
    v4: str
    v6: str = ""


class Devices:
    """The relay. It sends each message to one server, and repeats it with the next one until it is answered."""

    def __init__(self, host: Namespace, own: Addresses, servers: Sequence[Addresses]) -> None:
        self.own, self.servers = own, servers
        self.transactions = self.turns = 0
        self.sockets = [host.open_socket(socket.AF_INET, socket.SOCK_DGRAM)]
        self.sockets[0].bind((own.v4, 67))
        if own.v6:
            self.sockets.append(host.open_socket(socket.AF_INET6, socket.SOCK_DGRAM))
            self.sockets[1].bind((own.v6, conversation6.SERVER_PORT))

    def clean_up(self) -> None:
        for one in self.sockets:
            one.close()

    def lease(self, *devices: Device) -> None:
        """Gets or extends each lease. The device asks the server to update its name."""
        self.exchange("REQUEST", devices)

    def renew(self, *devices: Device) -> None:
        self.exchange("RENEW", devices)

    def release(self, *devices: Device) -> None:
        """DHCPv4 does not answer a release, so it is sent only once, and may not have been processed yet."""
        for one in devices:
            if one.is_v4:
                self.send("RELEASE", one, 0)
        self.exchange("RELEASE", [one for one in devices if not one.is_v4])

    def exchange(self, kind: str, devices: Sequence[Device]) -> None:
        for start in range(0, len(devices), WINDOW):
            waiting = dict(enumerate(devices[start:start + WINDOW], self.transactions + 1))
            self.transactions += WINDOW
            deadline = time.monotonic() + PATIENCE
            while waiting:
                if time.monotonic() > deadline:
                    raise LabError(f"no answer to the {kind} of {next(iter(waiting.values()))}")
                for transaction, one in waiting.items():
                    self.send(kind, one, transaction)
                while waiting and (ready := select.select(self.sockets, [], [], RETRY_SECONDS)[0]):
                    transaction, address = (read4 if ready[0] is self.sockets[0] else read6)(ready[0].recv(4096))
                    answered = waiting.pop(transaction, None)
                    if answered and kind != "RELEASE" and address != answered.address:
                        raise LabError(f"the {kind} of {answered} was answered with {address or 'no address'}")
                self.turns += 1

    def send(self, kind: str, one: Device, transaction: int) -> None:
        server = self.servers[(one.number + self.turns) % len(self.servers)]
        if one.is_v4:
            self.sockets[0].sendto(message4(kind, one, transaction, self.own.v4, server.v4), (server.v4, 67))
        else:
            self.sockets[1].sendto(message6(kind, one, transaction), (server.v6, conversation6.SERVER_PORT))


def message4(kind: str, one: Device, transaction: int, relay: str, server: str) -> bytes:
    options = [(dhcp.TYPE, RELEASE4 if kind == "RELEASE" else REQUEST4), (dhcp.CLIENT_ID, b"\x01" + one.hwaddr),
               (SUBNET_SELECTION, packed(one.address)),
               (FQDN4, bytes([SERVER_UPDATES | ENCODED, 0, 0]) + wire_name(f"{one.name}."))]
    if kind != "RENEW":
        options.append((dhcp.SERVER_ID, packed(server)))
    if kind == "REQUEST":
        options.append((dhcp.REQUESTED, packed(one.address)))
    message = bootrequest(0, options, "0.0.0.0" if kind == "REQUEST" else one.address, relay, one.hwaddr)
    return message[:4] + transaction.to_bytes(4, "big") + message[8:]


def message6(kind: str, one: Device, transaction: int) -> bytes:
    message = (bytes([conversation6.TYPES[kind]]) + transaction.to_bytes(3, "big") +
               option(conversation6.CLIENT_ID, b"\0\x03\0\x01" + one.hwaddr) +
               option(conversation6.SERVER_ID, conversation6.SERVER_DUID_OCTETS) +
               option(IA_NA, struct.pack("!III", 1, 0, 0) + leased(one.address, 0, 0)) +
               option(FQDN6, bytes([SERVER_UPDATES]) + wire_name(f"{one.name}.")))
    link, peer = ipaddress.IPv6Address(one.address).packed[:8] + bytes(8), ipaddress.IPv6Address(conversation6.CLIENT).packed
    return bytes([conversation6.RELAY_FORWARD, 0]) + link + peer + option(conversation6.RELAY_MESSAGE, message)


def read4(data: bytes) -> tuple[int, str]:
    """The transaction, and the leased address if there is one."""
    is_ack = dhcp.options(data[240:])[dhcp.TYPE] == ACK
    return int.from_bytes(data[4:8], "big"), socket.inet_ntoa(data[16:20]) if is_ack else ""


def read6(data: bytes) -> tuple[int, str]:
    """As read4()."""
    message = dict(options_of(data[34:]))[conversation6.RELAY_MESSAGE]
    association = dict(options_of(message[4:])).get(IA_NA, b"")
    leases = [conversation6.read_lease("na", value) for code, value in options_of(association[12:])
              if code == conversation6.ASSOCIATIONS["na"][1]]
    return int.from_bytes(message[1:4], "big"), next((address for address, _, valid, _ in leases if valid), "")
