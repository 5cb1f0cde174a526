"""Frontends are killed and BIND is away while clients come, change their names and leave. Afterwards the zones and
the leases agree completely."""
import time

from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect, settled
from lab.dns.devices import Device, Devices, device
from lab.dns.servers import all_zones_of
from lab.dns.site import DnsLab, Entry, check_zones, entries_of, forward, pointer, wait_for_both
from lab.frontend import Frontend

ROUNDS = 10


def keeper_of(lab: DnsLab, family: int) -> Frontend:
    names = {frontend.name: frontend for frontend in lab.frontends}
    rows = until(lambda: lab.rows("frontend", "duty", f"name = 'dns{family}'"), PATIENCE, "a keeper")
    return names[rows[0][0]]


def wanted_by_leases(lab: DnsLab) -> set[Entry]:
    leases = [row for view in ("lease4", "lease6") for row in lab.rows("hostname, address", view, "state = 0")]
    return {entry(name.rstrip("."), address) for name, address in leases for entry in (forward, pointer)}


class Population:
    """In each round some clients come. A tenth of the earlier ones change their name, and another tenth leave."""

    def __init__(self, relay: Devices, clients: int) -> None:
        self.relay, self.size = relay, clients // ROUNDS
        self.rounds = 0
        self.present: list[Device] = []

    def play_round(self) -> None:
        first = self.rounds * self.size + 1
        self.rounds += 1
        earlier, newest = self.present[:-self.size], self.present[-self.size:]
        self.relay.release(*newest[:self.size // 10])
        renamed = [one.renamed(f"new{one.number}") for one in newest[self.size // 10:self.size // 5]]
        self.relay.renew(*renamed)
        coming = [device(6 if number % 3 == 0 else 4, number, f"pc{number}") for number in range(first, first + self.size)]
        self.relay.lease(*coming)
        self.present = [*earlier, *renamed, *newest[self.size // 5:], *coming]


def play(database: str, clients: int, outage_seconds: float, kills: tuple[int, ...]) -> None:
    """A keeper is killed after each round in `kills`: that of DHCPv4 after an odd round, else that of DHCPv6."""
    with DnsLab(database) as lab:
        server = lab.dns_server().start()
        settings = lab.settings(all_zones_of(server))
        for section in settings["Dhcp4"], settings["Dhcp6"]:
            section["relay-sends-to"] = "one"
        for _ in range(3):
            lab.serve(settings)
        population = Population(lab.devices(), clients)
        population.play_round()
        until(lambda: server.lookup(population.present[0].name, "A"), PATIENCE, "the first name")
        stopped = 0.0
        for number in range(2, ROUNDS + 1):
            population.play_round()
            if number == 4:
                server.process.kill()
                stopped = time.monotonic()
            if 4 < number <= 8:
                due = stopped + outage_seconds * (number - 4) / 4
                until(lambda: time.monotonic() > due, outage_seconds + 1, "the outage to go on")
            if number == 8:
                server.start()
            if number in kills:
                keeper = keeper_of(lab, 4 if number % 2 else 6)
                keeper.kill()
                wait_for_both(keeper.launch())

        ended = time.monotonic()
        # Polling the zones instead would slow the keeper down.
        until(lambda: lab.rows("count(*)", "dns_record", "pending_family <> 0") == [["0"]], 5 * PATIENCE, "the backlog to drain")
        settled(lambda: check_zones(server, wanted_by_leases(lab)))
        # A frontend that is killed may take a DHCPv4 release with it, so there can be more leases than clients.
        missing = entries_of(*population.present) - wanted_by_leases(lab)
        expect(not missing, f"clients have names that the leases lack: {sorted(missing)[:8]}")
        print(f"{len(population.present)} of {clients} clients stayed; {len(kills)} keepers were killed; "
              f"the zones agreed {time.monotonic() - ended:.1f} s after the last round")


@case("postgres", soak=("mariadb", "sqlite"))
def test_zones_and_leases_agree_after_a_kill_and_an_outage(database: str) -> None:
    play(database, clients=300, outage_seconds=2, kills=(3,))


@case("postgres", "mariadb", "sqlite", suite="soak", seconds=900)
def test_zones_and_leases_of_ten_thousand_clients_agree_after_kills_and_a_minute_without_bind(database: str) -> None:
    play(database, clients=10_000, outage_seconds=60, kills=(2, 3, 6, 7, 9, 10))
