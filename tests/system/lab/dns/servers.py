"""Private authoritative DNS servers. Each takes updates that are signed with one of its keys, and lets anybody transfer
its zones."""
import base64
import contextlib
import dataclasses
import hashlib
import os
import shutil
import socket
import sqlite3
import struct
from collections.abc import Iterable, Sequence
from typing import Any, Optional

from lab.dns.records import Record, answers, question
from lab.network import Namespace
from lab.process import PATIENCE, LabError, Process, run, text_of, until

DOMAIN = "example.org"
ZONES = (DOMAIN, "10.in-addr.arpa", "2.0.192.in-addr.arpa", "100.51.198.in-addr.arpa", "8.b.d.0.1.0.0.2.ip6.arpa")
EMPTY_ZONE = "@ 3600 IN SOA ns.example. admin.example. 1 3600 600 86400 60\n@ 3600 IN NS ns.example.\n"


@dataclasses.dataclass(frozen=True)
class Key:
    """A TSIG key. Its secret is derived from `seed` and its name."""
    name: str
    algorithm: str = "hmac-sha256"
    digest_bits: int = 0
    seed: str = ""

    @property
    def secret(self) -> str:
        return base64.b64encode(hashlib.sha256(f"{self.seed}{self.name}".encode()).digest()).decode()

    def configuration(self) -> dict[str, Any]:
        """An entry of tsig-keys."""
        return {"name": self.name, "algorithm": self.algorithm.upper(), "secret": self.secret, "digest-bits": self.digest_bits}


KEY = Key("lab-key")


