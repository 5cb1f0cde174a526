"""What only MariaDB does."""
from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.databases.mariadb import MariaDb
from lab.databases.standby_warning import RELIEF, WARNING, checked_standbys
from lab.lab import SERVER_NETWORK
from lab.outage import killed_under_load, kills_wanted


@case("mariadb", seconds=240 + 60 * kills_wanted())
def test_no_ack_is_lost_when_the_server_is_killed_under_load(database):
    print(killed_under_load(database, kills_wanted()))


@case("mariadb")
def test_check_and_the_log_warn_of_a_replica_without_semi_sync(database: str) -> None:
    with Lab(database) as lab:
        primary = lab.database
        primary.stop()
        primary.start("--log-bin=binlog", "--binlog-format=ROW", "--server-id=1")
        primary.client("CREATE USER replicator; GRANT REPLICATION SLAVE ON *.* TO replicator")
        frontend, = lab.start_frontends(1)
        replica = lab.own(MariaDb(lab.host("replica", 6), str(SERVER_NETWORK[6])))
        replica.start("--server-id=2", "--rpl-semi-sync-slave-enabled")
        expect(checked_standbys(frontend, primary) == "" and WARNING not in frontend.output(), "there is no replica yet")
        # It need not apply what it receives. Without a password, MariaDB 11 cannot verify the primary's own certificate.
        replica.client(f"CHANGE MASTER TO MASTER_HOST = '{primary.address}', MASTER_USER = 'replicator', "
                       "MASTER_SSL_VERIFY_SERVER_CERT = 0; START SLAVE IO_THREAD")
        frontend.process.wait_for(f"{WARNING}.*1 standby.*semi-synchronous")
        line = checked_standbys(frontend, primary)
        expect(line.startswith("warning"), f"check says: {line}")
        primary.client("SET GLOBAL rpl_semi_sync_master_enabled = ON")
        replica.client("STOP SLAVE IO_THREAD; START SLAVE IO_THREAD")
        frontend.process.wait_for(RELIEF)
        line = checked_standbys(frontend, primary)
        expect(line.startswith("ok"), f"check says: {line}")
