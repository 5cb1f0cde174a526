"""Sites with real clients move to Leasehold and back, by the commands of docs/operate/moving.md."""
import json
import os
import pathlib
import re
import shutil
import signal
from collections.abc import Sequence

from lab.cases import case
from lab.claims import expect, settled
from lab.clients import Client, Udhcpc
from lab.dns.servers import DOMAIN, KEY, Bind
from lab.dns.site import Entry, forward, log_lines, pointer, wait_for_zones
from lab.frontend import Frontend
from lab.lab import DNS, SERVER_NETWORK, Lab
from lab.network import Namespace
from lab.process import PATIENCE, Process, until
from lab.programs import BIN
from lab.relay import Relay
from lab.tools.dhcpd import Dhcpd
from manual.page import Page

LIFETIME = 7200
# These clients renew at once, so a cache would repeat their first, short lease.
DHCPD_CONF = f"""authoritative;
default-lease-time {LIFETIME};
max-lease-time {LIFETIME};
dhcp-cache-threshold 0;
ddns-domainname "{DOMAIN}";
update-static-leases on;
key {KEY.name} {{ algorithm {KEY.algorithm}; secret "{KEY.secret}"; }}
zone {DOMAIN}. {{ primary {DNS[0]}; key {KEY.name}; }}
zone 2.0.192.in-addr.arpa. {{ primary {DNS[0]}; key {KEY.name}; }}
option domain-name-servers {DNS[0]};
option call-manager code 150 = ip-address;
class "phones" {{ match if option vendor-class-identifier = "phone"; option call-manager 198.51.100.150; }}
host printer {{ hardware ethernet 02:00:00:00:00:01; fixed-address 192.0.2.200; filename "printer.img"; }}
subnet 198.51.100.0 netmask 255.255.255.0 {{ }}
subnet 192.0.2.0 netmask 255.255.255.0 {{
    option routers 192.0.2.1;
    pool {{ failover peer "pair"; range 192.0.2.10 192.0.2.49; }}
}}
"""
# A text of the converted file, what replaces it, and what the report must say.
MISTAKES = (("'phone'", "'fone'", "would lose option 150"),
            ("192.0.2.200", "192.0.2.201", "would be refused"),
            ("printer.img", "printer.bin", "would get another value of boot-file-name"),
            (f'data: "{DNS[0]}"', f'data: "{DNS[1]}"', "would get another value of option 6"),
            (f"lifetime: {LIFETIME}", "lifetime: 720", "would get a shorter valid-lifetime"))


def script_with(words: str) -> str:
    """The only block of the page's second half that has these words."""
    scripts: list[str] = Page("operate/moving").scripts
    first = next(index for index, script in enumerate(scripts) if "leasehold-admin convert" in script)
    found, = (script for script in scripts[first:] if words in script)
    return found


