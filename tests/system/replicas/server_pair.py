"""A primary and an asynchronous standby that change places by hand. The former primary keeps its data, so it can boot
again and take writes, as it does on a host where nobody has disabled it."""
import os
import re
import shutil
import signal
from collections.abc import Callable
from typing import Any

from lab.databases.database import Postgres
from lab.lab import SERVER_NETWORK, Lab
from lab.network import Namespace
from lab.process import PATIENCE, Process, run, until
from lab.programs import LEASEHOLD_ADMIN
from replicas.mysql_pair import MariaDbServer
from replicas.pages import DOCS

PASSWORD = "a secret of this run"


def wait_for_locks(start: Callable[[], Process], confirmation: str) -> Process:
    """Starts the session again if it loses a deadlock to a frontend while it takes its locks."""
    def attempt() -> Process | None:
        session = start()
        if re.match(confirmation, session.wait_for(f"{confirmation}|[Dd]eadlock")[0]):
            return session
        session.stop()
        return None

    return until(attempt, PATIENCE, "a session to get its locks")


class PostgresCopy(Postgres):
    """A standby of `primary`."""
    def __init__(self, host: Namespace, address: str, primary: Postgres) -> None:
        self.primary = primary
        super().__init__(host, address, [SERVER_NETWORK])

    def initialise(self, client_networks: Any) -> None:
        os.mkdir(self.directory, 0o755)
        shutil.chown(self.directory, "postgres", "postgres")
        self.as_postgres("pg_basebackup", "-h", self.primary.directory, "-U", "postgres", "-D", self.data, "-c", "fast",
                         "--no-sync", "--write-recovery-conf")
        with open(os.path.join(self.data, "postgresql.conf"), "a", encoding="utf-8") as file:
            file.write(f"listen_addresses = '{self.address}'\nunix_socket_directories = '{self.directory}'\n")

    def create(self, name: str, user: str, password: str) -> None:
        self.name, self.user, self.password = name, user, password


class ServerPair:
    """`primary` serves. `other` is its standby, or after fail_over() the old primary."""
    backend = ""
    primary: Any
    other: Any

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.places = [(lab.host(f"db{number}", 4 + number), str(SERVER_NETWORK[4 + number])) for number in (1, 2)]
        self.hosts = ",".join(address for _, address in self.places)

    @property
    def view(self) -> str:
        return str(self.primary.view)

    def rows(self, statement: str) -> Any:
        return self.primary.rows(statement)

    def configuration(self) -> dict[str, Any]:
        return {**self.primary.configuration(), "host": self.hosts}

    def admin(self, command: str, *more: str, check: bool = True, program: str = LEASEHOLD_ADMIN) -> str:
        return str(self.lab.relay_host.run(program, *command.split(), self.backend, "-h", self.hosts, "-u", "leasehold",
                                           "-p", PASSWORD, "-n", "leasehold", "--ssl-mode", "disable", *more, check=check))

    def fail_over(self) -> None:
        self.primary.crash()
        self.promote()

    def promote(self) -> None:
        self.make_writable()
        self.primary, self.other = self.other, self.primary

    def free_place(self) -> tuple[Namespace, str]:
        """Deletes the data of the stopped `other`."""
        shutil.rmtree(self.other.directory)
        return self.other.host, self.other.address

    def make_writable(self) -> None:
        raise NotImplementedError

    def fall_behind(self) -> None:
        """From now on the standby receives nothing."""
        raise NotImplementedError

    def wait_for_standby(self) -> None:
        """Until it has caught up with the primary."""
        raise NotImplementedError

    def boot_old_primary(self) -> None:
        raise NotImplementedError

    def boot_primary(self) -> None:
        raise NotImplementedError

    def rebuild_standby(self) -> None:
        raise NotImplementedError

    def empty(self) -> None:
        """Drops all of Leasehold's tables."""
        raise NotImplementedError

    def dump(self, file: str) -> None:
        raise NotImplementedError

    def load(self, file: str) -> None:
        """Replaces the tables with those of a dump()."""
        raise NotImplementedError

    def lock_rows(self, condition: str) -> Process:
        """Starts a session that keeps these leases locked until end_session()."""
        raise NotImplementedError

    def lock_table(self, table: str) -> Process:
        """The same for writes to a whole table."""
        raise NotImplementedError

    def end_session(self, session: Process) -> None:
        raise NotImplementedError


