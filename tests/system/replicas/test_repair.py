"""An asynchronous replica takes over without the last leases, and the frontends write them again. The clients' record
of what they heard is the judge."""
import ipaddress
import os
import signal
import time
from typing import Any

from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.databases.database import Postgres
from lab.databases.postgres_pair import Standby, hosts
from lab.lab import SERVER_NETWORK
from replicas.clients import Clients
from replicas.mysql_pair import MariaDbServer, MysqlPair, MysqlServer
from replicas.patroni import Patroni
from replicas.replica_lab import LAG_SECONDS, ReplicaLab, last_failover

LEASES_PER_SECOND = 500
KILLS = int(os.environ.get("LAB_KILLS", 10))
KILLS_MAX = {"patroni": KILLS, "mariadb": 3, "mysql": 1}
DATABASES = {"patroni": lambda lab: Patroni(lab, lagging=True), "mariadb": lambda lab: MysqlPair(lab, MariaDbServer),
             "mysql": lambda lab: MysqlPair(lab, MysqlServer)}


def outcome(frontend: Any, earlier: dict[str, Any]) -> dict[str, Any]:
    """Waits until cluster-status reports the end of a failover after `earlier`."""
    def ended() -> Any:
        failover = last_failover(frontend)
        return failover.get("time") != earlier.get("time") and failover["state"] != "repairing" and failover

    return dict(until(ended, PATIENCE, f"{frontend.name} to report the end of the repair", pause=0.1))


def expect_repaired(lab: ReplicaLab, earlier: dict[str, Any]) -> dict[str, Any]:
    for frontend in lab.frontends:
        failover = outcome(frontend, earlier)
        expect(failover["state"] == "repaired" and failover["restored"] > 0 and not failover["conflicts"]
               and not failover.get("may-be-missing"), f"{frontend.name} reports {failover}")
        frontend.process.wait_for("LEASEHOLD_FAILOVER_REPAIRED")
    return failover


def fail_over(lab: ReplicaLab, clients: Clients, *other_hosts: Any) -> str:
    """Lets the replicas fall behind under load, kills the primary, and returns when clients are served again."""
    database, start = lab.database, time.time()
    clients.asking = True
    database.fall_behind()
    clients.are_served(start + LAG_SECONDS + 2)
    killed = time.time()
    database.kill_primary(*other_hosts)
    lacking = min((clients.missing_in(standby)[0] for standby in database.standbys()), key=len)
    times = [heard.time for heard in lacking.values()] or [0]
    lag = max(times) - min(times)
    # On a busy machine, answers come late and in bursts.
    expect(lag > LAG_SECONDS / 2, f"the best replica is only {lag:.1f} s behind")
    database.promote()
    clients.are_served(time.time(), leases=LEASES_PER_SECOND)
    clients.asking = False
    return (f"{clients.count(killed - LAG_SECONDS, killed) / LAG_SECONDS:.0f} leases/s; the replica lacked {len(lacking)} leases "
            f"({lag:.1f} s); {clients.longest_gap(start):.1f} s without service")


def one_postgres(lab: ReplicaLab) -> Any:
    return lab.own(Postgres(lab.host("db1", 5), str(SERVER_NETWORK[5]), [SERVER_NETWORK]))


def lose_commits(lab: ReplicaLab, wishing: bool = True) -> tuple[Clients, Standby]:
    """Two frontends serve until the primary crashes. Its standby lacks some leases and releases."""
    primary = lab.database
    standby = lab.own(Standby(lab.host("db2", 6), str(SERVER_NETWORK[6]), primary, [SERVER_NETWORK]))
    primary.sql("ALTER SYSTEM SET synchronous_standby_names = ''")
    primary.sql("SELECT pg_reload_conf()")
    settings = {**primary.configuration(), "host": hosts(primary, standby)}
    primary.configuration = lambda: settings
    clients = lab.serve(frontends=2, leases_per_second=100)
    clients.wishing = wishing
    until(lambda: len(standby.leases()) >= 30, PATIENCE, "the standby to get the first leases")
    primary.signal([int(primary.sql("SELECT pid FROM pg_stat_replication"))], signal.SIGSTOP)
    stopped = time.time()
    until(lambda: clients.missing_in(standby)[1], PATIENCE, "a client to release a lease that the standby has")
    clients.are_served(stopped)
    primary.crash()
    return clients, standby