class Site:
    """Frontends replace the old servers on their hosts. Leases outlast the test, so clients ask only when told to."""

    def __init__(self, lab: Lab, names: Sequence[str]) -> None:
        self.lab, self.folder = lab, pathlib.Path(lab.directory)
        self.hosts = [lab.host(name, number) for number, name in enumerate(names, 31)]
        self.addresses = [str(SERVER_NETWORK[number]) for number, _ in enumerate(names, 31)]
        self.configuration = self.folder / "leasehold.yaml"
        self.clients: list[Client] = []
        self.frontends: list[Frontend] = []
        self.own_words = {"db.example": lab.database.address, "sudo tcpdump": "exec tcpdump -Z root"}
        lab.own(Relay(lab.relay_host, self.addresses))
        for name in names:
            (self.folder / name).mkdir()

    def script(self, words: str) -> str:
        script = script_with(words)
        for theirs, ours in self.own_words.items():
            script = script.replace(theirs, ours)
        return script

    def type_in(self, words: str, exit_codes: Sequence[int] = (0,)) -> str:
        return self.run(self.script(words), exit_codes)

    def run(self, script: str, exit_codes: Sequence[int] = (0,)) -> str:
        shell = self.hosts[0].start("shell", ["bash", "-eo", "pipefail", "-c", script], environment={
            "PATH": f"{BIN}:{os.environ['PATH']}", "LEASEHOLD_DB_PASSWORD": self.lab.database.password})
        expect(shell.wait() in exit_codes, f"{script}: exit code {shell.wait()}: {shell.output()}")
        return str(shell.output())

    def connect(self, kind: str, name: str, *flags: str) -> None:
        client = self.lab.client(kind, name)
        client.send_name(name, DOMAIN)
        client.flags += flags
        client.start().wait_for("bound")
        self.clients.append(client)

    def renew(self) -> None:
        """udhcpc renews, and the others reboot. Each must keep its first address."""
        for client in self.clients:
            before = len(grants(client))
            if isinstance(client, Udhcpc):
                client.renew()
            else:
                if client.program == "dhclient":
                    until(lambda: client.remembers(address_of(client)), PATIENCE, "dhclient to write its lease")
                client.namespace.power_off()
                client.kill()
                client.start()
            until(lambda: len(grants(client)) > before, PATIENCE, f"{client.name} to renew")
            expect(len({grant["address"] for grant in grants(client)}) == 1, f"{client.name} has moved: {grants(client)}")

    def release(self, name: str) -> None:
        client, = (one for one in self.clients if one.name == name)
        client.release()
        self.clients.remove(client)

    def start_capture(self, host: Namespace) -> Process:
        tcpdump = self.lab.own(host.start("tcpdump", ["bash", "-c", f"cd {host.name}; {self.script('-i any')}"]))
        tcpdump.wait_for("listening on")
        return tcpdump

    def stop_captures(self, tcpdumps: Sequence[Process]) -> None:
        """tcpdump may hold packets back for a second. It has written them all when it has written a later one."""
        marker = os.urandom(16).hex()
        for host, tcpdump in zip(self.hosts, tcpdumps):
            host.run("bash", "-c", f"echo {marker} > /dev/udp/127.0.0.1/547")
            until(lambda: marker.encode() in (self.folder / host.name / "old.pcap").read_bytes(), PATIENCE, "the capture")
            tcpdump.stop(signal.SIGINT)

    def reports(self, *exit_codes: int) -> str:
        text = ""
        for host in self.hosts:
            self.own_words["a/old.pcap"] = f"{host.name}/old.pcap"
            text += self.type_in("rehearse", exit_codes)
        return text

    def rehearse(self, mistakes: Sequence[tuple[str, str, str]]) -> None:
        self.reports(0)
        correct = self.configuration.read_text()
        for right, wrong, finding in mistakes:
            expect(right in correct, f"no {right} in {correct}")
            self.configuration.write_text(correct.replace(right, wrong))
            report = self.reports(0, 2)  # a client may be in only one capture
            expect(finding in report, f"{wrong}: expected {finding} in {report}")
        self.configuration.write_text(correct)

    def name_database(self) -> None:
        line = f"  lease-database: {json.dumps(self.lab.database.configuration())}\n"
        self.configuration.write_text(re.sub(r"(?m)^Dhcp[46]:\n", lambda title: title[0] + line, self.configuration.read_text()))

    def start_frontends(self) -> None:
        self.frontends = [self.lab.own(Frontend(host, [address], "")) for host, address in zip(self.hosts, self.addresses)]
        for frontend in self.frontends:
            frontend.file = str(self.configuration)
            frontend.start()

    def dump(self) -> None:
        for frontend in self.frontends:
            frontend.stop()
        self.type_in("lease-dump")


def grants(client: Client) -> list[dict[str, object]]:
    return [event for event in client.events() if event["event"] != "lost"]


def address_of(client: Client) -> str:
    return str(grants(client)[0]["address"])


def check_names(bind: Bind, wanted: set[Entry]) -> None:
    """Ignores the guards, which differ between dhcpd and Leasehold."""
    found = {(one.name, one.type, one.data) for one in bind.records() if one.type in ("A", "AAAA", "PTR")}
    expect(found == wanted, f"DNS lacks {wanted - found}, and should not have {found - wanted}")


class PairSite(Site):
    def __init__(self, lab: Lab, style: str) -> None:
        super().__init__(lab, ("a", "b"))
        self.style = style
        self.bind = lab.own(Bind(lab.host("dns", 53), DNS[0])).start()
        self.pair = []
        for own, role in enumerate(("primary; mclt 600; split 128", "secondary")):
            peer = f"{role}; address {self.addresses[own]}; peer address {self.addresses[1 - own]}; load balance max seconds 3;"
            text = f'ddns-update-style {style};\nfailover peer "pair" {{ {peer} }}\n{DHCPD_CONF}'
            self.pair.append(lab.own(Dhcpd(self.hosts[own], text)))

    def start_pair(self) -> None:
        for dhcpd in self.pair[::-1]:
            dhcpd.start()
        for dhcpd in self.pair:
            dhcpd.process.wait_for("Both servers normal")

    def copy_files(self) -> None:
        for dhcpd in self.pair:
            shutil.copy(dhcpd.file, self.folder / dhcpd.host.name / "dhcpd.conf")
            shutil.copy(dhcpd.lease_file, self.folder / dhcpd.host.name / "dhcpd.leases")

    def names(self) -> set[Entry]:
        return {entry(f"{one.name}.{DOMAIN}", address_of(one)) for one in self.clients for entry in (forward, pointer)}

    def check_names(self) -> None:
        check_names(self.bind, self.names())

    def serve_by_dhcpd(self) -> None:
        self.start_pair()
        self.connect("udhcpc", "printer")
        self.connect("udhcpc", "phone", "-V", "phone", "-O", "150")
        self.connect("dhclient", "alice")
        self.connect("dhcpcd", "bob")
        settled(self.check_names)

    def capture(self) -> None:
        tcpdumps = [self.start_capture(host) for host in self.hosts]
        self.connect("udhcpc", "carol")
        self.connect("dhclient", "dave")  # it reboots, so both servers answer it

        def have_full_leases() -> bool:
            """A lease lasts only for the MCLT until the partner has confirmed it."""
            self.renew()
            return all(grants(client)[-1]["lifetime"] == LIFETIME for client in self.clients)

        until(have_full_leases, PATIENCE, "leases of the full lifetime")
        self.renew()  # both servers answer a reboot, and the slower one may have given the MCLT
        self.stop_captures(tcpdumps)
        settled(self.check_names)

    def import_again(self) -> None:
        """Two clients came after the import. Only the capture of the server that gave such a lease shows that it is new.
        The partner has answered dave's reboot, so its report calls that lease missing, and asks for an import."""
        report = self.reports(0, 2)
        expect("newer than the import" in report, f"no capture shows the new leases: {report}")
        expect("a live lease that the database lacks" in report, f"no report misses dave's lease: {report}")
        self.copy_files()
        self.run(self.script("db-init").partition("\n")[2])

    def switch(self) -> None:
        self.name_database()
        for dhcpd in self.pair:
            dhcpd.stop()
        self.copy_files()
        self.type_in("isc-leases pgsql")
        self.start_frontends()

    def serve_by_leasehold(self) -> None:
        self.check_names()
        self.release("carol")  # it has never renewed here, so only the import knows its records
        self.connect("udhcpc", "erin")
        self.connect("dhclient", "frank")
        self.renew()
        wait_for_zones(self.bind, self.names())
        expect(not any(log_lines(one, "CONFLICT") for one in self.frontends), "dhcpd's records were foreign")

    def go_back(self) -> None:
        self.dump()
        for dhcpd in self.pair:
            self.own_words["/var/lib/dhcp/dhcpd.leases"] = dhcpd.lease_file
            self.type_in("binding state")
        if self.style == "interim":
            self.bind.edit(*(f"delete {one.name}.{DOMAIN}" for one in self.clients))
        self.start_pair()
        self.connect("udhcpc", "grace", "-r", address_of(self.clients[-1]))
        self.renew()
        expect(len(set(map(address_of, self.clients))) == len(self.clients), "dhcpd has given an address twice")
        settled(self.check_names)
        self.release("erin")
        settled(self.check_names)


