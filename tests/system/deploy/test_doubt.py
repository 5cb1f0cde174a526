"""Frontends notice a restore by themselves, and then protect the leases that it has lost."""
import contextlib
import os
import signal
from typing import Any, Sequence

from deploy.relays import DISCOVER, Relay, Relay4, Unanswered
from deploy.test_backups import CONTENTS, Recipe, Site, lease
from lab.cases import Skip, case
from lab.claims import expect
from lab.control import ask_unix
from lab.lab6 import CLIENTS, SERVERS
from lab.process import PATIENCE, LabError, run, until
from lab.programs import LEASEHOLD
from lab.wire import dhcp


class DoubtSite(Site):
    """Two frontends, with pools of 64 addresses and prefixes."""
    pool_bits = 6

    def open(self, program: str = LEASEHOLD) -> Sequence[Relay]:
        for _ in range(2):
            frontend = self.frontend(self.configuration())
            settings = self.configuration()
            settings["Dhcp4"]["control-socket"] = {"socket-type": "unix", "socket-name": self.socket_of(frontend)}
            frontend.configure(settings)
            frontend.program = program
            for network in (f"{CLIENTS}/64", "2001:db8:100::/40"):
                frontend.host.run("ip", "-6", "route", "add", network, "via", f"{SERVERS}2")
        self.start()
        return self.relays()

    def socket_of(self, frontend: Any) -> str:
        return os.path.join(self.directory, f"{frontend.name}.sock")

    def start(self) -> None:
        for frontend in self.frontends:
            frontend.start()

    def kill(self) -> None:
        for frontend in self.frontends:
            frontend.kill()

    def statuses(self) -> list[dict[str, Any]]:
        return [ask_unix(self.socket_of(one), "cluster-status")["arguments"] for one in self.frontends]

    def has_doubt(self) -> None:
        def reports(status: dict[str, Any]) -> bool:
            knows_end = status.get("restore", {}).get("doubt-ends")
            return bool(knows_end and status["health"] == "Impaired" and "was restored" in status["health-reason"])

        until(lambda: all(map(reports, self.statuses())), PATIENCE, "all frontends to report the restore")

    def has_no_doubt(self, relays: Sequence[Relay], client: int) -> None:
        lease(relays, range(client, client + 1))
        expect(not any("restore" in one for one in self.statuses()), f"the frontends doubt: {self.statuses()}")

    def lose_database(self, recipe: Recipe) -> None:
        self.kill()
        recipe.restore()
        self.start()
        self.has_doubt()

    def answer_pings(self, relays: Sequence[Relay]) -> None:
        """The clients that have a lease now do so from now on. Each is a router that uses its prefix's first /64."""
        self.relay_host.settings({"ipv6/conf/all/forwarding": 1})
        for relay in relays:
            host = self.router if isinstance(relay, Relay4) else self.relay_host
            host.ip(*(f"address replace {leases[0]} dev lo" for leases in relay.held.values()))
            host.ip(*(f"address replace {prefix.split('/')[0]}1/64 dev clients0 nodad"
                      for leases in relay.held.values() for prefix in leases[1:]))


def try_lease(relay: Relay, client: int) -> list[str]:
    """What the client gets, even if another has it."""
    if not isinstance(relay, Relay4):
        offered = relay.ask(client, "SOLICIT", [])  # type: ignore[attr-defined]
        return list(relay.ask(client, "REQUEST", offered)) if offered else []  # type: ignore[attr-defined]
    with contextlib.suppress(Unanswered):
        relay.ask(client, [(dhcp.TYPE, DISCOVER)], seconds=3)
        return relay.acquire(client)
    return []


def conflicts_of_new_clients(relays: Sequence[Relay], first: int) -> list[str]:
    """Clients come until one gets nothing. Returns their leases that older clients have too."""
    conflicts = []
    for relay in relays:
        held = {one for leases in relay.held.values() for one in leases}
        for client in range(first, first + 20):
            if not (leases := try_lease(relay, client)):
                break
            conflicts += [one for one in leases if one in held]
    return conflicts


