"""How a frontend serves DHCPv6: beside DHCPv4 or alone, and with addresses that cannot be used yet."""
import ipaddress
import os
import re

from lab.cases import case
from lab.claims import expect
from lab.lab import Lab
from lab.lab6 import CLIENTS, DNS6, Lab6
from lab.programs import BIN

POOL, PREFIXES = ipaddress.ip_network(f"{CLIENTS}1000/116"), ipaddress.ip_network("2001:db8:100::/40")


def get_leases(lab):
    """What dhclient and dhcpcd got."""
    clients = [lab.client("dhclient -6", "bob").start(), lab.client("dhcpcd -6", "carol").start()]
    leases = {client: client.got() for client in clients}
    for client, (address, prefix) in leases.items():
        expect(ipaddress.ip_address(address) in POOL, f"{client.name} got {address}")
        expect(ipaddress.ip_network(prefix).subnet_of(PREFIXES) and prefix.endswith("/56"),
               f"{client.name} got {prefix}")
        expect([DNS6] in [event["dns"] for event in client.events("bound")], f"{client.name} was told no name server")
        print(f"{client.program} got {address} and {prefix}")
    expect(len({part for lease in leases.values() for part in lease}) == 4, f"somebody's lease twice: {leases}")
    return leases


@case("sqlite")
def test_a_frontend_waits_for_addresses_that_are_being_checked(database):
    with Lab6(database, direct=True, checked=True) as lab:
        lab.start_frontends(1)
        lab.client("dhclient -6", "bob").start().got()


@case("sqlite")
def test_one_frontend_serves_both_families(database):
    with Lab6(database, direct=True) as lab:
        frontend = lab.frontend({**Lab.configuration(lab), **lab.configuration()}).start()
        get_leases(lab)
        told = lab.client("udhcpc", "alice").start().wait_for("bound")
        expect(lab.in_pool(told["address"]), f"udhcpc got {told['address']}")
        print(f"udhcpc got {told['address']}")
        for log in ("DHCP4_STARTED", "DHCP6_STARTED"):
            frontend.process.wait_for(log)


@case()
def test_keas_two_files_are_served_side_by_side_on_one_host():
    with Lab6(direct=True) as lab:
        host = lab.frontend().host
        folders = {f"KEA_{name}_DIR": lab.directory for name in ("DHCP_DATA", "LOG_FILE", "CONTROL_SOCKET")}
        for family in "46":
            file = os.path.join(lab.directory, f"kea-dhcp{family}.conf")
            # As Debian's packages have them, but for the interfaces.
            with open(f"/etc/kea/kea-dhcp{family}.conf", encoding="utf-8") as packaged, open(file, "w", encoding="utf-8") as ours:
                ours.write(re.sub(r'"interfaces": *\[[^]]*\]', '"interfaces": [ "clients0" ]', packaged.read()))
            program = os.path.join(BIN, f"kea-dhcp{family}")
            host.start(f"kea-dhcp{family}", [program, "-c", file], environment=folders).wait_for(
                f"DHCP{family}_STARTED")
        address, prefix = lab.client("dhclient -6", "bob").start().got()
        told = lab.client("udhcpc", "alice").start().wait_for("bound")
        print(f"{told['address']} by kea-dhcp4, {address} and {prefix} by kea-dhcp6")