@case("postgres")
def test_two_frontends_restore_what_a_promoted_standby_lacks(_: str) -> None:
    with ReplicaLab(one_postgres) as lab:
        clients, standby = lose_commits(lab)
        lacking = clients.missing_in(standby)[0]
        expect(lacking, "the standby has every lease")
        standby.promote()
        clients.are_served(time.time())
        clients.lost_nothing(standby)
        print(f"the standby lacked {len(lacking)} leases: {expect_repaired(lab, {})}")


@case("postgres")
def test_a_frontend_names_the_lock_that_holds_up_its_repair_and_steps_aside(_: str) -> None:
    with ReplicaLab(one_postgres) as lab:
        # If the other frontend gave the released lease again, the lock would hold up both, and neither would step aside.
        clients, standby = lose_commits(lab, wishing=False)
        clients.asking = False
        lease = clients.missing_in(standby)[1][0]
        held_up = lab.frontends[clients.servers.index(clients.server_of(clients.released[lease]))]
        held_up.process.send(signal.SIGSTOP)
        standby.promote()
        row = f"leasehold.lease WHERE address = '\\x{ipaddress.ip_address(lease).packed.hex()}'"
        standby.start_sql("BEGIN", f"SELECT 'locked' FROM {row} FOR UPDATE", "SELECT pg_sleep(3600)").wait_for("^ ?locked")
        held_up.process.send(signal.SIGCONT)

        held_up.process.wait_for(f"LEASEHOLD_DB_HELD_UP .*{lease}")
        held_up.process.wait_for("LEASEHOLD_MUTE this frontend still repeats its writes")
        expect(not clients.missing_in(standby)[0], "the lock has held up other leases")
        standby.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query = 'SELECT pg_sleep(3600)'")
        held_up.process.wait_for("LEASEHOLD_ANSWERS_AGAIN")
        for frontend in lab.frontends:
            expect("LEASEHOLD_CLUSTER_SPLIT" not in frontend.output(), f"{frontend.name} reports a split")


@case(*DATABASES, suite="replicas", seconds=600 + 300 * KILLS)
def test_no_lease_is_lost_when_a_replica_that_lags_takes_over(database: str) -> None:
    with ReplicaLab(DATABASES[database]) as lab:
        clients = lab.serve(frontends=3, leases_per_second=LEASES_PER_SECOND)
        failover: dict[str, Any] = {}
        for kill in range(min(KILLS, KILLS_MAX[database])):
            if kill:
                lab.database.heal()
            print(f"kill {kill + 1}: {fail_over(lab, clients)}", flush=True)
            clients.lost_nothing(lab.database.primary)
            failover = expect_repaired(lab, failover)
            print(f"    {failover}", flush=True)
        print(f"{clients.count()} leases and {len(clients.released)} releases acknowledged; none lost, none given twice")


@case("patroni", "mariadb", suite="replicas", seconds=900)
def test_the_cluster_reports_a_possible_loss_when_a_frontend_dies_with_the_primary(database: str) -> None:
    with ReplicaLab(DATABASES[database]) as lab:
        clients = lab.serve(frontends=3, leases_per_second=LEASES_PER_SECOND)
        dead, *survivors = lab.frontends
        print(fail_over(lab, clients, dead.host), flush=True)
        lost = clients.missing_in(lab.database.primary)[0]
        print(f"{len(lost)} leases are lost, {len(clients.given_twice)} were given twice", flush=True)
        expect(lost, f"{dead.name} took no lease with it")
        others = [lease for lease, heard in lost.items() if clients.server_of(heard.client) != clients.servers[0]]
        expect(not others, f"{len(others)} leases of the surviving frontends are lost, such as {others[:3]}")
        for frontend in survivors:
            failover = outcome(frontend, {})
            expect(failover["state"] == "incomplete" and any(dead.name in reason for reason in failover["may-be-missing"]),
                   f"{frontend.name} reports {failover}")
        until(lambda: any("LEASEHOLD_FAILOVER_INCOMPLETE" in frontend.output() for frontend in survivors), PATIENCE,
              "a frontend to log the possible loss")
        print(failover)
