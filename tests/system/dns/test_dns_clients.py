"""Real DHCP clients of both families get their names into real DNS servers."""
import os
import shutil
import time

from lab import PATIENCE, Lab, until
from lab.cases import Skip, case
from lab.claims import expect
from lab.clients import Client
from lab.dns.servers import DOMAIN, DnsServer, PowerDns, all_zones_of
from lab.dns.site import MODES, DnsLab, Entry, Settings, forward, log_lines, pointer, wait_for_zones
from lab.lab import SERVER_NETWORK
from lab.lab6 import SERVERS, DhclientLaptop6, DhcpcdLaptop6, Lab6

# CI runs each mode once and each server twice. The soak runs the other pairs.
PAIRS = [f"{server},{mode}" for server in ("bind", "knot") for mode in MODES]
IN_CI = [PAIRS[0], PAIRS[3], PAIRS[5], PAIRS[6]]
LIFETIMES = (3600, 3, 30)
SHORT_LIFETIME = 4


class ClientsLab(DnsLab):
    CLIENTS = {**DnsLab.CLIENTS, "dhclient -6": DhclientLaptop6, "dhcpcd -6": DhcpcdLaptop6}

    def two_links(self, server: DnsServer, more: Settings) -> Settings:
        """Subnet 1 is behind the relay, and subnet 2 is the frontend's own link."""
        settings = self.settings(all_zones_of(server))
        settings["Dhcp4"]["interfaces-config"]["dhcp-socket-type"] = "raw"
        settings["Dhcp4"]["subnet4"] = [*Lab.configuration(self)["Dhcp4"]["subnet4"], {
            "id": 2, "subnet": str(SERVER_NETWORK), "pools": [{"pool": f"{SERVER_NETWORK[100]} - {SERVER_NETWORK[199]}"}]}]
        settings["Dhcp6"]["subnet6"] = [*self.configuration()["Dhcp6"]["subnet6"], {
            "id": 2, "subnet": f"{SERVERS}/64", "interface": "eth0", "pools": [{"pool": f"{SERVERS}1000 - {SERVERS}1fff"}]}]
        for section in ("Dhcp4", "Dhcp6"):
            settings[section].update(more)
        return settings


def boot(clients: list[Client], suffix: str) -> dict[str, str]:
    """Starts the clients under their own names with a suffix. Returns the address of each full name."""
    before = [len(client.events("bound")) for client in clients]
    for client in clients:
        client.send_name(client.name + suffix, DOMAIN)
        client.start()
    return {f"{client.name}{suffix}.{DOMAIN}": client.wait_for("bound", after=count)["address"]
            for client, count in zip(clients, before)}


def renew(clients: list[Client]) -> None:
    before = [len(client.events("renewed")) for client in clients]
    for client in clients:
        if client.program == "udhcpc":
            client.renew()  # it ignores T1
    for client, count in zip(clients, before):
        client.wait_for("renewed", after=count)


def switch_off(clients: list[Client]) -> None:
    """They forget their leases. Otherwise a DHCPv6 client would only confirm its address, which changes no name."""
    for client in clients:
        client.kill()
        path = os.path.join(client.namespace.directory, client.name)
        if client.program == "dhcpcd":
            shutil.rmtree(f"{path}.dhcpcd.conf.var.lib.dhcpcd")
        elif client.program == "dhclient":
            with open(f"{path}.dhclient.leases", "r+", encoding="latin-1") as file:
                duid = [line for line in file if line.startswith("default-duid")]
                file.seek(0)
                file.truncate()
                file.writelines(duid)


def both(addresses: dict[str, str]) -> set[Entry]:
    return {entry(name, address) for name, address in addresses.items() for entry in (forward, pointer)}


