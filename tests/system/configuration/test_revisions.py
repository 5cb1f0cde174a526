"""Many revisions while clients are served, and writers that race."""
import concurrent.futures
import contextlib
import threading
import time
from collections.abc import Callable, Iterator

from configuration.cluster import (FAMILIES, FOLLOWS, ROOMY, Json, address_in, apply, ask, client_subnet, edit, listen_also_at,
                                   revision_of, send, start_cluster, subnet, subnet_ids, wait_for_revision)
from configuration.traffic import TEXT_OPTIONS, Answer, Traffic
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.lab6 import SERVERS, Lab6

# Revision N gives leases for LIFETIME + N seconds.
LIFETIME = 10_000
# The mark of the changes that must be refused.
WRONG = 9999


def marked(lab: Lab6, mark: int) -> list[Json]:
    """Edits that put the mark into a global setting, a class and a subnet of both families."""
    edits = []
    for family in FAMILIES:
        of_class, of_subnet = ([{"code": code, "data": str(mark)}] for code in TEXT_OPTIONS[family])
        edits += [edit(family, command, {"server-tags": ["all"], **arguments}) for command, arguments in (
            ("remote-global-parameter#-set", {"parameters": {"valid-lifetime": LIFETIME + mark, "cache-threshold": 0.0}}),
            ("remote-class#-set", {"client-classes": [{"name": "everybody", "test": "member('ALL')", "option-data": of_class}]}),
            ("remote-subnet#-set",
             {"subnets": [client_subnet(lab, family) | {"shared-network-name": None, "option-data": of_subnet}]}))]
    return edits


def marks_in(family: int, answer: Answer) -> set[str]:
    return {str(answer.lifetime - LIFETIME), *map(answer.text, TEXT_OPTIONS[family])}


def mistake(number: int) -> Json:
    """An edit that is well-formed, but leaves a configuration that does not load."""
    family = FAMILIES[number % 2]
    return [edit(family, "subnet#-add", {f"subnet{family}": [subnet(family, 2) | {"pools": subnet(family, 3)["pools"]}]}),
            edit(family, "class-add", {"client-classes": [{"name": "broken", "test": "member("}]}),
            edit(family, "subnet#-add", {f"subnet{family}": [subnet(family, 2) | {"option-data": [{"name": "nothing"}]}]})
            ][number % 3]


