"""Two private realms whose DNS servers take updates by GSS-TSIG: MIT's KDC with BIND, and Samba as a domain controller."""
import os
import shutil
import socket
from collections.abc import Sequence
from typing import Any, Optional

from lab.claims import expect, settled
from lab.dns.servers import DOMAIN, ZONES, Bind, DnsServer
from lab.dns.site import DnsLab, Entry, Settings
from lab.frontend import Frontend
from lab.lab import SERVER_NETWORK, Lab
from lab.network import Namespace
from lab.process import PATIENCE, LabError, Process, run, until

REALM = DOMAIN.upper()
ACCOUNT = "leasehold"
SERVER_PRINCIPAL = f"DNS/dc1.{DOMAIN}@{REALM}"
KERBEROS_PORT = 88


def krb5_conf(kdc_address: str) -> str:
    """Nothing is looked up in DNS, which the lab's hosts lack."""
    return (f"[libdefaults]\n default_realm = {REALM}\n dns_lookup_kdc = false\n dns_lookup_realm = false\n rdns = false\n"
            f" dns_canonicalize_hostname = false\n[realms]\n {REALM} = {{\n  kdc = {kdc_address}\n }}\n")


class Realm:
    """A KDC, and the DNS server that trusts it. `keytab` has the key of ACCOUNT, which may update all zones."""
    server: DnsServer

    def __init__(self, host: Namespace, address: str) -> None:
        self.host, self.address = host, address
        self.directory = os.path.join(host.directory, f"{host.name}.realm")
        os.mkdir(self.directory)
        self.configuration = self.write("krb5.conf", krb5_conf(address))
        self.keytab = os.path.join(self.directory, f"{ACCOUNT}.keytab")

    def write(self, name: str, text: str) -> str:
        path = os.path.join(self.directory, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def new_keytab(self, account: str = ACCOUNT) -> str:
        """Gives the account a new key, so that earlier keytabs fail. Creates the account if it is new."""
        raise NotImplementedError

    def install(self, keytab: str) -> None:
        shutil.copy(keytab, f"{self.keytab}.new")
        os.replace(f"{self.keytab}.new", self.keytab)

    def cut_off_kdc(self, verdict: str = "drop") -> None:
        """With `drop` Kerberos blocks, and with `reject` it fails at once."""
        self.host.run("nft", "-f", "-", input="table inet kdc {\n chain in {\n type filter hook input priority 0\n"
                                              f" meta l4proto {{ tcp, udp }} th dport {KERBEROS_PORT} {verdict}\n }}\n}}\n")

    def reconnect_kdc(self) -> None:
        self.host.run("nft", "delete", "table", "inet", "kdc")

    def kdc_listens(self) -> bool:
        with self.host.open_socket(socket.AF_INET, socket.SOCK_STREAM) as connection:
            return connection.connect_ex((self.address, KERBEROS_PORT)) == 0

    def kinit(self, cache: str, lifetime: str, keytab: str = "", account: str = ACCOUNT) -> None:
        self.host.run("env", f"KRB5_CONFIG={self.configuration}", "kinit", "-c", cache, "-l", lifetime, "-kt",
                      keytab or self.keytab, account)

    def library(self, **parameters: Any) -> Settings:
        """An entry of hooks-libraries. A keyword's hyphens are underscores here, and None removes a parameter."""
        merged = {"server-principal": SERVER_PRINCIPAL, "client-principal": f"{ACCOUNT}@{REALM}",
                  "client-keytab": f"FILE:{self.keytab}", "servers": [{"id": "dc1", "ip-address": self.server.address}],
                  **{name.replace("_", "-"): value for name, value in parameters.items()}}
        return {"library": "libddns_gss_tsig.so", "parameters": {name: one for name, one in merged.items() if one is not None}}

    def ddns_section(self, **parameters: Any) -> Settings:
        def domains(is_reverse: bool) -> Settings:
            return {"ddns-domains": [{"name": f"{zone}.", "dns-servers": [{"ip-address": self.server.address}]}
                                     for zone in self.server.zones if zone.endswith(".arpa") == is_reverse]}

        return {"forward-ddns": domains(False), "reverse-ddns": domains(True), "hooks-libraries": [self.library(**parameters)]}


class SecureBind(Bind):
    """Only ACCOUNT and its keys may update and transfer its zones."""
    realm: Realm
    keytab = ""

    def zone_statements(self) -> str:
        text = "".join(f'key "{key.name}" {{ algorithm {key.algorithm}; secret "{key.secret}"; }};\n' for key in self.keys)
        identities = [f"{ACCOUNT}@{REALM}", *(key.name for key in self.keys)]
        grants = " ".join(f'grant "{identity}" zonesub ANY;' for identity in identities)
        readers = " ".join(f'key "{identity}";' for identity in identities)
        for zone in self.zones:
            text += (f'zone "{zone}" {{ type primary; file "{self.file_of(zone)}"; update-policy {{ {grants} }};\n'
                     f'    allow-transfer {{ {readers} {self.address}; }}; }};\n')
        return text

    def more_options(self) -> str:
        return f'tkey-gssapi-keytab "{self.keytab}";'

    def command(self) -> list[str]:
        return ["env", f"KRB5_CONFIG={self.realm.configuration}", f"KRB5RCACHEDIR={self.directory}", *super().command()]


class MitRealm(Realm):
    def __init__(self, host: Namespace, address: str, zones: Sequence[str] = ZONES, ticket_seconds: int = 3600) -> None:
        super().__init__(host, address)
        profile = self.write("kdc.conf", f"[realms]\n {REALM} = {{\n  database_name = {self.directory}/principals\n"
                                         f"  key_stash_file = {self.directory}/stash\n  max_life = {ticket_seconds}s\n"
                                         "  default_principal_flags = +preauth\n }\n[logging]\n kdc = STDERR\n")
        self.environment = ["env", f"KRB5_CONFIG={self.configuration}", f"KRB5_KDC_PROFILE={profile}"]
        self.keytabs = 0
        run(*self.environment, "kdb5_util", "create", "-s", "-P", "master password")
        self.server = server = SecureBind(host, address, zones)
        server.realm, server.keytab = self, self.new_keytab(SERVER_PRINCIPAL)
        self.install(self.new_keytab())
        self.kdc: Process = host.start("krb5kdc", [*self.environment, "krb5kdc", "-n"])

    def start(self) -> "MitRealm":
        until(self.kdc_listens, PATIENCE, "the KDC to listen")
        self.server.start()
        return self

    def new_keytab(self, account: str = ACCOUNT) -> str:
        self.keytabs += 1
        path = os.path.join(self.directory, f"{self.keytabs}.keytab")
        run(*self.environment, "kadmin.local", input=f"addprinc -randkey {account}\nktadd -k {path} {account}\n")
        return path

    def clean_up(self) -> None:
        self.server.clean_up()
        self.kdc.kill()


class SambaDns(DnsServer):
    """Samba's own DNS server. It has no zone transfers, and no DHCID records."""
    program = "samba"
    smb_conf = ""

    def command(self) -> list[str]:
        return ["samba", "--foreground", "--no-process-group", "--model=single", "--debug-stdout", "--configfile", self.smb_conf]


class SambaRealm(Realm):
    PASSWORD = "Lab password 1"

    def __init__(self, host: Namespace, address: str, zones: Sequence[str] = ZONES) -> None:
        super().__init__(host, address)
        self.zones, self.keytabs = zones, 0
        self.server = server = SambaDns(host, address, [DOMAIN])
        server.smb_conf = os.path.join(self.directory, "etc", "smb.conf")
        folders = ("pid directory", "ncalrpc dir", "winbindd socket directory", "ntp signd socket directory")
        options = [*(f"{name} = {self.directory}/{name.split()[0]}" for name in folders), f"log file = {self.directory}/log",
                   "server services = kdc dns rpc", "dcerpc endpoint servers = epmapper dnsserver",
                   "vfs objects = dfs_samba4 acl_xattr xattr_tdb", "dns forwarder ="]
        host.run("samba-tool", "domain", "provision", f"--targetdir={self.directory}", f"--realm={REALM}", "--domain=EXAMPLE",
                 "--host-name=dc1", f"--host-ip={address}", f"--adminpass={self.PASSWORD}", "--configfile",
                 self.write("empty.conf", ""), *(f"--option={one}" for one in options), seconds=10 * PATIENCE)

    def tool(self, *arguments: str) -> str:
        return str(self.host.run("env", f"KRB5_CONFIG={self.configuration}", "samba-tool", *arguments, "--configfile",
                                 self.server.command()[-1], seconds=3 * PATIENCE))

    def dns_tool(self, action: str, *arguments: str) -> None:
        self.tool("dns", action, self.address, *arguments, "-U", f"Administrator%{self.PASSWORD}", "--use-kerberos=off")

    def start(self) -> "SambaRealm":
        self.install(self.new_keytab())
        self.start_server()
        return self

    def start_server(self) -> None:
        self.server.start()
        for zone in self.zones:
            if zone != DOMAIN:
                self.dns_tool("zonecreate", zone)
        self.server.zones = self.zones
        until(lambda: self.kdc_listens() and self.server.query(self.zones[-1], "SOA"), PATIENCE, "Samba to serve all zones")

    def new_keytab(self, account: str = ACCOUNT) -> str:
        self.keytabs += 1
        path, password = os.path.join(self.directory, f"{self.keytabs}.keytab"), f"{self.PASSWORD}{self.keytabs}"
        try:
            self.tool("user", "create", account, password)
        except LabError:
            self.tool("user", "setpassword", account, f"--newpassword={password}")
        self.tool("domain", "exportkeytab", path, f"--principal={account}@{REALM}")
        return path

    def clean_up(self) -> None:
        self.server.clean_up()


class KerberosLab(DnsLab):
    """Its frontends know the realm."""
    realm: Realm

    def start_realm(self, kind: str = "bind", zones: Sequence[str] = ZONES, **settings: int) -> Realm:
        self.dns_servers += 1
        number = 52 + self.dns_servers
        place = Lab.host(self, "dc1", number), str(SERVER_NETWORK[number]), zones
        self.realm = self.own(SambaRealm(*place) if kind == "samba" else MitRealm(*place, **settings)).start()
        return self.realm

    def frontend(self, settings: Optional[Settings] = None) -> Frontend:
        frontend: Frontend = super().frontend(settings)
        frontend.prefix = ["env", f"KRB5_CONFIG={self.realm.configuration}"]
        return frontend

    def mode(self) -> Settings:
        is_samba = isinstance(self.realm, SambaRealm)
        return {"ddns-conflict-resolution-mode": "no-check-without-dhcid" if is_samba else "check-with-dhcid"}

    def secure_settings(self, **parameters: Any) -> Settings:
        """See Realm.library()."""
        return self.settings(self.realm.ddns_section(**parameters), [self.mode()])


def wait_for_names(server: DnsServer, present: set[Entry], absent: set[Entry] = set(), seconds: float = PATIENCE) -> None:
    """Asks for each name, because Samba has no zone transfers."""
    def check() -> None:
        for name, kind, data in present | absent:
            found, is_wanted = server.lookup(name, kind), (name, kind, data) in present
            expect((data in found) == is_wanted, f"{name} {kind} is {found}, expected {'' if is_wanted else 'no '}{data}")

    settled(check, seconds)
