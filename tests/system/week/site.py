"""The cluster of the bad week: three frontends, a primary with a standby, a DNS server, a KDC, FreeRADIUS, a webhook
and a hook."""
import ipaddress
import json
import os
import socket
import sys
from typing import Any

from access.site import SOCKET
from events.proxy import serve_proxy
from events.site import EventsLab
from lab.dns.devices import network
from lab.dns.kerberos import MitRealm
from lab.dns.servers import DOMAIN, all_zones_of
from lab.dns.site import Settings, addresses_of
from lab.freeradius import FreeRadius
from lab.frontend import Frontend
from lab.lab import SERVER_NETWORK, Lab
from lab.lab6 import give_ipv6
from lab.network import Namespace
from lab.process import PATIENCE
from lab.programs import BIN
from lab.troubles import SmallDisk
from radius.site import NAS, with_radius
from replicas.server_pair import PAIRS

# Leases in subnet 1 expire all the time. Those in the others outlast the run, so that no renewal hides a loss.
BRIEF_SUBNET, LASTING_SUBNET = 1, 2
BRIEF_SECONDS, LASTING_SECONDS = 30, 7200
POOL_SECONDS = 7300  # in the lasting subnet's pools of addresses
LINE_LIMIT = 2
GSS_KEY_SECONDS = 12
# One host on the frontends' link is the relay, and has the addresses of all DHCPv4 clients too.
CROWD_HOST, CLIENT_NETWORKS4 = 3, "10.0.0.0/8"
SHARED_HOST = 67  # the last part of the cluster's shared addresses
# Each frontend also serves this link, which has no clients. It loses its carrier when its switch port is down.
SPARE_LINK, SPARE_PORT = "spare0", "port0"
DISK_MEGABYTES = 8192  # a new replica of MariaDB stores the whole binary log twice, which grows by 15 MB a minute
# It fails on the host whose network namespace the file of its argument names.
HOOK = """import json, os, pathlib, sys
for question in map(json.loads, sys.stdin):
    fails = pathlib.Path(sys.argv[1]).read_text() == os.readlink("/proc/self/ns/net")
    answer = {"id": question["id"], **({"error": "broken"} if fails else {})} if "id" in question else {"version": 1}
    print(json.dumps(answer), flush=True)
"""


def pools_of(family: int, subnet: int, generation: int = 0) -> Settings:
    """A subnet gets one more generation of pools after each restore. The brief ones are small, so addresses change hands."""
    size = 128 if subnet == BRIEF_SUBNET else 1024
    first = network(family, subnet)[1024 * (generation + 1)]
    classes = {"evaluate-additional-classes": ["longer"]} if subnet == LASTING_SUBNET else {}
    pools = {"pools": [{"pool": f"{first} - {first + size - 1}", **classes}]}
    prefix = ipaddress.IPv6Address("3fff::") + (subnet << 96) + (generation << 82)
    return pools if family == 4 else {**pools, "pd-pools": [
        {"prefix": str(prefix), "prefix-len": 57 - size.bit_length(), "delegated-len": 56}]}


def generation_of(lease: str) -> int:
    """Of the pool that pools_of() makes for it."""
    number = int(ipaddress.ip_address(lease.partition("/")[0]))
    return (number >> 82) % (1 << 14) if "/" in lease else number % 65536 // 1024 - 1


def name_server_of(family: int) -> str:
    """It lies in the first brief pool, and answers no ping."""
    return str(network(family, BRIEF_SUBNET)[1024 + 3])


def hand_set_addresses() -> list[str]:
    """Devices in the first brief pool have these, and answer pings."""
    return [str(network(4, BRIEF_SUBNET)[1024 + offset]) for offset in range(8, 128, 16)]


def subnet_of(family: int, number: int) -> Settings:
    lifetime = BRIEF_SECONDS if number == BRIEF_SUBNET else LASTING_SECONDS
    return {"id": number, "subnet": str(network(family, number)), "valid-lifetime": lifetime,
            **({"preferred-lifetime": lifetime} if family == 6 else {}), **pools_of(family, number)}