class Changes:
    """Three frontends under load. They reach the configuration by IPv6 and the leases by IPv4, so that each way to the
    database server can be cut by itself."""

    def __init__(self, lab: Lab6) -> None:
        follows = {"config-control": {"config-databases": [listen_also_at(lab, f"{SERVERS}55")]}}
        self.lab, self.frontends = lab, start_cluster(lab, follows, follows, follows)
        self.revision = apply(self.frontends[0], marked(lab, 1))
        wait_for_revision(self.frontends, self.revision)
        self.loads = [Traffic(lab, family) for family in FAMILIES]

    def make(self, count: int, writers: list[Frontend], seconds: float = 0) -> None:
        """Makes so many revisions, spread over at least so many seconds, and tries a wrong one before every fifth."""
        start = time.monotonic()
        for done in range(1, count + 1):
            writer = writers[done % len(writers)]
            if self.revision % 5 == 0:
                answer = ask(writer, "config-apply", {"commands": [*marked(self.lab, WRONG), mistake(self.revision // 5)]})
                expect(answer["result"] == 1 and answer["arguments"]["position"] == 6, f"a wrong change gets {answer}")
            self.revision += 1
            expect(apply(writer, marked(self.lab, self.revision)) == self.revision, f"no revision {self.revision}")
            self.loads[done % 2].hears("more answers", lambda _: time.monotonic() >= start + seconds * done / count)

    def all_serve_the_newest(self) -> None:
        for load in self.loads:
            load.hears_all_frontends(lambda one: one.lifetime == LIFETIME + self.revision)

    @contextlib.contextmanager
    def cut_off(self, *addresses: str) -> Iterator[None]:
        """Meanwhile the database server's packets to these addresses vanish."""
        self.lab.database.host.ip(*(f"route add blackhole {one}" for one in addresses))
        yield
        self.lab.database.host.ip(*(f"route delete blackhole {one}" for one in addresses))

    def without_configuration(self, count: int, seconds: float) -> None:
        """The last frontend keeps its leases, so it serves its clients with its old revision."""
        *others, victim = self.frontends
        self.all_serve_the_newest()
        kept = self.revision
        with self.cut_off(self.loads[1].clients.address_of(victim)):
            self.make(count, others, seconds)
            for load in self.loads:
                source = load.clients.address_of(victim)
                load.hears("the old revision", lambda one: one.source == source and one.lifetime == LIFETIME + kept)
            expect(revision_of(victim) == kept, "the frontend was not cut off")

    def without_database(self, count: int, seconds: float) -> tuple[float, float]:
        """The others take over the last frontend's clients. Returns the period in which they did not know of the cut."""
        *others, victim = self.frontends
        self.all_serve_the_newest()
        start = time.monotonic()
        with self.cut_off(victim.address, self.loads[1].clients.address_of(victim)):
            self.make(count // 10, others)
            for other in others:
                until(lambda: any(one["name"] == victim.name and not one["serving"]
                                  for one in send(other, "cluster-status")["members"]), PATIENCE, "the cut to be known")
            known = time.monotonic()
            self.make(count - count // 10, others, seconds - (known - start))
        print(f"the cluster knew of the cut after {known - start:.1f} s")
        return start - 1, known  # a message may be under way at the cut

    def finish(self, unaware: tuple[float, float] = (0, 0)) -> None:
        self.all_serve_the_newest()
        for load in self.loads:
            load.finish(lambda question: unaware[0] <= question.time <= unaware[1])
            marks = [marks_in(load.family, one) for one in load.answers if one.address]
            mixed = [one for one in marks if len(one) != 1]
            expect(not mixed, f"{len(mixed)} DHCPv{load.family} answers mix revisions: {mixed[:5]}")
            seen = set().union(*marks)
            expect(str(WRONG) not in seen, "a refused change reached a client")
            expect(len(seen) > self.revision / 3, f"clients saw only {len(seen)} of {self.revision} revisions")
        for frontend in self.frontends:
            expect("REVISION_REFUSED" not in frontend.output(), f"{frontend.name} refused a revision")
            expect(frontend.stop() == 0, f"{frontend.name} did not end well")


@case("postgres", soak=("mariadb",))
def test_30_revisions_lose_no_packet_and_never_mix(database: str) -> None:
    with Lab6(database, **ROOMY) as lab:
        changes = Changes(lab)
        changes.make(10, changes.frontends)
        changes.without_configuration(10, seconds=2)
        changes.make(9, changes.frontends)
        changes.finish()


@case("postgres", "mariadb", suite="soak", seconds=900)
def test_500_revisions_while_one_frontend_is_cut_off_for_a_minute(database: str) -> None:
    with Lab6(database, **ROOMY) as lab:
        changes = Changes(lab)
        changes.make(100, changes.frontends)
        changes.without_configuration(50, seconds=10)
        changes.make(50, changes.frontends)
        unaware = changes.without_database(250, seconds=60)
        changes.all_serve_the_newest()
        changes.make(49, changes.frontends)
        changes.finish(unaware)


def race(frontends: list[Frontend], command: Callable[[int], Json]) -> list[Json]:
    """Sends each frontend at the same moment the command for its position, and returns the answers."""
    barrier = threading.Barrier(len(frontends))

    def one(place: int) -> Json:
        request = command(place)
        barrier.wait(PATIENCE)
        return ask(frontends[place], request["command"], request["arguments"])

    with concurrent.futures.ThreadPoolExecutor(len(frontends)) as threads:
        return list(threads.map(one, range(len(frontends))))


@case("sqlite", soak=("postgres", "mariadb"))
def test_writers_that_race_lose_no_change(database: str) -> None:
    with Lab6(database) as lab:
        frontends = start_cluster(lab, FOLLOWS, FOLLOWS, FOLLOWS)
        for family in FAMILIES:
            name = f"subnet{family}"
            newest = send(frontends[0], f"{name}-add", {name: [subnet(family, 1) | {"pools": []}]})["revision"]
            # All of them edit one object: each adds a pool of one address.
            for first in range(10, 25, 3):
                answers = race(frontends, lambda place: edit(family, "subnet#-delta-add", {name: [
                    subnet(family, 1) | {"pools": [{"pool": " - ".join([address_in(family, 1, first + place)] * 2)}]}]}))
                revisions = sorted(one.get("arguments", {}).get("revision", 0) for one in answers)
                expect(revisions == [newest + 1, newest + 2, newest + 3], f"after revision {newest}: {answers}")
                newest += 3
            # With a base, exactly one of them wins, and the others are told.
            answers = race(frontends, lambda place: edit(family, "subnet#-add",
                                                         {name: [subnet(family, 2 + place)], "base-revision": newest}))
            results = [one["result"] for one in answers]
            expect(sorted(results) == [0, 4, 4], f"writers with one base get {answers}")
            wait_for_revision(frontends, newest + 1)
            for frontend in frontends:
                pools = send(frontend, f"{name}-get", {"id": 1})[name][0]["pools"]
                expect(len(pools) == 15, f"{frontend.name} has {len(pools)} of 15 pools")
                expect(subnet_ids(frontend, family) == {1, 2 + results.index(0)}, f"{frontend.name} has a loser's subnet")