def others_renew(relays: Sequence[Relay], conflicts: Sequence[str]) -> None:
    for relay in relays:
        for client, leases in relay.held.items():
            kept = [one for one in leases if one not in conflicts]
            expect(set(kept) <= set(relay.renew(client)), f"client {client} has lost {kept}")


@case("sqlite", "postgres", "mariadb", soak=("mysql", "galera"), seconds=900)
def test_a_dump_loaded_after_a_crash_gives_no_address_twice_and_serves_a_tenth(database: str) -> None:
    with DoubtSite(database) as site:
        relays, recipe = site.open(), site.recipe()
        lease(relays, range(10))
        site.has_no_doubt(relays, 10)
        recipe.back_up()
        lease(relays, range(11, 51))
        site.lose_database(recipe)
        lease(relays, range(100, 107))
        expect(not any(try_lease(relay, 107) for relay in relays), "a client gets more than the reserve")
        expect(any("after the restore" in one.output() for one in site.frontends), "no refusal names the restore")
        for relay in relays:
            relay.renew_all()
        expect("has ended" in site.admin("doubt end"), "the operator cannot end the doubt")
        until(lambda: all(one["health"] == "OK" for one in site.statuses()), PATIENCE, "health to be OK")
        lease(relays, range(107, 113))


def play_hard_restore(database: str, story: str, answers_pings: bool) -> list[str]:
    with DoubtSite(database) as site:
        site.pool_bits = 3 if story == "a pool of eight" else 5
        relays, recipe, size = site.open(), site.recipe(), 2**site.pool_bits
        lease(relays, range(2))
        recipe.back_up()
        lease(relays, range(2, size if story == "a pool that filled" else size * 4 // 5))
        if story == "a second restore":
            site.lose_database(recipe)
            lease(relays, range(100, 102))
        if answers_pings:
            site.answer_pings(relays)
        site.lose_database(recipe)
        conflicts = conflicts_of_new_clients(relays, 200)
        others_renew(relays, conflicts)
        print(f"{story}, {'with' if answers_pings else 'without'} answers to pings: {len(conflicts)} conflicts {conflicts}")
        return conflicts


@case("sqlite", soak=("postgres", "mariadb"), seconds=900)
def test_clients_that_answer_pings_lose_nothing_even_in_the_reserve(database: str) -> None:
    for story in ("a pool of eight", "a pool that filled", "a second restore"):
        conflicts = play_hard_restore(database, story, answers_pings=True)
        expect(not conflicts, f"{story}: these were given twice: {conflicts}")


@case("sqlite", "postgres", "mariadb", suite="soak", seconds=900)
def test_silent_clients_lose_at_most_the_reserve(database: str) -> None:
    for story, most in (("a pool of eight", 0), ("a pool that filled", 3 * 4), ("a second restore", 3 * 2)):
        conflicts = play_hard_restore(database, story, answers_pings=False)
        expect(len(conflicts) <= most, f"{story}: {conflicts}")


@case("sqlite", "postgres", soak=("mariadb", "galera"), seconds=900)
def test_frontends_that_keep_running_write_their_leases_into_the_restored_database(database: str) -> None:
    with DoubtSite(database) as site:
        relays, backup = site.open(), os.path.join(site.directory, "backup")
        lease(relays, range(3))
        site.admin("backup", backup)
        lease(relays, range(3, 8))
        contents = site.contents()
        wanted = contents.read(CONTENTS[:2])
        contents.sql(f"DELETE FROM {contents.schema}lease")
        site.admin("restore", backup, "--yes")
        site.has_doubt()
        until(lambda: contents.read(CONTENTS[:2]) == wanted, PATIENCE, "the lost leases")
        lease(relays, range(8, 10))


@case("sqlite")
def test_a_copy_that_overwrites_the_file_with_all_its_attributes_is_noticed(database: str) -> None:
    with DoubtSite(database) as site:
        relays, copy = site.open(), os.path.join(site.directory, "copy")
        for frontend in site.frontends:
            frontend.stop()
        run("cp", "-a", site.database.file, copy)
        site.start()
        lease(relays, range(3))
        for frontend in site.frontends:
            frontend.stop()
        run("cp", "-a", copy, site.database.file)
        site.start()
        site.has_doubt()


@case("sqlite")
def test_a_missing_file_is_a_loss_even_if_the_frontends_were_killed(database: str) -> None:
    with DoubtSite(database) as site:
        lease(site.open(), range(3))
        until(lambda: os.path.exists(f"{site.database.file}-beats"), PATIENCE, "a beat")
        site.kill()
        run("rm", "-f", *(site.database.file + suffix for suffix in ("", "-wal", "-shm")))
        site.start()
        site.has_doubt()


def new_postgres(site: DoubtSite, template: str = "template1") -> None:
    site.database.sql("DROP DATABASE leasehold WITH (FORCE)", database="postgres")
    site.database.sql(f"CREATE DATABASE leasehold OWNER leasehold TEMPLATE {template}", database="postgres")


@case("postgres")
def test_frontends_write_their_leases_into_a_database_that_was_initialised_anew(database: str) -> None:
    with DoubtSite(database) as site:
        relays, contents = site.open(), site.contents()
        lease(relays, range(3))
        wanted = contents.read(CONTENTS[:2])
        contents.sql("DELETE FROM leasehold.schema_version")  # as in the middle of a load
        site.frontends[0].process.wait_for("schema_version is empty")
        new_postgres(site)
        site.admin("db-init")
        site.has_doubt()
        until(lambda: len(contents.sql("SELECT address FROM leasehold.lease").split()) == 9, PATIENCE, "the lost leases")
        expect(contents.read(CONTENTS[:2]) == wanted, "the leases have changed")


@case("postgres")
def test_an_early_dump_a_dump_after_db_init_and_a_copy_in_the_server_are_noticed(database: str) -> None:
    def end_doubt() -> None:
        site.has_doubt()
        site.admin("doubt end")
        site.kill()

    with DoubtSite(database) as site:
        server, recipe = site.database, site.recipe()
        site.revise(4000)
        recipe.back_up()
        recipe.restore()
        site.open()
        end_doubt()

        server.sql("CREATE DATABASE copy TEMPLATE leasehold", database="postgres")
        new_postgres(site, "copy")
        site.start()
        end_doubt()

        recipe.back_up()
        new_postgres(site)
        site.admin("db-init")
        run(f"{server.binaries}/psql", "-X", "-q", "-h", server.directory, "-U", "postgres", server.name, "-f", recipe.file)
        site.start()
        site.has_doubt()


REBUILDS = {"sqlite": ["VACUUM"],
            "postgres": ["VACUUM FULL", "CLUSTER leasehold.failover_state USING failover_state_pkey",
                         "ALTER TABLE leasehold.failover_state ALTER version TYPE bigint USING version + 0"],
            "mariadb": ["OPTIMIZE TABLE leasehold.failover_state, leasehold.failover_member, leasehold.lease",
                        "ALTER TABLE leasehold.failover_state FORCE, ALGORITHM = COPY"]}


def upgrade_postgres(server: Any) -> None:
    server.stop()
    old = f"{server.data}.old"
    os.rename(server.data, old)
    server.as_postgres("initdb", "--auth=trust", "--no-sync", "--no-locale", "--encoding=UTF8", "-D", server.data)
    server.as_postgres("pg_upgrade", "--no-sync", "-b", server.binaries, "-B", server.binaries, "-d", old, "-D", server.data)
    run("cp", "-p", *(f"{old}/{name}" for name in ("postgresql.conf", "pg_hba.conf", "server.key", "server.crt")), server.data)
    server.start()


@case("sqlite", "postgres", soak=("mariadb",), seconds=900)
def test_rebuilt_tables_a_crash_and_pg_upgrade_start_no_doubt(database: str) -> None:
    with DoubtSite(database) as site:
        relays = site.open()
        for client, statement in enumerate(REBUILDS[database]):
            site.kill()
            site.contents().sql(statement)
            site.start()
            site.has_no_doubt(relays, client)
        if database != "sqlite":
            site.database.crash()
            site.database.start()
            site.has_no_doubt(relays, 10)
        if database == "postgres":
            site.kill()
            upgrade_postgres(site.database)
            site.start()
            site.has_no_doubt(relays, 11)


@case("galera", suite="soak", seconds=900)
def test_no_node_of_galera_starts_a_doubt(database: str) -> None:
    with DoubtSite(database) as site:
        all_nodes = {**site.database.configuration(), "host": ",".join(node.address for node in site.database.nodes)}
        site.database.configuration = lambda: dict(all_nodes)
        relays = site.open()
        for client, node in enumerate(site.database.nodes):
            node.crash()
            site.has_no_doubt(relays, client)
            node.rejoin()
            site.database.is_whole()


@case("postgres", soak=("sqlite", "mariadb"), seconds=900)
def test_a_move_starts_no_doubt_if_its_source_is_sealed_or_the_operator_confirms_it(database: str) -> None:
    with DoubtSite(database) as site:
        relays, recipe, backup = site.open(), site.recipe(), os.path.join(site.directory, "backup")
        lease(relays, range(3))
        try:
            said = site.admin("backup", backup, "--seal")
        except LabError as error:
            said = str(error)
        expect("stop all frontends" in said, said)
        for frontend in site.frontends:
            frontend.stop()
        site.admin("backup", backup, "--seal")
        said = site.router.run(LEASEHOLD, "-c", site.frontends[0].file, "--check-start", check=False)
        expect("was sealed" in said, f"--check-start does not name the seal: {said}")
        site.frontends[0].launch().process.wait_for("was sealed for a move")
        site.frontends[0].process.stop(signal.SIGTERM)
        expect("lacks no lease" in site.admin("restore", backup, "--yes"), "the restore takes the move for a loss")
        site.start()
        site.has_no_doubt(relays, 3)

        site.kill()
        recipe.back_up()
        recipe.restore()
        site.admin("doubt end")
        site.start()
        site.has_no_doubt(relays, 4)


@case("sqlite", "postgres", "mariadb", suite="released", seconds=900)
def test_a_dump_of_the_last_release_is_noticed_after_its_upgrade(database: str) -> None:
    programs = os.path.join(os.environ["LEASEHOLD_RELEASE"], "bin")
    if "schema 20" not in run(f"{programs}/leasehold", "-V"):
        raise Skip("only for release 0.4")
    for answers_pings in (True, False):
        with DoubtSite(database) as site:
            if database == "postgres":
                site.database.sql("DROP SCHEMA leasehold CASCADE")
            elif database == "mariadb":
                site.database.sql("DROP DATABASE leasehold; CREATE DATABASE leasehold", "")
            site.admin("db-init", programs=programs)
            relays, recipe = site.open(f"{programs}/leasehold"), site.recipe()
            lease(relays, range(10))
            recipe.back_up()
            lease(relays, range(10, 51))
            if answers_pings:
                site.answer_pings(relays)
            site.kill()
            recipe.restore()
            site.admin("db-upgrade", "--no-backup")
            for frontend in site.frontends:
                frontend.program = LEASEHOLD
            site.start()
            site.has_doubt()
            conflicts = conflicts_of_new_clients(relays, 200)
            others_renew(relays, conflicts)
            print(f"{'with' if answers_pings else 'without'} answers to pings: {len(conflicts)} conflicts {conflicts}")
            expect(not answers_pings or not conflicts, f"these were given twice: {conflicts}")