def play_life_of_leases(kind: str, mode: str) -> None:
    with ClientsLab("sqlite", lifetimes=LIFETIMES) as lab:
        server = lab.dns_server(kind).start()
        more = {"ddns-conflict-resolution-mode": mode}
        frontend = lab.serve(lab.two_links(server, more))
        Lab.start_relay(lab)
        Lab6.start_relay(lab)
        clients = [lab.client(program, name) for program, name in (
            ("dhclient", "alice"), ("dhclient -6", "bob"), ("udhcpc", "carol"), ("dhcpcd -6", "dave"))]

        def zones_have(step: str, entries: set[Entry]) -> None:
            print(step, end="; ", flush=True)
            wait_for_zones(server, entries, [name for name, _, _ in entries if mode == "no-check-without-dhcid"])

        first = boot(clients, "")
        zones_have("get", both(first))
        renew(clients)
        zones_have("renew", both(first))

        switch_off(clients)
        renamed = boot(clients, "-new")
        expect(list(renamed.values()) == list(first.values()), f"the addresses changed from {first} to {renamed}")
        zones_have("rename", both(renamed))

        switch_off(clients)
        for client in clients:
            lab.client_link.move(client.namespace, lab.server_link)
        moved = boot(clients, "-new")
        # The leases in the first subnet go on, and keep their PTR records.
        zones_have("move", both(moved) | {pointer(name, address) for name, address in renamed.items()})
        for address in renamed.values():
            family = 6 if ":" in address else 4
            lab.command(f"lease{family}-del", {"ip-address": address})
        zones_have("delete", both(moved))

        leaving, staying = clients[:2], clients[2:]
        for client in leaving:
            client.release()
        zones_have("release", both(dict(list(moved.items())[2:])))

        short = {"valid-lifetime": SHORT_LIFETIME, "renew-timer": 2, "rebind-timer": 3}
        settings = lab.two_links(server, {**more, **short})
        settings["Dhcp6"]["preferred-lifetime"] = SHORT_LIFETIME
        lab.reload(settings)

        def are_short() -> bool:
            # udhcpc repeats its transaction id, so only its first renewal after a start shows anything.
            switch_off(staying[:1])
            boot(staying[:1], "-new")
            time.sleep(SHORT_LIFETIME / 3)
            renew(staying[:1])  # the other client renews by itself
            return not any(lab.rows("address", table, f"state = 0 AND valid_lifetime > {SHORT_LIFETIME}")
                           for table in ("lease4", "lease6"))

        until(are_short, PATIENCE, "renewals that show that the clients have heard of the short lifetime")
        switch_off(staying)
        zones_have("expire", set())
        expect(not log_lines(frontend, "CONFLICT"), f"a client conflicted with itself: {log_lines(frontend, 'CONFLICT')}")


@case(*IN_CI, soak=[pair for pair in PAIRS if pair not in IN_CI])
def test_names_follow_leases_from_the_first_ack_to_their_end(pair: str) -> None:
    play_life_of_leases(*pair.split(","))


@case(suite="soak")
def test_names_follow_leases_in_powerdns() -> None:
    if not shutil.which(PowerDns.program) or not os.path.exists(PowerDns.SCHEMA):
        raise Skip("it needs the packages pdns-server and pdns-backend-sqlite3")
    play_life_of_leases("powerdns", MODES[0])


@case("bind", soak=("knot",))
def test_a_dual_stack_host_has_both_addresses_under_one_name(kind: str) -> None:
    """dhclient identifies itself by its hardware address in DHCPv4 and by a DUID in DHCPv6, so its DHCIDs differ."""
    with ClientsLab("sqlite") as lab:
        server = lab.dns_server(kind).start()
        lab.serve(lab.two_links(server, {}))
        by_v4 = lab.client("dhclient", "alice", link=lab.server_link)
        by_v6 = lab.own(DhclientLaptop6(by_v4.namespace.alias("alice6"), by_v4.hwaddr))
        for client in (by_v4, by_v6):
            client.send_name("alice", DOMAIN)
            client.start()
        v4, v6 = ({f"alice.{DOMAIN}": client.wait_for("bound")["address"]} for client in (by_v4, by_v6))
        wait_for_zones(server, both(v4) | both(v6))
        by_v4.release()
        wait_for_zones(server, both(v6))
        by_v6.release()
        wait_for_zones(server, set())