def move_pair(style: str) -> None:
    with Lab("postgres") as lab:
        site, wire = PairSite(lab, style), lab.capture()
        site.serve_by_dhcpd()
        site.copy_files()
        site.type_in("convert")
        site.type_in("db-init")
        site.capture()
        site.import_again()
        site.rehearse(MISTAKES)
        site.switch()
        site.serve_by_leasehold()
        site.go_back()
        wire.stop()
        expect(not wire.messages("NAK"), f"clients were refused: {wire.messages('NAK')}")


@case(suite="soak")
def test_a_dhcpd_pair_of_the_interim_style_moves_and_returns() -> None:
    move_pair("interim")


@case(suite="soak")
def test_a_dhcpd_pair_of_the_standard_style_moves_and_returns() -> None:
    move_pair("standard")


@case()
def test_dnsmasq_moves_stays_for_dns_and_returns() -> None:
    with Lab("postgres") as lab:
        site = Site(lab, ("a",))
        host, file, leases = site.hosts[0], site.folder / "dnsmasq.conf", str(site.folder / "dnsmasq.leases")
        site.own_words |= {"a/dhcpd.conf b/dhcpd.conf": str(file), "{a,b}/dhcpd.leases": leases,
                           "isc-leases": "dnsmasq-leases", "/var/lib/misc/dnsmasq.leases": leases}

        def start_dnsmasq(ranges: str = "dhcp-range=192.0.2.10,192.0.2.49,255.255.255.0,2h") -> Process:
            file.write_text(f"no-resolv\nno-ping\ndomain={DOMAIN}\nhost-record=router.{DOMAIN},192.0.2.1\n"
                            f"dhcp-option=option:dns-server,{site.addresses[0]}\n"  # behind a relay, convert cannot infer it
                            f"dhcp-option=option:router,192.0.2.1\ndhcp-leasefile={leases}\n{ranges}\n")
            dnsmasq = lab.own(host.start("dnsmasq", ["dnsmasq", "-d", "-C", file]))
            dnsmasq.wait_for("started")
            return dnsmasq

        def check_name(name: str, address: str) -> None:
            answer = host.run("dig", "+short", f"@{site.addresses[0]}", f"{name}.{DOMAIN}")
            expect(answer.strip() == address, f"{name} has {address}, but dnsmasq says {answer!r}")

        dnsmasq, tcpdump = start_dnsmasq(), site.start_capture(host)
        site.connect("udhcpc", "alice")
        site.connect("dhclient", "bob")
        site.stop_captures([tcpdump])
        for step in ("convert", "db-init", "rehearse"):
            site.type_in(step)

        site.name_database()
        dnsmasq.stop()
        site.type_in("isc-leases pgsql")
        dnsmasq = start_dnsmasq(ranges="")
        site.start_frontends()
        site.connect("udhcpc", "carol")
        site.renew()
        check_name("router", lab.router_address)

        site.dump()
        dnsmasq.stop()
        site.type_in("dnsmasq.leases")
        start_dnsmasq()
        for client in site.clients:
            check_name(client.name, address_of(client))
        site.renew()
