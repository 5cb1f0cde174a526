"""A made-up campus for the web page's tests and for `./dev demo --stay`: three frontends with the page, some subnets of
both families, and several hundred devices that come, renew and go. The lab's process plays their relay."""
import contextlib
import dataclasses
import ipaddress
import math
import random
import select
import sqlite3
import struct
import threading
import time
from typing import Any, Optional

from lab import DNS, PATIENCE, conversation6, until
from lab.conversation6 import option, options_of
from lab.databases.database import Sqlite
from lab.dns.servers import DOMAIN, Bind, all_zones_of
from lab.frontend import Frontend
from lab.lab6 import Lab6
from lab.packets import bootrequest, packed
from lab.relay_sockets import RelaySocket, both_families
from lab.wire import dhcp

PORT = 8000
HOST_NAME, RELAY_AGENT, CIRCUIT_ID, LINK_SELECTION = 12, 82, 1, 5
IA_NA, ELAPSED_TIME, IA_PD, CLIENT_FQDN = 3, 8, 25, 39
DISCOVER, REQUEST, RELEASE = b"\x01", b"\x03", b"\x07"
RETRY_SECONDS = 4


@dataclasses.dataclass(frozen=True)
class Site:
    """The subnets 10.ID.0.0/24 and, if `has_ipv6`, 2001:db8:ID::/64. Pools begin at the host 10."""
    id: int
    comment: str
    pool_size: int
    devices: int
    name: str
    has_ipv6: bool = False
    night: float = 1.0  # the part of its devices that stay overnight
    growth: float = 0.0  # the part of its devices that have come within the last week

    def subnet4(self) -> dict[str, Any]:
        return {"id": self.id, "subnet": f"10.{self.id}.0.0/24", "comment": self.comment,
                "pools": [{"pool": f"10.{self.id}.0.10 - 10.{self.id}.0.{9 + self.pool_size}"}],
                "option-data": [{"name": "routers", "data": f"10.{self.id}.0.1"}]}

    def subnet6(self) -> dict[str, Any]:
        return {"id": self.id, "subnet": f"2001:db8:{self.id}::/64", "comment": self.comment,
                "pools": [{"pool": f"2001:db8:{self.id}::1:0/112"}],
                "pd-pools": [{"prefix": f"2001:db8:{self.id}:100::", "prefix-len": 56, "delegated-len": 60}]}


OFFICE = Site(20, "Office", 200, 96, "laptop", has_ipv6=True, night=0.2)
GUESTS = Site(21, "Guest Wi-Fi", 120, 101, "phone", night=0.35, growth=0.35)
WORKSHOP = Site(22, "Workshop", 12, 12, "bench", night=0.7, growth=0.3)
PRINTERS = Site(23, "Printers", 40, 9, "printer")
SITES = (OFFICE, GUESTS, WORKSHOP, PRINTERS, Site(24, "Desk phones", 100, 58, "desk"))


@dataclasses.dataclass
class Device:
    site: Site
    hwaddr: bytes
    name: str
    port: str
    has_prefix: bool = False
    address: Optional[str] = None
    server: bytes = b""
    has_ipv6: bool = False
    has_released: bool = False
    due: float = 0

    @property
    def mac(self) -> str:
        return self.hwaddr.hex(":")

    def message4(self, kind: bytes, relay: str, wanted: Optional[str] = None) -> bytes:
        agent = bytes([CIRCUIT_ID, len(self.port)]) + self.port.encode() + bytes([LINK_SELECTION, 4, 10, self.site.id, 0, 1])
        options = [(dhcp.TYPE, kind), (HOST_NAME, self.name.encode()), (RELAY_AGENT, agent)]
        options += [(dhcp.REQUESTED, packed(wanted))] if wanted else []
        options += [(dhcp.SERVER_ID, self.server)] if wanted or kind == RELEASE else []
        own = self.address if self.address and not wanted else "0.0.0.0"
        return bootrequest(random.getrandbits(24), options, ciaddr=own, giaddr=relay, hwaddr=self.hwaddr)

    def message6(self, advertised: Optional[dict[int, bytes]] = None) -> bytes:
        """A SOLICIT, or the REQUEST for what an ADVERTISE has offered."""
        kind = conversation6.TYPES["REQUEST" if advertised else "SOLICIT"]
        wanted = {IA_NA: bytes(12), **({IA_PD: bytes(12)} if self.has_prefix else {})}
        wanted |= {code: value for code, value in (advertised or {}).items() if code in (*wanted, conversation6.SERVER_ID)}
        inner = (struct.pack("!I", kind << 24 | random.getrandbits(24)) + option(ELAPSED_TIME, bytes(2)) +
                 option(conversation6.CLIENT_ID, b"\0\3\0\1" + self.hwaddr) +
                 option(CLIENT_FQDN, bytes([1, len(self.name.encode())]) + self.name.encode()) +
                 b"".join(option(code, value) for code, value in wanted.items()))
        link = b"".join(ipaddress.ip_address(one).packed for one in (f"2001:db8:{self.site.id}::1", "fe80::1"))
        return bytes([conversation6.RELAY_FORWARD, 0]) + link + option(conversation6.RELAY_MESSAGE, inner)