class PostgresPair(ServerPair):
    backend = "pgsql"

    def __init__(self, lab: Lab) -> None:
        super().__init__(lab)
        self.primary = lab.own(Postgres(*self.places[0], [SERVER_NETWORK]))
        self.follow(*self.places[1])

    def follow(self, host: Namespace, address: str) -> None:
        self.other = self.lab.own(PostgresCopy(host, address, self.primary))
        self.wait_for_standby()

    def wait_for_standby(self) -> None:
        until(lambda: self.primary.rows("SELECT state FROM pg_stat_replication") == [["streaming"]], PATIENCE, "the standby")

    def make_writable(self) -> None:
        self.other.as_postgres("pg_ctl", "promote", "-D", self.other.data, "-t", PATIENCE)

    def fall_behind(self) -> None:
        self.primary.signal([int(self.primary.sql("SELECT pid FROM pg_stat_replication"))], signal.SIGSTOP)

    def boot_old_primary(self) -> None:
        self.other.start()

    def boot_primary(self) -> None:
        self.primary.start()

    def tool(self, program: str, *more: str) -> None:
        run(f"{self.primary.binaries}/{program}", "-h", self.primary.directory, "-U", "leasehold", "-d", "leasehold", *more)

    def empty(self) -> None:
        self.primary.sql("DROP SCHEMA leasehold CASCADE")

    def dump(self, file: str) -> None:
        self.tool("pg_dump", "-n", "leasehold", "-f", file)

    def load(self, file: str) -> None:
        self.empty()
        self.tool("psql", "-X", "-v", "ON_ERROR_STOP=1", "--single-transaction", "-f", file)

    def lock_rows(self, condition: str) -> Process:
        return self.hold(f"SELECT 'locked' FROM leasehold.lease WHERE {condition} FOR UPDATE")

    def lock_table(self, table: str) -> Process:
        return self.hold(f"LOCK leasehold.{table} IN SHARE MODE; SELECT 'locked'")

    def hold(self, locking: str) -> Process:
        return wait_for_locks(lambda: self.primary.start_sql("BEGIN", locking, "SELECT pg_sleep(3600)"), "^ ?locked")

    def end_session(self, session: Process) -> None:
        self.primary.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query = 'SELECT pg_sleep(3600)'")
        session.wait()

    def rebuild_standby(self) -> None:
        self.follow(*self.free_place())


class MariaDbPair(ServerPair):
    backend = "mysql"

    def __init__(self, lab: Lab) -> None:
        super().__init__(lab)
        self.servers_made = 0
        self.primary = self.new_server(*self.places[0])
        self.primary.client("CREATE USER replicator; GRANT REPLICATION SLAVE ON *.* TO replicator")
        self.primary.create("leasehold", "leasehold", PASSWORD)
        self.follow(*self.places[1])

    def new_server(self, host: Namespace, address: str, *options: str) -> Any:
        self.servers_made += 1
        server = self.lab.own(MariaDbServer(host, address))
        server.user, server.password, server.id_option = "leasehold", PASSWORD, f"--server-id={self.servers_made}"
        return server.start(server.id_option, *options)

    def follow(self, host: Namespace, address: str) -> None:
        self.other = self.new_server(host, address, "--read-only")
        self.other.client(MariaDbServer.FOLLOW.format(self.primary.address, 3306))
        self.wait_for_standby()

    def wait_for_standby(self) -> None:
        position = self.primary.client(MariaDbServer.POSITION).strip()
        until(lambda: self.other.client(MariaDbServer.WAIT.format(position)).strip() == "0", 5 * PATIENCE, "the replica")

    def make_writable(self) -> None:
        run(f"{DOCS}/examples/promote-replica.sh", *self.other.client_command(), seconds=3 * PATIENCE)

    def fall_behind(self) -> None:
        self.other.client("STOP REPLICA IO_THREAD")

    def boot_old_primary(self) -> None:
        self.other.start(self.other.id_option)

    def boot_primary(self) -> None:
        self.primary.start(self.primary.id_option)

    def empty(self) -> None:
        self.primary.client("DROP DATABASE leasehold; CREATE DATABASE leasehold")

    def dump(self, file: str) -> None:
        run("mariadb-dump", *self.primary.client_command()[1:], "--single-transaction", "--skip-add-locks", "--hex-blob",
            f"--result-file={file}", "leasehold")

    def load(self, file: str) -> None:
        self.empty()
        with open(file, "rb") as dump:
            run(*self.primary.client_command(), "leasehold", stdin=dump)

    def lock_rows(self, condition: str) -> Process:
        # With this isolation only the matching rows stay locked.
        return self.hold("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN; "
                         f"SELECT 'locked', CONNECTION_ID() FROM lease WHERE {condition} FOR UPDATE")

    def lock_table(self, table: str) -> Process:
        return self.hold(f"LOCK TABLES {table} READ; SELECT 'locked', CONNECTION_ID()")

    def hold(self, locking: str) -> Process:
        client = [*self.primary.client_command(), "--unbuffered", "--skip-column-names",
                  "-e", f"{locking}; DO SLEEP(3600)", "leasehold"]
        return wait_for_locks(lambda: self.primary.host.start("locker", client), r"^locked\s\d+\n")

    def end_session(self, session: Process) -> None:
        self.primary.client(f"KILL {session.output().split()[1]}")
        session.wait()

    def rebuild_standby(self) -> None:
        self.follow(*self.free_place())


PAIRS = {"postgres": PostgresPair, "mariadb": MariaDbPair}
