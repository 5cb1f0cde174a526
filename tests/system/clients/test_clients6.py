"""The DHCPv6 clients that networks have, from their first lease to the last. They send

                      dhclient  dhcpcd  dibbler  dhcp6c  systemd-networkd
    RENEW, REBIND        x        x        x       x            x
    CONFIRM              x        x        x       -            -
    DECLINE              x        -        x       -            -
    RELEASE              x        x        x       x            -

dhcp6c and networkd 252 know neither CONFIRM nor DECLINE: after a break they begin with SOLICIT. dhcpcd knows DECLINE,
but not how Linux tells it that another host has the address. networkd leaves its leases to their end."""
import time
from typing import Optional

from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.lab6 import Client6, DhclientLaptop6, DhcpcdLaptop6, Lab6, give_ipv6
from lab.network import Link, Namespace
from lab.routers6 import ROUTERS, Dibbler
from lab.wire.claims6 import NOT_ON_LINK, confirmed, extended

LAPTOPS = {"dhclient -6 laptop": DhclientLaptop6, "dhcpcd -6 laptop": DhcpcdLaptop6}
# By what each asks for its leases when its link is back. A CONFIRM cannot ask for prefixes (RFC 9915 §18.2.12).
RETURNS = {"dhclient -6": "REBIND", "dhclient -6 laptop": "CONFIRM", "dhcpcd -6": "REBIND", "dhcpcd -6 laptop": "CONFIRM",
           "dibbler": "CONFIRM", "dhcp6c": "REQUEST", "networkd -6": "REQUEST"}
# These do not see that their link was away, only that their host was.
BLIND = ("dhclient", "dhcp6c")
NO_RELEASE = "systemd-networkd"
DECLINED = "1"
# Seconds: valid, T1, T2. dhcp6c does not believe in a T2 below 30.
LIFETIMES = (600, 5, 30)
FOR_EVER = (4294967295, 900, 1800)
ELSEWHERE = "2001:db8:3::"  # the network of another link


class ClientsLab(Lab6):
    """Lab6 with all of these clients, of which the database and a capture tell."""
    CLIENTS = {**Lab6.CLIENTS, **ROUTERS, **LAPTOPS}

    @property
    def view6(self) -> str:
        return self.database.view.replace("lease4", "lease6")

    def leases6(self, client: Client6) -> set[str]:
        """The addresses and prefixes that are the client's by the database."""
        rows = self.database.rows(f"SELECT address, prefix_len FROM {self.view6} WHERE state = 0 "
                                  f"AND duid LIKE '%{client.hwaddr}'")
        return {address if length == "128" else f"{address}/{length}" for address, length in rows}

    def has_got(self, client: Client6) -> set[str]:
        """Waits for an address, which the client uses then, and a prefix, if it is one that asks for that."""
        def all_there() -> Optional[set[str]]:
            leases = self.leases6(client)
            used = [one for one in leases if one in client.addresses6()]
            return leases if used and len(leases) == (1 if type(client) in LAPTOPS.values() else 2) else None

        return until(all_there, PATIENCE, f"{client.name} ({client.program}) to have and use its leases", 0.3)

    def squatter6(self, address: str, name: str) -> None:
        """A host on the client link that uses an address nobody gave it."""
        host = self.own(Namespace(name, self.directory))
        self.client_link.plug_in(host, "eth0")
        give_ipv6(host, "eth0", address)


def replug(lab: ClientsLab, clients: list[Client6]) -> None:
    """Pulls the clients' cables for a moment. Where nobody would notice, the power fails."""
    def switch(state: str) -> None:
        for client in clients:
            if client.program not in BLIND:
                lab.client_link.namespace.run("ip", "link", "set", "dev", client.name, state)

    switch("down")
    for client in clients:
        if client.program in BLIND:
            client.kill()
            client.start()
    time.sleep(1)
    switch("up")


def live(lab: ClientsLab, outage: bool) -> None:
    """All clients at once. One frontend dies before they renew. With an outage the other one is away until every
    client has passed T2."""
    capture = lab.capture6()
    clients = {kind: lab.client(kind, f"host{number}").start() for number, kind in enumerate(RETURNS)}
    had = {client: lab.has_got(client) for client in clients.values()}
    doomed = next(one for one in lab.frontends if "DHCP6_LEASE_ALLOC" in one.output())
    doomed.kill()
    since = time.time()
    for client, leases in had.items():
        extended(capture, client, "RENEW", leases, since)
    if outage:
        other = next(one for one in lab.frontends if one is not doomed)
        other.kill()
        rebinding = {client.hwaddr for client in had}
        until(lambda: rebinding <= {one.hwaddr for one in capture.messages("REBIND") if one.time > since},
              LIFETIMES[2] + PATIENCE, "every client to send a REBIND")
        since = time.time()
        other.start()
        for client, leases in had.items():
            extended(capture, client, "REBIND", leases, since)
    since = time.time()
    replug(lab, list(clients.values()))
    for kind, client in clients.items():
        if RETURNS[kind] == "CONFIRM":
            confirmed(capture, client, since)
        else:
            extended(capture, client, RETURNS[kind], had[client], since)
        expect(lab.has_got(client) == had[client], f"{client.name} had {had[client]}, has {lab.leases6(client)}")
        print(f"{kind} kept {' and '.join(sorted(had[client]))}")
    for client in had:
        client.release()
        if client.program != NO_RELEASE:
            until(lambda one=client: not lab.leases6(one), PATIENCE,
                  f"{client.name} ({client.program}) to release its leases", 0.3)
    capture.stop()


