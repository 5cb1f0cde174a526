"""Rows that people write into the reservation tables take effect, are refused, or are named."""
import contextlib
import ipaddress
import itertools
import pathlib
import sqlite3
import subprocess
from collections.abc import Iterator

from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.conversation4 import Conversation4
from lab.differential import ONE_THREAD
from lab.installs.released import admin, restore, views
from lab.process import run
from lab.programs import LEASEHOLD_ADMIN, ROOT

SCHEMA_10 = pathlib.Path(ROOT) / "tests" / "released" / "schema-10"
INSERT6 = "INSERT INTO reservation_ipv6 (subnet_id, identifier_type, identifier, address) VALUES ({}, 'duid', '0a', '{}')"


def spellings() -> Iterator[str]:
    """Every way to write "::", for every pattern of zero groups. Addresses that embed IPv4 are left out."""
    for groups in itertools.product("0a", repeat=8):
        if groups[:6] == ("0", ) * 6:
            continue
        yield ":".join(groups)
        for first, end in itertools.combinations(range(9), 2):
            if set(groups[first:end]) == {"0"}:
                yield f"{':'.join(groups[:first])}::{':'.join(groups[end:])}"


def short(address: str) -> str:
    return str(ipaddress.IPv6Address(address))


def insert_all(file: str) -> list[str]:
    """Tries every spelling, each in a subnet of its own. Returns those that the table took."""
    with contextlib.closing(sqlite3.connect(file)) as connection, connection:
        taken = []
        for subnet, address in enumerate(spellings(), start=100):
            with contextlib.suppress(sqlite3.IntegrityError):
                connection.execute(INSERT6.format(subnet, address))
                taken.append(address)
    return taken


@case("sqlite", "mariadb")
def test_an_address_has_one_spelling(database: str) -> None:
    with Lab(database) as lab:
        if database == "sqlite":
            admin(lab.database, "db-init")
            taken = insert_all(lab.database.file)
            with contextlib.closing(sqlite3.connect(lab.database.file)) as connection, \
                    contextlib.suppress(sqlite3.IntegrityError):
                connection.execute("UPDATE reservation_ipv6 SET address = 'a:0::a' WHERE address = 'a::a'")
                expect(False, "UPDATE takes another spelling")
        else:
            script = "".join(f"{INSERT6.format(subnet, address)};\n" for subnet, address in enumerate(spellings()))
            run("mariadb", "--no-defaults", f"--socket={lab.database.socket}", "-uroot", "--force", "leasehold",
                input=f"BEGIN;\n{script}COMMIT;", check=False)
            taken = [address for address, in lab.database.rows("SELECT address FROM reservation_ipv6")]
        wrong = set(taken) ^ {short(address) for address in spellings()}
        expect(not wrong, f"{len(wrong)} spellings are wrongly taken or refused: {sorted(wrong)[:9]}")


@case("sqlite")
def test_an_upgrade_rewrites_other_spellings_and_keeps_every_row(database: str) -> None:
    with Lab(database) as lab:
        restore(lab.database, SCHEMA_10, database)
        taken = insert_all(lab.database.file)
        expect(sum(address != short(address) for address in taken) > 100, "the release took few other spellings")
        with contextlib.closing(sqlite3.connect(lab.database.file)) as connection, connection:
            connection.execute(INSERT6.format(99, "2001:db8::5"))
            connection.execute(INSERT6.format(99, "2001:db8:0::5").replace("'0a'", "'0b'"))
        admin(lab.database, "db-upgrade")
        rows = lab.database.rows("SELECT address FROM reservation6 WHERE subnet_id >= 99 ORDER BY subnet_id")
        expect([row[0] for row in rows] == ["2001:db8::5"] * 2 + [short(address) for address in taken], f"{rows[:9]}")


@case("mariadb")
def test_views_work_in_every_collation(database: str) -> None:
    with Lab(database) as lab:
        restore(lab.database, SCHEMA_10, database)
        admin(lab.database, "db-upgrade")
        queries = "".join(f"SELECT * FROM {view} WHERE {column} = '0';"
                          for view, columns in views(lab.database).items() for column in columns)
        for names in ("utf8mb4 COLLATE utf8mb4_unicode_ci", "utf8mb3 COLLATE utf8mb3_unicode_ci", "latin1"):
            lab.database.sql(f"SET NAMES {names}; {queries}")
        expect(lab.database.rows("SELECT 1 FROM lease4 WHERE client_id LIKE 'FF:%'"), "hexadecimal no longer ignores case")


@case("sqlite")
def test_rows_as_people_paste_them_take_effect_or_are_named(database: str) -> None:
    with Lab(database) as lab:
        admin(lab.database, "db-init")
        classes = ['["voip", "gold"]', "gold\r", "voip\r\ngold\r\n", "{voip,gold}"]
        with contextlib.closing(sqlite3.connect(lab.database.file)) as connection, connection:
            insert = ("INSERT INTO reservation (subnet_id, identifier_type, identifier, client_classes, address) "
                      "VALUES (?, 'hw-address', ?, ?, ?)")
            connection.executemany(insert, [(1, f"02:00:00:00:00:0{number}", text, None)
                                            for number, text in enumerate(classes, 1)])
            connection.execute(insert, (1, "02:00:00:00:00:08", None, "203.0.113.8"))
            connection.execute(insert, (7, "02:00:00:00:00:09", None, None))
            connection.execute(INSERT6.format(1, "2001:db8:200::"))
        settings = lab.configuration()
        settings["Dhcp4"].update({**ONE_THREAD, "hosts-databases": [lab.database.configuration()],
                                  "client-classes": [{"name": "gold", "option-data": [{"name": "domain-name", "data": "g"}]}]})
        settings["Dhcp6"] = {"subnet6": [{"id": 1, "subnet": "2001:db8:1::/64", "pools": [{"pool": "2001:db8:1::/112"}]}]}
        frontend = lab.frontend(settings).start()
        conversation = lab.own(Conversation4(*lab.load_host(), frontend, []))
        for number, text in enumerate(classes, 1):
            conversation.say(f"DISCOVER client={number} o.55=0f")
            expect(conversation.hear().get("option 15") == "67", f"client_classes {text!r} has no effect")
        conversation.say("DISCOVER client=8")
        frontend.process.wait_for("LEASEHOLD_HOSTS_DB_ROW .*203.0.113.8 is outside of the subnet 192.0.2.0/24")
        check = [LEASEHOLD_ADMIN, "check", "sqlite", "-n", lab.database.file]
        named = ["203.0.113.8 is outside", "set prefix_len if it is a prefix"]
        for more, expected in (([], named), (["--config", frontend.file], [*named, "in subnet 7: the configuration has no"])):
            result = subprocess.run([*check, *more], capture_output=True, text=True, check=False)
            expect(result.returncode == 1 and f"\n{len(expected)} of " in result.stdout and
                   all(words in result.stdout for words in expected), result.stdout)