class Campus:
    """`users` maps each role to the password of the user of that name. `more` is added to both families' settings.
    A device renews every `period` seconds or so."""

    def __init__(self, lab: Lab6, users: dict[str, str], more: dict[str, Any], frontends: int = 3, period: float = 20) -> None:
        self.lab, self.period, self.random = lab, period, random.Random(1)
        self.devices: dict[bytes, Device] = {}
        bind = lab.own(Bind(lab.host("dns", 53), DNS[0])).start()
        settings = self.settings(users, more) | {"DhcpDdns": all_zones_of(bind)}
        self.frontends: list[Frontend] = [lab.frontend(settings).launch() for _ in range(frontends)]
        for frontend in self.frontends:
            frontend.serves().knows(*(other for other in self.frontends if other is not frontend))
        self.relay4, self.relay6 = RelaySocket(lab, 4), RelaySocket(lab, 6)
        for site in SITES:
            for number in range(1, site.devices + 1):
                self.add(site, f"{site.name}-{number}", wait=len(self.devices) / 150).has_prefix = number <= 6
        self.ended = False
        self.thread = threading.Thread(target=self.play, daemon=True)
        self.thread.start()
        lab.own(self)

    def settings(self, users: dict[str, str], more: dict[str, Any]) -> dict[str, Any]:
        settings = both_families(self.lab)
        for section in settings.values():
            section |= {"relay-sends-to": "all", "store-extended-info": True, "dhcp-ddns": {"enable-updates": True},
                        "ddns-qualifying-suffix": DOMAIN, **more}
        clients = [{"user": role, "password": password, "role": role} for role, password in users.items()]
        settings["Dhcp4"] |= {
            "subnet4": [site.subnet4() for site in SITES],
            "option-data": [{"name": "domain-name-servers", "data": ", ".join(DNS)}, {"name": "domain-name", "data": DOMAIN}],
            "control-sockets": [{"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": PORT,
                                 "authentication": {"type": "basic", "clients": clients}}]}
        settings["Dhcp6"]["subnet6"] = [site.subnet6() for site in SITES if site.has_ipv6]
        return settings

    def add(self, site: Site, name: str, wait: float = 0) -> Device:
        """A device that begins to ask for a lease after `wait` seconds."""
        hwaddr = bytes([2, 0x1c, site.id]) + self.random.randbytes(3)
        device = Device(site, hwaddr, name, f"Gi{site.id - 19}/0/{len(self.devices) + 1}", due=time.monotonic() + wait)
        self.devices = {**self.devices, hwaddr: device}  # the relay's thread may be reading the old one
        return device

    def named(self, name: str) -> Device:
        return next(device for device in self.devices.values() if device.name == name)

    def wait_until_served(self) -> None:
        """On a slow machine, the first guests leave before the caller gets here."""
        until(lambda: all(one.has_released or (one.address and one.has_ipv6 == one.site.has_ipv6)
                          for one in self.devices.values()), PATIENCE, "every device of the campus to have its leases")

    def url(self, frontend: Frontend) -> str:
        return f"http://{frontend.address}:{PORT}"

    def relay(self, socket: RelaySocket, wire: bytes) -> None:
        for frontend in self.frontends:
            with contextlib.suppress(OSError):  # the kernel reports a dead frontend with a later datagram
                socket.socket.sendto(wire, (socket.address_of(frontend), socket.port))

    def ask(self, device: Device) -> None:
        device.due = time.monotonic() + RETRY_SECONDS
        if device.address and device.site is GUESTS and self.random.random() < 0.05:
            self.relay(self.relay4, device.message4(RELEASE, self.relay4.address))
            device.address, device.has_released, device.due = None, True, time.monotonic() + self.period
            return
        self.relay(self.relay4, device.message4(REQUEST if device.address else DISCOVER, self.relay4.address))
        if device.site.has_ipv6 and (not device.has_ipv6 or self.random.random() < 0.1):
            self.relay(self.relay6, device.message6())

    def hear4(self, wire: bytes) -> None:
        device, options = self.devices[wire[28:34]], dhcp.options(wire[240:])
        kind, address = dhcp.TYPES[options[dhcp.TYPE][0]], str(ipaddress.ip_address(wire[16:20]))
        device.server = options[dhcp.SERVER_ID]
        if kind == "OFFER":
            self.relay(self.relay4, device.message4(REQUEST, self.relay4.address, address))
        elif kind == "ACK":
            if device.address or not device.site.has_ipv6 or device.has_ipv6:
                device.due = time.monotonic() + self.period * self.random.uniform(0.5, 1.5)
            device.address = address
        else:
            device.address, device.due = None, 0

    def hear6(self, wire: bytes) -> None:
        inner = dict(options_of(wire[34:]))[conversation6.RELAY_MESSAGE]
        options = dict(options_of(inner[4:]))
        device = self.devices[options[conversation6.CLIENT_ID][4:]]
        if inner[0] == conversation6.TYPES["ADVERTISE"]:
            self.relay(self.relay6, device.message6(options))
        else:
            device.has_ipv6 = True

    def play(self) -> None:
        hearers = {self.relay4.socket: self.hear4, self.relay6.socket: self.hear6}
        next_round = 0.0
        while not self.ended:
            for socket in select.select(list(hearers), [], [], 0.05)[0]:
                hearers[socket](socket.recv(4096))
            if (now := time.monotonic()) >= next_round:
                next_round = now + 0.05
                for device in [one for one in self.devices.values() if one.due <= now]:
                    self.ask(device)

    def invent_last_week(self) -> None:
        """Replaces the samples of the pools with made-up ones, which end at the present number of devices."""
        newest = int(time.time()) // 600 * 600
        times = [at for at in range(newest - 7 * 86400, newest + 1, 600) if at % 3600 == 0 or at > newest - 86400]
        rows = []
        for site in SITES:
            for at in times:
                days_ago = (newest - at) / 86400
                daylight = min(1.0, max(0.0, 0.45 + 0.75 * math.cos(2 * math.pi * days_ago)))
                part = (site.night + (1 - site.night) * daylight) * (1 - site.growth * days_ago / 7)
                used = min(round(site.devices * part * self.random.uniform(0.97, 1)), site.pool_size)
                kinds = [(4, used, site.pool_size), *([(6, used, 65536), (7, 6, 16)] if site.has_ipv6 else [])]
                rows += [f"({kind}, {site.id}, {at}000000, {count}, {total}, {at + 8 * 86400}000000)"
                         for kind, count, total in kinds]
        table = self.lab.database.view.replace("lease4", "pool_sample")
        # A frontend may write its first sample meanwhile.
        keep = "ON DUPLICATE KEY UPDATE used = used" if self.lab.database_kind == "mariadb" else "ON CONFLICT DO NOTHING"
        until(lambda: self.lab.database.rows(f"SELECT 1 FROM {table}"), PATIENCE, "the first real sample")
        self.execute(f"DELETE FROM {table}")
        for first in range(0, len(rows), 1000):
            self.execute(f"INSERT INTO {table} VALUES {', '.join(rows[first:first + 1000])} {keep}")

    def execute(self, statement: str) -> None:
        if not isinstance(self.lab.database, Sqlite):
            self.lab.database.sql(statement)
            return
        with contextlib.closing(sqlite3.connect(self.lab.database.file, timeout=PATIENCE)) as connection, connection:
            connection.execute(statement)

    def clean_up(self) -> None:
        self.ended = True
        self.thread.join()


# The settings with which the page can show and change everything.
ALL_FEATURES = {"config-control": {"use-lease-database": True}, "lease-history": {"enabled": True}}
