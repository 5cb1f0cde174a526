"""A primary of MariaDB or MySQL with an asynchronous replica that can fall behind (docs/operate/mariadb-replica.md)."""
import os
import shutil
from typing import Any

from lab.claims import expect
from lab.databases.mariadb import MariaDb
from lab.lab import SERVER_NETWORK
from lab.network import Namespace
from lab.process import PATIENCE, LabError, run, until
from replicas.pages import DOCS, block
from replicas.replica_lab import PROXY_PORT, LaggingProxy, ReplicaLab

MYSQL = os.environ.get("LEASEHOLD_MYSQL", "")


class MariaDbServer(MariaDb):
    """Its binary log has the whole history of the database, so a replica can begin empty."""
    name = "leasehold"
    FOLLOW = ("CHANGE MASTER TO MASTER_HOST = '{}', MASTER_PORT = {}, MASTER_USER = 'replicator', "
              "MASTER_SSL_VERIFY_SERVER_CERT = 0, MASTER_CONNECT_RETRY = 1, MASTER_USE_GTID = slave_pos; START REPLICA")
    POSITION, WAIT = "SELECT @@gtid_binlog_pos", "SELECT MASTER_GTID_WAIT('{}', 1)"

    def options(self) -> list[str]:
        lines = block("operate/mariadb-replica.md", "settings").splitlines()
        return [f"--{line.replace(' = ', '=')}" for line in lines if " = " in line]

    def client_command(self) -> list[str]:
        return ["mariadb", "--no-defaults", f"--socket={self.socket}", "--user=root"]

    def client(self, statement: str, database: str = "", **keywords: Any) -> str:
        return str(run(*self.client_command(), "--batch", "--raw", "--skip-column-names", "-e", statement,
                       *([database] if database else []), **keywords))


class MysqlServer(MariaDbServer):
    FOLLOW = ("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '{}', SOURCE_PORT = {}, SOURCE_USER = 'replicator', "
              "SOURCE_AUTO_POSITION = 1; START REPLICA")
    POSITION, WAIT = "SELECT @@gtid_executed", "SELECT WAIT_FOR_EXECUTED_GTID_SET('{}', 1)"

    def server_command(self) -> list[str]:
        return [f"{MYSQL}/bin/mysqld", "--no-defaults", f"--datadir={self.data}", f"--tmpdir={self.directory}"]

    def client_command(self) -> list[str]:
        return [f"{MYSQL}/bin/mysql", *super().client_command()[1:]]

    def initialise(self) -> None:
        if not MYSQL:
            raise LabError("LEASEHOLD_MYSQL must name the folder of MySQL: run ./dev soak replicas")
        run(*self.server_command(), "--initialize-insecure", "--user=mysql", seconds=3 * PATIENCE)

    def launch(self, *options: str) -> "MysqlServer":
        self.process = self.host.start("mysqld", [
            *self.server_command(), f"--socket={self.socket}", f"--bind-address={self.address}", "--skip-name-resolve",
            "--mysqlx=OFF", "--gtid-mode=ON", "--enforce-gtid-consistency", *options], user="mysql")
        return self


class MysqlPair:
    def __init__(self, lab: ReplicaLab, kind: type[MariaDbServer]) -> None:
        self.lab, self.kind, self.servers_made = lab, kind, 0
        (first, self.other) = ((lab.host(f"db{number}", 4 + number), str(SERVER_NETWORK[4 + number])) for number in (1, 2))
        self.addresses = f"{first[1]},{self.other[1]}"
        self.primary = self.new_server(*first)
        durable = self.primary.client("SELECT @@sync_binlog, @@innodb_flush_log_at_trx_commit").split()
        expect(durable == ["1", "1"], "with the page's settings, a crash of the primary's host loses leases")
        self.primary.client("CREATE USER replicator; GRANT REPLICATION SLAVE ON *.* TO replicator")
        self.settings = self.primary.create("leasehold", "leasehold", "a secret of this run").configuration()
        self.heal()

    def new_server(self, host: Namespace, address: str, *options: str) -> Any:
        self.servers_made += 1
        return self.lab.own(self.kind(host, address)).start(f"--server-id={self.servers_made}", *options)

    def configuration(self) -> dict[str, Any]:
        return {**self.settings, "host": self.addresses}

    def standbys(self) -> list[MariaDbServer]:
        return [self.replica]

    def fall_behind(self) -> None:
        self.proxy.lag()

    def kill_primary(self, *other_hosts: Namespace) -> None:
        self.lab.switch_off(self.primary.host, *other_hosts)

    def promote(self) -> None:
        run(f"{DOCS}/examples/promote-replica.sh", *self.replica.client_command(), seconds=3 * PATIENCE)
        shutil.rmtree(self.primary.directory)
        self.other, self.primary = (self.primary.host, self.primary.address), self.replica

    def heal(self) -> None:
        """Builds a new replica on the other host, and waits until it has caught up."""
        self.lab.plug_in(self.other[0])
        self.proxy = LaggingProxy(self.primary.host, self.primary.address, 3306)
        self.replica = self.new_server(*self.other, "--read-only")
        self.replica.client(self.kind.FOLLOW.format(self.primary.address, PROXY_PORT))
        position = self.primary.client(self.kind.POSITION).strip()
        until(lambda: self.replica.client(self.kind.WAIT.format(position)).strip() == "0", 5 * PATIENCE,
              "the replica to catch up")
