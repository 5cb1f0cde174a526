"""A dual-stack site with real clients moves from dhcpd -4 and dhcpd -6, by the commands of docs/operate/moving.md."""
import re
import shutil

from convert.test_move import LIFETIME, Site, address_of, check_names
from lab.cases import case
from lab.claims import expect, settled
from lab.dns.servers import DOMAIN, KEY, ZONES, Bind
from lab.dns.site import Entry, forward, log_lines, pointer, wait_for_both, wait_for_zones
from lab.lab import DNS
from lab.lab6 import CLIENTS, DNS6, SERVERS, Client6, Lab6
from lab.tools.dhcpd import Dhcpd

FIXED_ADDRESS, FIXED_PREFIX = f"{CLIENTS}200", "2001:db8:200::/56"
COMMON_CONF = f"""authoritative;
default-lease-time {LIFETIME};
dhcp-cache-threshold 0;
ddns-domainname "{DOMAIN}";
update-static-leases on;
key {KEY.name} {{ algorithm {KEY.algorithm}; secret "{KEY.secret}"; }}
""" + "".join(f"zone {zone}. {{ primary {DNS[0]}; key {KEY.name}; }}\n" for zone in ZONES)
DHCPD4_CONF = """subnet 198.51.100.0 netmask 255.255.255.0 { }
subnet 192.0.2.0 netmask 255.255.255.0 { option routers 192.0.2.1; range 192.0.2.10 192.0.2.49; }
"""
# Nothing but T1 makes dhclient renew. T2 outlasts the test, so no Rebind hides an unanswered Renew.
DHCPD6_CONF = f"""option dhcp-renewal-time 4;
option dhcp-rebinding-time 3600;
option dhcp6.name-servers {DNS6};
host gateway {{
    host-identifier option dhcp6.client-id 00:03:00:01:02:00:00:00:00:01;
    fixed-address6 {FIXED_ADDRESS};
    fixed-prefix6 {FIXED_PREFIX};
}}
subnet6 {SERVERS}/64 {{ }}
subnet6 {CLIENTS}/64 {{
    range6 {CLIENTS}1000 {CLIENTS}1fff;
    prefix6 2001:db8:100:: 2001:db8:100:ff00:: /56;
}}
"""
MISTAKES = ((DNS6, f"{SERVERS}54", "would get another value of option 23"),
            (FIXED_ADDRESS, f"{CLIENTS}201", "would get another address"),
            (FIXED_PREFIX, "2001:db8:201::/56", "would get another prefix"),
            ("delegated-len: 56", "delegated-len: 60", "would get another prefix"))


class DualStackSite(Site):
    """`clients` speak DHCPv4. `routers` speak DHCPv6, and each has an address and a prefix."""

    def __init__(self, lab: Lab6, style: str) -> None:
        super().__init__(lab, ("a",))
        lab.start_relay()
        self.wire = lab.capture6()
        self.routers: dict[str, Client6] = {}
        self.bind = lab.own(Bind(lab.host("dns", 53), DNS[0])).start()
        self.servers = {name: lab.own(Dhcpd(self.hosts[0], f"ddns-update-style {style};\n{COMMON_CONF}{text}", family))
                        for name, text, family in (("dhcpd", DHCPD4_CONF, 4), ("dhcpd6", DHCPD6_CONF, 6))}
        self.own_words |= {"b/dhcpd.conf": "a/dhcpd6.conf", "{a,b}/dhcpd.leases": "a/dhcpd.leases a/dhcpd6.leases"}

    def connect_router(self, kind: str, name: str) -> None:
        router = self.routers[name] = self.lab.client(kind, name)
        router.send_name(name, DOMAIN)
        router.start().got()

    def wait_for_renewals(self) -> None:
        self.wire.catch_up()
        start = self.wire.messages()[-1].time
        for router in self.routers.values():
            reply = self.wire.wait_for(
                lambda one: one.type == "REPLY" and one.time > start and
                any(one.transaction == renew.transaction for renew in self.wire.messages("RENEW", hwaddr=router.hwaddr)),
                f"a reply to a Renew of {router.name}")
            expect(reply.leases == dict.fromkeys(router.got(), LIFETIME), f"{router.name} had {router.got()}, but got {reply}")

    def names(self) -> set[Entry]:
        addresses = [(one.name, address_of(one)) for one in self.clients]
        addresses += [(name, router.got()[0]) for name, router in self.routers.items()]
        return {entry(f"{name}.{DOMAIN}", address) for name, address in addresses for entry in (forward, pointer)}

    def copy_files(self) -> None:
        for name, dhcpd in self.servers.items():
            shutil.copy(dhcpd.file, self.folder / "a" / f"{name}.conf")
            shutil.copy(dhcpd.lease_file, self.folder / "a" / f"{name}.leases")

    def serve_by_dhcpd(self) -> None:
        for dhcpd in self.servers.values():
            dhcpd.start()
        self.connect_router("dhcpcd -6", "gateway")
        self.connect_router("dhclient -6", "alice")
        self.connect_router("dhcpcd -6", "bob")
        self.connect("udhcpc", "phone")
        fixed = self.routers["gateway"].got()
        expect(fixed == (FIXED_ADDRESS, FIXED_PREFIX), f"the fixed host got {fixed}")
        settled(lambda: check_names(self.bind, self.names()))

    def capture(self) -> None:
        tcpdump = self.start_capture(self.hosts[0])
        self.connect_router("dhclient -6", "carol")
        self.renew()
        self.wait_for_renewals()
        self.stop_captures([tcpdump])
        settled(lambda: check_names(self.bind, self.names()))

    def switch(self) -> None:
        self.name_database()
        for dhcpd in self.servers.values():
            dhcpd.stop()
        self.copy_files()
        report = self.type_in("isc-leases pgsql")
        commands = re.findall(r"leasehold-admin duid-add .*", report)
        expect(len(commands) == 1, f"expected one duid-add in {report}")
        self.run(commands[0].replace("…", f"pgsql -h {self.lab.database.address}"))
        self.start_frontends()
        wait_for_both(self.frontends[0])

    def serve_by_leasehold(self) -> None:
        check_names(self.bind, self.names())
        self.connect_router("dhclient -6", "dave")
        self.renew()
        self.wait_for_renewals()
        leases = [lease for router in self.routers.values() for lease in router.got()]
        expect(len(set(leases)) == len(leases), f"two routers share a lease: {leases}")
        wait_for_zones(self.bind, self.names())
        while self.routers:
            self.routers.popitem()[1].release()
            wait_for_zones(self.bind, self.names())
        expect(not log_lines(self.frontends[0], "CONFLICT"), "dhcpd's records were foreign")


def move(style: str) -> None:
    with Lab6("postgres") as lab:
        site = DualStackSite(lab, style)
        site.serve_by_dhcpd()
        site.copy_files()
        site.type_in("convert")
        site.type_in("db-init")
        site.capture()
        site.rehearse(MISTAKES)
        site.switch()
        site.serve_by_leasehold()


@case(suite="soak")
def test_a_dual_stack_site_of_the_interim_style_moves() -> None:
    move("interim")


@case(suite="soak")
def test_a_dual_stack_site_of_the_standard_style_moves() -> None:
    move("standard")
