"""Kea's servers and databases in a lab. kea_install.py chooses the version."""
import json
import os
import shutil

from lab import kea_install
from lab.databases.mariadb import MariaDb
from lab.process import LabError
from lab.programs import LEASEHOLD_ADMIN

PASSWORD = "a secret of Kea"
IN_MEMORY = {"type": "memfile", "persist": False}
# The file is Kea.lease_file.
IN_A_FILE = {"type": "memfile", "persist": True, "lfc-interval": 0}
# Every column of lease4 that Kea 2.2 has and Leasehold keeps, as text: binary in hexadecimal, the end
# in seconds since 1970.
COLUMNS = {
    "postgres": "address, encode(hwaddr, 'hex'), coalesce(encode(client_id, 'hex'), ''), valid_lifetime, "
                "extract(epoch FROM expire)::bigint, subnet_id, fqdn_fwd::int, fqdn_rev::int, hostname, state, "
                "coalesce(user_context, '')",
    "mariadb": "address, lower(hex(hwaddr)), coalesce(lower(hex(client_id)), ''), valid_lifetime, "
               "UNIX_TIMESTAMP(expire), subnet_id, fqdn_fwd, fqdn_rev, hostname, state, coalesce(user_context, '')",
}
OURS = {
    "postgres": "get_byte(address, 0) * 16777216::bigint + get_byte(address, 1) * 65536 + get_byte(address, 2) * 256 "
                "+ get_byte(address, 3), encode(hwaddr, 'hex'), encode(client_id, 'hex'), valid_lifetime, "
                "expires_at / 1000000, subnet_id, fqdn_forward, fqdn_reverse, hostname, state, user_context "
                "FROM leasehold.lease ORDER BY address",
    "mariadb": "CONV(HEX(address), 16, 10), lower(hex(hwaddr)), lower(hex(client_id)), valid_lifetime, "
               "expires_at DIV 1000000, subnet_id, fqdn_forward, fqdn_reverse, hostname, state, user_context "
               "FROM lease ORDER BY address",
}


class KeaDatabase:
    """A database of Kea's, made by kea-admin, on the server that Leasehold's database is on too."""
    name = user = "kea"

    def __init__(self, server):
        self.server = server
        self.kind = "mariadb" if isinstance(server, MariaDb) else "postgres"
        mariadb = self.kind == "mariadb"
        word = "IDENTIFIED BY" if mariadb else "PASSWORD"
        for statement in (f"CREATE USER kea {word} '{PASSWORD}'",
                          "CREATE DATABASE kea" if mariadb else "CREATE DATABASE kea OWNER kea",
                          "GRANT ALL ON kea.* TO kea" if mariadb else ""):
            if statement:
                server.sql(statement, database="" if mariadb else "postgres")
        # Kea's leases need not be durable here, and it writes them ten times as fast.
        server.sql("SET GLOBAL innodb_flush_log_at_trx_commit = 0" if mariadb else
                   "ALTER ROLE kea SET synchronous_commit = off", database="" if mariadb else "postgres")
        server.host.run(kea_install.program("kea-admin"), "db-init", self.backend, "-h", server.address, "-u", "kea",
                        "-p", PASSWORD, "-n", "kea", seconds=240)

    def is_filled(self):
        """From here on the server is as durable as Leasehold wants it."""
        if self.kind == "mariadb":
            self.server.sql("SET GLOBAL innodb_flush_log_at_trx_commit = 1", database="")

    @property
    def backend(self):
        return "mysql" if self.kind == "mariadb" else "pgsql"

    def configuration(self):
        return {
            "type": "mysql" if self.kind == "mariadb" else "postgresql", "name": "kea", "user": "kea",
            "password": PASSWORD, "host": self.server.address
        }

    def rows(self):
        """lease4, column by column, ascending by address."""
        text = self.server.sql(f"SELECT {COLUMNS[self.kind]} FROM lease4 ORDER BY address", database="kea")
        return [line.split("\t") for line in text.splitlines()]

    def rows_here(self):
        """The same columns of Leasehold's table."""
        text = self.server.sql(f"SELECT {OURS[self.kind]}")
        return [line.split("\t") for line in text.splitlines()]

    def import_arguments(self):
        """What `leasehold-admin import kea-db` is told of this database; the password: see environment."""
        return ["--from-type", self.backend, "--from-host", self.server.address, "--from-user", "kea",
                "--from-name", "kea", "--from-ssl-mode", "disable"]


def admin(lab, *arguments):
    """Runs leasehold-admin with the lab's database, beside that of Kea's; what it said."""
    database = lab.database.configuration()
    if database["type"] == "postgresql":
        where = ["pgsql", "-h", database["host"], "-u", database["user"], "-n", database["name"]]
    else:
        where = ["sqlite", "-n", database["name"]]
    command, rest = (arguments[:2], arguments[2:]) if arguments[0] == "import" else (arguments[:1], arguments[1:])
    process = lab.relay_host.start("admin", [LEASEHOLD_ADMIN, *command, *where, *rest], environment={
        "LEASEHOLD_DB_PASSWORD": database.get("password", ""), "LEASEHOLD_FROM_PASSWORD": PASSWORD})
    ended = process.wait()
    if ended != 0:
        raise LabError(f"leasehold-admin {' '.join(arguments)} ended with {ended}:\n{process.output()}")
    return process.output()


class Kea:
    """One kea-dhcp4 or kea-dhcp6, whichever the configuration is for, in a host of its own. May be started again."""
    def __init__(self, host, address, lab_configuration, lease_database):
        (self.section, settings), = lab_configuration.items()  # Dhcp4 or Dhcp6
        self.name = f"kea-{self.section.lower()}"
        self.program = kea_install.program(self.name)
        self.host, self.address = host, address
        self.directory = kea_install.make_directory(os.path.join(host.directory, f"{host.name}.{self.name}"))
        self.lease_file = os.path.join(self.directory, "leases.csv")
        if lease_database == IN_A_FILE:
            lease_database = {**lease_database, "name": self.lease_file}
        # Kea logs its start at INFO. A line for each lease would be too much.
        loggers = [{"name": name, "severity": severity, "output_options": [{"output": "stdout"}]}
                   for name, severity in ((self.name, "WARN"), (f"{self.name}.{self.section.lower()}", "INFO"))]
        settings = {**settings, "lease-database": lease_database, "loggers": loggers}
        self.file = f"{self.directory}/{self.name}.conf"
        with open(self.file, "w", encoding="utf-8") as file:
            json.dump({self.section: kea_install.adapted(self.section, settings, self.directory)}, file, indent=2)
        self.process = None

    def start(self):
        self.process = self.host.start(self.name, [self.program, "-c", self.file],
                                       environment=kea_install.environment(self.directory))
        self.process.wait_for(f"{self.section.upper()}_STARTED")
        return self

    def stop(self):
        self.process.stop()

    def clean_up(self):
        if self.process:
            self.process.clean_up()
        shutil.rmtree(self.directory, ignore_errors=True)