class Site(EventsLab):
    """`programs` is the folder of the release that the cluster begins with."""
    frontend_count = 3

    def __init__(self, database: str, programs: str = BIN) -> None:
        super().__init__(database)
        self.programs = programs
        self.disks: dict[str, SmallDisk] = {}
        self.reloads = 0
        self.is_upgraded = programs == BIN  # no frontend runs the last release, which lacks some keywords and alarms

    def host(self, name: str, number: int) -> Namespace:
        host = super().host(name, number)
        if name.startswith("frontend"):
            host.ip(f"link add {SPARE_LINK} up type veth peer name {SPARE_PORT}", f"link set {SPARE_PORT} up",
                    f"address add 198.18.0.{number}/24 dev {SPARE_LINK}")
            give_ipv6(host, SPARE_LINK)
            host.ip(f"route add {CLIENT_NETWORKS4} via {SERVER_NETWORK[CROWD_HOST]}")
        return self.with_disk_in_memory(host) if name.startswith("db") else host

    def with_disk_in_memory(self, host: Namespace) -> Namespace:
        host.directory = os.path.join(self.directory, f"{host.name}-disk")
        os.mkdir(host.directory)
        self.disks[host.name] = self.own(SmallDisk(host.directory, DISK_MEGABYTES, 0))
        os.chmod(host.directory, 0o755)
        return host

    def make_database(self) -> Any:
        return PAIRS[self.database_kind](self)

    def open(self) -> None:
        if self.programs != BIN:
            self.database.empty()
            self.admin("db-init")
        # BIND syncs its journal for each update. On a busy disk it takes too few of them for the audit's time limit.
        self.realm = self.own(MitRealm(self.with_disk_in_memory(Lab.host(self, "dns1", 53)), str(SERVER_NETWORK[53]))).start()
        self.dns = self.realm.server
        radius_host = self.with_disk_in_memory(Lab.host(self, "radius", 18))
        self.radius = self.own(FreeRadius(radius_host, str(SERVER_NETWORK[18]))).start()
        self.receiver_host = Lab.host(self, "receiver", 80)
        self.start_receiver()
        self.proxied = serve_proxy(self, self.receiver_host, 3128, 8080, str(SERVER_NETWORK[80]))
        self.hook_fault = self.write("hook-fault", "")
        shared = {f"Dhcp{family}": self.shared_settings(family) for family in (4, 6)}
        self.admin("config import", self.write("shared.json", json.dumps(shared)))
        for number in range(1, self.frontend_count + 1):
            frontend, folder = self.frontend(self.own_settings(number)), os.path.join(self.directory, f"data{number}")
            os.mkdir(folder)
            frontend.prefix = ["env", f"KEA_DHCP_DATA_DIR={folder}", f"KRB5_CONFIG={self.realm.configuration}"]
            frontend.program = os.path.join(self.programs, "leasehold")
            frontend.launch()

    def write(self, name: str, text: str) -> str:
        path = os.path.join(self.directory, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def start_receiver(self) -> None:
        self.webhook = self.receiver(self.receiver_host, str(SERVER_NETWORK[80]))

    @staticmethod
    def shared_settings(family: int) -> Settings:
        line = {"name": "line", "template-test": "relay4[1].hex" if family == 4 else "relay6[0].option[18].hex",
                "user-context": {"limits": {"address-limit": LINE_LIMIT}}}
        longer = {"name": "longer", "valid-lifetime": POOL_SECONDS}
        name_server = {"name": "domain-name-servers" if family == 4 else "dns-servers", "data": name_server_of(family)}
        return {"client-classes": [line, longer], "decline-probation-period": 20, "option-data": [name_server],
                f"subnet{family}": [subnet_of(family, number) for number in (BRIEF_SUBNET, LASTING_SUBNET)]}

    def batch_max(self) -> int:
        return 100 + self.reloads

    def own_settings(self, number: int) -> Settings:
        """A frontend's file. Each reload changes the settings of the subscriber and the hook."""
        settings = self.with_socket(self.settings(all_zones_of(self.dns)), number)
        for family in (4, 6):
            section = settings[f"Dhcp{family}"]
            for stored in (f"subnet{family}", "renew-timer", "rebind-timer"):
                del section[stored]
            section["interfaces-config"]["interfaces"].append(SPARE_LINK)
            section["hooks-libraries"].append({"library": "libdhcp_limits.so"})
            section.update({
                "config-control": {"use-lease-database": True}, "lease-history": {"enabled": True},
                "event-subscribers": [{"name": "all", "url": f"http://{SERVER_NETWORK[80]}:8080/",
                                       "secret-file": self.secret_file(), "max-batch": self.batch_max()}],
                "packet-hook": {"program": sys.executable, "arguments": ["-I", "-S", "-c", HOOK, self.hook_fault],
                                "on-failure": "drop", "timeout": 3000 + self.reloads}})
        if self.is_upgraded:
            # The reverse zones keep their static key.
            secure = {"id": "dns1", "ip-address": self.dns.address, "domain-names": [DOMAIN]}
            settings["DhcpDdns"]["hooks-libraries"] = [self.realm.library(servers=[secure], tkey_lifetime=GSS_KEY_SECONDS)]
            settings["Dhcp4"]["additional-class-lifetimes"] = settings["Dhcp6"]["additional-class-lifetimes"] = True
            settings["Dhcp4"]["ddns-publish-reservations"] = settings["Dhcp6"]["ddns-publish-reservations"] = True
            shared = addresses_of(SHARED_HOST)
            settings["Dhcp4"].setdefault("cluster", {})["shared-addresses"] = [shared.v4, shared.v6]
            settings["Dhcp6"]["event-subscribers"][0]["proxy"] = f"http://{SERVER_NETWORK[80]}:3128"
            settings["Dhcp4"]["control-sockets"] = [settings["Dhcp4"].pop("control-socket"), SOCKET]
            # Short-lived answers make renewals ask too. Clients are served while RADIUS is away.
            servers = {"servers": [self.radius.entry()]}
            with_radius(settings, {"identifier-type4": "hw-address", "timeout": 1, "retries": 1,
                                   "access": {**servers, "cache-time": 20, "on-failure": "continue"},
                                   "accounting": {**servers, "attributes": [NAS]}})
        return settings

    def admin(self, command: str, *more: str) -> str:
        return str(self.database.admin(command, *more, program=os.path.join(self.programs, "leasehold-admin")))

    def ask(self, frontend: Frontend, command: str, arguments: Settings | None = None, family: int | None = None,
            seconds: float = PATIENCE) -> Settings | None:
        """The frontend's answer, or None if it gives none in time."""
        request = {"command": command, "arguments": arguments or {}, **({"service": [f"dhcp{family}"]} if family else {})}
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(seconds)
            try:
                connection.connect(self.socket_of(self.frontends.index(frontend) + 1))
                connection.sendall(json.dumps(request).encode())
                return dict(json.loads(b"".join(iter(lambda: connection.recv(65536), b""))))
            except (OSError, ValueError):
                return None
