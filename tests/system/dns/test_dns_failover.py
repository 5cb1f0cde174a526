"""A standby of PostgreSQL takes over without the keeper's last notes, and the keeper has died too."""
import signal

from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.databases.postgres_pair import Standby, hosts
from lab.dns.devices import device
from lab.dns.servers import all_zones_of
from lab.dns.site import DnsLab, entries_of, log_lines, wait_for_both, wait_for_zones
from lab.lab import SERVER_NETWORK


@case("postgres")
def test_a_keeper_that_starts_after_a_failover_restores_names_and_removes_orphans(database: str) -> None:
    with DnsLab(database) as lab:
        primary = lab.database
        standby = lab.own(Standby(lab.host("db2", 6), str(SERVER_NETWORK[6]), primary, [SERVER_NETWORK]))
        both = {**primary.configuration(), "host": hosts(primary, standby)}
        primary.configuration = lambda: both
        server = lab.dns_server().start()
        frontend = lab.serve(lab.settings(all_zones_of(server)))
        relay = lab.devices()
        kept, lost = ([device(family, 10 * family + number, f"pc{family}{number}") for family in (4, 6)] for number in (1, 2))
        relay.lease(*kept)
        lab.wait_for_present(2)

        primary.sql("ALTER SYSTEM SET synchronous_standby_names = ''")
        primary.sql("SELECT pg_reload_conf()")
        until(lambda: not standby.is_synchronous(), PATIENCE, "the standby to be asynchronous")
        primary.signal([int(primary.sql("SELECT pid FROM pg_stat_replication"))], signal.SIGSTOP)
        relay.release(*kept)
        relay.lease(*lost)
        wait_for_zones(server, entries_of(*lost))
        frontend.kill()
        primary.crash()
        standby.promote()

        wait_for_both(frontend.launch())
        wait_for_zones(server, entries_of(*kept))
        until(lambda: len(log_lines(frontend, "FAILOVER")) == 2, PATIENCE, "the checks of both families")
        lines = log_lines(frontend, "FAILOVER")
        expect(all("2 missing, 0 wrong, 2 orphaned" in line for line in lines), f"the log says {lines}")