@case("sqlite")
def test_clients_keep_their_leases_on_the_link_of_a_frontend(database: str) -> None:
    with ClientsLab(database, direct=True, lifetimes=LIFETIMES) as lab:
        lab.start_frontends(2)
        live(lab, outage=False)


@case("sqlite", suite="soak")
def test_clients_keep_their_leases_on_the_link_of_a_frontend_through_an_outage(database: str) -> None:
    with ClientsLab(database, direct=True, lifetimes=LIFETIMES) as lab:
        lab.start_frontends(2)
        live(lab, outage=True)


@case("postgres")
def test_clients_keep_their_leases_behind_a_relay(database: str) -> None:
    with ClientsLab(database, lifetimes=LIFETIMES) as lab:
        lab.start_frontends(2)
        lab.start_relay()
        live(lab, outage=False)


@case("postgres", suite="soak")
def test_clients_keep_their_leases_behind_a_relay_through_an_outage(database: str) -> None:
    with ClientsLab(database, lifetimes=LIFETIMES) as lab:
        lab.start_frontends(2)
        lab.start_relay()
        live(lab, outage=True)


@case("mariadb")
def test_clients_keep_their_leases_behind_two_relays(database: str) -> None:
    with ClientsLab(database, lifetimes=LIFETIMES) as lab:
        lab.start_frontends(2)
        lab.start_two_relays()
        live(lab, outage=False)


@case("sqlite")
def test_clients_that_wake_up_on_another_link_get_an_address_of_it(database: str) -> None:
    with ClientsLab(database) as lab:
        settings = lab.configuration()
        settings["Dhcp6"]["subnet6"].append({"id": 2, "subnet": f"{ELSEWHERE}/64", "pools": [{"pool": f"{ELSEWHERE}/80"}]})
        lab.frontend(settings).start()
        lab.start_relay()
        link, relay = lab.own(Link("other-link", lab.directory)), lab.host("other-relay", 3)
        link.plug_in(relay, "clients0")
        give_ipv6(relay, "clients0", f"{ELSEWHERE}2")
        lab.relay_from(relay, "clients0", "eth0")
        capture = lab.capture6(link)
        clients = [lab.client(kind, f"host{number}").start() for number, kind in enumerate(LAPTOPS)]
        for client in clients:
            lab.has_got(client)
        for client in clients:
            lab.client_link.namespace.run("ip", "link", "set", "dev", client.name, "netns", link.namespace.holder.pid)
            link.namespace.run("ip", "link", "set", "dev", client.name, "master", "bridge", "up")
            if client.program in BLIND:
                client.kill()
                client.start()
        for client in clients:
            confirmed(capture, client, 0, NOT_ON_LINK)
            address = until(lambda one=client: [used for used in one.addresses6() if used.startswith(ELSEWHERE)], PATIENCE,
                            f"{client.name} ({client.program}) to have an address of the other link", 0.3)
            print(f"{client.program} has {address[0]} there")


def decline(lab: ClientsLab, *kinds: str) -> None:
    """While each client is away, another host takes its address. The client finds out, and gets another one."""
    capture = lab.capture6()
    clients = [lab.client(kind, f"host{number}") for number, kind in enumerate(kinds)]
    for client in clients:
        client.namespace.setting(f"ipv6/conf/{client.device}/accept_dad", 1)
        client.start()
    taken = {}
    for client in clients:
        taken[client], = [one for one in lab.has_got(client) if "/" not in one]
    for client in clients:
        client.kill()
        if isinstance(client, Dibbler):
            client.forget()
        lab.squatter6(taken[client], f"squat-{client.name}")
        client.start()
    for client, address in taken.items():
        capture.wait_for(lambda one, mine=client.hwaddr, his=address: one.type == "DECLINE" and one.hwaddr == mine
                         and his in one.leases, f"{client.name} ({client.program}) to decline {address}")
        state = f"SELECT state FROM {lab.view6} WHERE address = '{address}'"
        until(lambda rows=state: lab.database.rows(rows) == [[DECLINED]], PATIENCE, f"{address} to be declined in the database")
    for client in clients:
        if isinstance(client, Dibbler):
            # It crashes as soon as it has heard that its DECLINE was accepted.
            client.process.wait()
            client.forget()
            client.start()
        leases = lab.has_got(client)
        expect(not leases & set(taken.values()), f"{client.name} was given {leases}, which is taken")
        print(f"{client.program} declined {taken[client]} and has {' and '.join(sorted(leases))}")
    capture.stop()


@case("sqlite")
def test_clients_decline_an_address_that_somebody_has(database: str) -> None:
    with ClientsLab(database, direct=True) as lab:
        lab.start_frontends(2)
        decline(lab, "dhclient -6", "dhclient -6 laptop")


@case("sqlite")
def test_clients_decline_an_address_that_they_have_for_ever(database: str) -> None:
    """Linux removes any other address as soon as it finds somebody who has it, and dibbler then thinks that all is well."""
    with ClientsLab(database, lifetimes=FOR_EVER) as lab:
        lab.start_frontends(2)
        lab.start_relay()
        decline(lab, "dhclient -6", "dibbler")