class DnsServer:
    """One server, alone in its host. It keeps its zones when it is stopped and started again."""
    program = ""

    def __init__(self, host: Namespace, address: str, zones: Sequence[str] = ZONES, keys: Sequence[Key] = (KEY,)) -> None:
        self.host, self.address, self.zones, self.keys = host, address, zones, keys
        self.directory = os.path.join(host.directory, f"{host.name}.{self.program}")
        self.process: Optional[Process] = None
        self.empty()

    def empty(self) -> None:
        """Resets the zones. The server must be stopped."""
        shutil.rmtree(self.directory, ignore_errors=True)
        os.mkdir(self.directory)
        for zone in self.zones:
            self.write(self.file_of(zone), EMPTY_ZONE)

    def file_of(self, zone: str) -> str:
        return os.path.join(self.directory, zone.replace("/", "_") + ".zone")

    def write(self, name: str, text: str) -> str:
        path = os.path.join(self.directory, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def command(self) -> list[str]:
        """Writes the configuration, and returns the command that runs the server in the foreground."""
        raise NotImplementedError

    def start(self) -> "DnsServer":
        process = self.process = self.host.start(self.program, self.command())

        def serves() -> bool:
            if not process.alive:
                raise LabError(f"{self.program} ended: {process.output()[-2000:]}")
            with contextlib.suppress(ConnectionError):
                return all(self.query(zone, "SOA") for zone in self.zones)
            return False

        until(serves, PATIENCE, f"{self.program} to serve its zones")
        return self

    def stop(self) -> None:
        if self.process:
            self.process.stop()

    def clean_up(self) -> None:
        if self.process:
            self.process.kill()

    def query(self, name: str, kind: str) -> list[Record]:
        """Uses TCP, so that datagrams() counts only updates."""
        with self.host.open_socket(socket.AF_INET, socket.SOCK_STREAM) as connection, connection.makefile("rb") as stream:
            connection.settimeout(PATIENCE)
            connection.connect((self.address, 53))
            asked = question(name, kind)
            connection.sendall(struct.pack("!H", len(asked)) + asked)
            found: list[Record] = []
            while len(length := stream.read(2)) == 2:
                more = answers(stream.read(int.from_bytes(length, "big")))
                found += more
                # A transfer begins and ends with the SOA (RFC 5936 §2.2).
                if kind != "AXFR" or not more or (len(found) > 1 and found[-1].type == "SOA"):
                    return found
        raise ConnectionResetError(f"{self.program} closed the connection")

    def lookup(self, name: str, kind: str) -> list[str]:
        return sorted(record.data for record in self.query(name, kind) if record.type == kind)

    def serial(self, zone: str) -> int:
        return int(self.lookup(zone, "SOA")[0])

    def records(self) -> set[Record]:
        """The records of all zones, except SOA and NS."""
        return {record for zone in self.zones for record in self.query(zone, "AXFR") if record.type not in ("SOA", "NS")}

    def datagrams(self) -> int:
        """How many UDP datagrams the server has received over IPv4."""
        lines = text_of(f"/proc/{self.host.holder.pid}/net/snmp").splitlines()
        return int([line for line in lines if line.startswith("Udp:")][1].split()[1])

    def edit(self, *changes: str) -> None:
        """Changes records as an administrator would: "add NAME TTL TYPE DATA" or "delete NAME [TYPE]"."""
        key = self.keys[0]
        script = f"server {self.address}\nkey {key.algorithm}:{key.name} {key.secret}\n"
        self.host.run("nsupdate", "-v", input=script + "".join(f"update {change}\nsend\n" for change in changes))


class Bind(DnsServer):
    program = "named"

    def zone_statements(self) -> str:
        text = ""
        for key in self.keys:
            algorithm = f"{key.algorithm}-{key.digest_bits}" if key.digest_bits else key.algorithm
            text += f'key "{key.name}" {{ algorithm {algorithm}; secret "{key.secret}"; }};\n'
        allowed = " ".join(f'key "{key.name}";' for key in self.keys)
        for zone in self.zones:
            text += (f'zone "{zone}" {{ type primary; file "{self.file_of(zone)}"; allow-update {{ {allowed} }};\n'
                     "    allow-transfer { any; }; };\n")
        return text

    def more_options(self) -> str:
        return ""

    def command(self) -> list[str]:
        # BIND logs several lines for each update, so only its warnings are kept.
        options = (f'options {{ directory "{self.directory}"; pid-file none; session-keyfile none; recursion no; notify no;\n'
                   f"    dnssec-validation no; listen-on {{ {self.address}; }}; listen-on-v6 {{ none; }};\n"
                   f"    {self.more_options()} }};\n"
                   "controls { };\n"
                   f'logging {{ channel file {{ file "{self.directory}.log"; severity warning; }};\n'
                   "    category default { file; }; };\n")
        return ["named", "-f", "-4", "-c", self.write("named.conf", options + self.zone_statements())]


class Knot(DnsServer):
    program = "knotd"
    # The ACL denies all updates of this name and those below it. Knot 3.2 then denies signed queries too.
    denied_name = ""

    def command(self) -> list[str]:
        keys = "".join(f"  - id: {key.name}\n    algorithm: {key.algorithm}\n    secret: {key.secret}\n" for key in self.keys)
        denial = (f"  - id: denied\n    key: {self.keys[0].name}\n    action: update\n    deny: on\n    update-owner: name\n"
                  f"    update-owner-match: sub-or-equal\n"
                  f"    update-owner-name: {self.denied_name}.\n") if self.denied_name else ""
        rules = "denied, signed, anybody" if denial else "signed, anybody"
        zones = "".join(f'  - domain: "{zone}"\n    file: {self.file_of(zone)}\n    acl: [{rules}]\n'
                        for zone in self.zones)
        text = (f"server:\n  rundir: {self.directory}\n  listen: {self.address}@53\n"
                "  udp-workers: 1\n  tcp-workers: 1\n  background-workers: 1\n"
                "log:\n  - target: stderr\n    any: warning\n"
                f"database:\n  storage: {self.directory}\nkey:\n{keys}"
                f"acl:\n{denial}"
                f"  - id: signed\n    key: [{', '.join(key.name for key in self.keys)}]\n    action: [update, transfer]\n"
                f"  - id: anybody\n    address: 0.0.0.0/0\n    action: transfer\nzone:\n{zones}")
        return ["knotd", "-c", self.write("knot.conf", text)]


class PowerDns(DnsServer):
    program = "pdns_server"
    SCHEMA = "/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql"

    def command(self) -> list[str]:
        database = os.path.join(self.directory, "zones.sqlite")
        self.write("pdns.conf", f"launch=gsqlite3\ngsqlite3-database={database}\nlocal-address={self.address}\n"
                                f"socket-dir={self.directory}\nsecurity-poll-suffix=\nallow-axfr-ips=0.0.0.0/0\n"
                                "dnsupdate=yes\nallow-dnsupdate-from=0.0.0.0/0\ndisable-syslog=yes\n")
        folder = f"--config-dir={self.directory}"
        if not os.path.exists(database):
            with contextlib.closing(sqlite3.connect(database)) as connection:
                connection.executescript(text_of(self.SCHEMA))
            for key in self.keys:
                run("pdnsutil", folder, "import-tsig-key", key.name, key.algorithm, key.secret)
            for zone in self.zones:
                run("pdnsutil", folder, "load-zone", zone, self.file_of(zone))
                run("pdnsutil", folder, "set-meta", zone, "TSIG-ALLOW-DNSUPDATE", *(key.name for key in self.keys))
        return ["pdns_server", folder]


SERVERS = {"bind": Bind, "knot": Knot, "powerdns": PowerDns}


def domain(zone: str, servers: Iterable[DnsServer], key: Key = KEY) -> dict[str, Any]:
    """An entry of ddns-domains."""
    return {"name": f"{zone}.", "key-name": key.name, "dns-servers": [{"ip-address": server.address} for server in servers]}


def ddns_section(domains: Sequence[dict[str, Any]], keys: Iterable[Key] = (KEY,)) -> dict[str, Any]:
    """The section DhcpDdns."""
    return {"tsig-keys": [key.configuration() for key in keys],
            "forward-ddns": {"ddns-domains": [one for one in domains if not one["name"].endswith(".arpa.")]},
            "reverse-ddns": {"ddns-domains": [one for one in domains if one["name"].endswith(".arpa.")]}}


def all_zones_of(*servers: DnsServer, key: Key = KEY) -> dict[str, Any]:
    """The section DhcpDdns for servers that have the same zones."""
    return ddns_section([domain(zone, servers, key) for zone in servers[0].zones], [key])
