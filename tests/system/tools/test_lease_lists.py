"""Clients of dnsmasq and of Windows DHCP keep their addresses, from the files as those servers write them."""
import calendar
import contextlib
import json
import os
import pathlib
import sqlite3
import subprocess
import tempfile
import time
from collections.abc import Iterator

from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.conversation4 import Conversation4
from lab.differential import ONE_THREAD
from lab.installs.released import admin
from lab.programs import LEASEHOLD_ADMIN

CONFIG = "Dhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/24}]}\nDhcp6: {subnet6: [{id: 6, subnet: '2001:db8::/64'}]}\n"
END = calendar.timegm((2090, 3, 4, 20, 5, 6))
LINUX, SWITCH = "5de26c1500020000ab110102030405060708", b"cisco-0200.0000.0003-Vl1".hex()
COLUMNS = ("IPAddress", "ScopeId", "ClientId", "HostName", "AddressState", "LeaseExpiryTime")
LEASES = "SELECT address, hwaddr, client_id, hostname, state, strftime('%s', expire) + 0 FROM lease4 ORDER BY address"


def octets(digits: str, separator: str = ":") -> str:
    return bytes.fromhex(digits).hex(separator)


def windows_rows(end: str) -> list[tuple[str, ...]]:
    return [(f"192.0.2.{number}", "192.0.2.0", octets(client, "-"), name, state, end) for number, client, name, state in (
        (11, "020000000001", "Büro.example", "Active"), (12, LINUX, "linux", "Active"), (13, SWITCH, "", "Active"),
        (14, "0e0200c0", "BAD_ADDRESS", "Declined"))]


WINDOWS_LEASES = [("192.0.2.11", "02:00:00:00:00:01", "01:02:00:00:00:00:01", "büro.example", 0, END),
                  ("192.0.2.12", None, octets("ff" + LINUX), "linux", 0, END),
                  ("192.0.2.13", None, octets("00" + SWITCH), "", 0, END), ("192.0.2.14", None, None, "", 1, END)]


def as_csv(rows: list[tuple[str, ...]], separator: str = ",") -> str:
    lines = [separator.join(f'"{value}"' for value in row) for row in (COLUMNS, *rows)]
    return "\r\n".join(["#TYPE Microsoft.Management.Infrastructure.CimInstance#DhcpServerv4Lease", *lines, ""])


def as_table(rows: list[tuple[str, ...]], width: int = 75) -> str:
    lines = [COLUMNS, tuple("-" * len(name) for name in COLUMNS), *rows]
    cut = [[value if len(value) < width else value[:width - 4] + "..." for value in line] for line in lines]
    return "\r\n" + "".join("".join(value.ljust(width) for value in line) + "\r\n" for line in cut) + "\r\n"


def as_list(rows: list[tuple[str, ...]]) -> str:
    return "".join("\r\n" + "".join(f"{name:<15} : {value}\r\n" for name, value in zip(COLUMNS, row)) for row in rows)


def as_json(rows: list[tuple[str, ...]]) -> str:
    return json.dumps([{**dict(zip(COLUMNS, row)), "IPAddress": {"Address": 1, "IPAddressToString": row[0]}} for row in rows])


def as_xml(rows: list[tuple[str, ...]], more: str = "") -> str:
    leases = "".join("<Lease>" + "".join(f"<{name}>{value}</{name}>" for name, value in zip(COLUMNS, row)) + "</Lease>\r\n"
                     for row in rows)
    return ('<?xml version="1.0" encoding="utf-8"?>\r\n<DHCPServer xmlns="http://schemas.microsoft.com/windows/DHCPServer">'
            f'<IPv4 xmlns=""><Scopes><Scope><Leases>{leases}</Leases>{more}</Scope></Scopes></IPv4></DHCPServer>')


class Target:
    """A new SQLite database, and imports into it."""

    def __init__(self, folder: str) -> None:
        self.folder = pathlib.Path(folder)
        self.file = self.folder / "leases.db"
        (self.folder / "config").write_text(CONFIG, "ascii")
        self.run("db-init")

    def run(self, command: str, *more: object) -> tuple[int, str]:
        done = subprocess.run([LEASEHOLD_ADMIN, *command.split(), "sqlite", "-n", self.file, *map(str, more)],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        return done.returncode, done.stdout

    def load(self, command: str, content: bytes, *more: str, written: int = END - 3600) -> tuple[int, str]:
        self.rows("DELETE FROM lease")
        (self.folder / "in").write_bytes(content)
        os.utime(self.folder / "in", (written, written))
        return self.run(command, "-i", self.folder / "in", "--config", self.folder / "config", *more)

    def rows(self, query: str = LEASES) -> list[tuple[object, ...]]:
        with contextlib.closing(sqlite3.connect(self.file)) as connection, connection:
            return connection.execute(query).fetchall()


@contextlib.contextmanager
def new_target() -> Iterator[Target]:
    with tempfile.TemporaryDirectory() as folder:
        yield Target(folder)


@case()
def test_every_form_of_powershell_gives_the_same_leases() -> None:
    forms = {
        "CSV of the USA": as_csv(windows_rows("3/4/2090 9:05:06 PM")).encode("utf-8-sig"),
        "CSV of Germany": as_csv(windows_rows("04.03.2090 21:05:06"), ";").encode("utf-16"),
        "CSV of Korea": as_csv(windows_rows("2090-03-04 오후 9:05:06")).encode(),
        "a table of Britain": as_table(windows_rows("04/03/2090 21:05:06")).encode("utf-16"),
        "a list": as_list(windows_rows("2090/03/04 21:05:06")).encode(),
        "JSON of PowerShell 5": as_json(windows_rows(f"/Date({END}000)/")).encode("utf-16"),
        "JSON of PowerShell 7": as_json(windows_rows("2090-03-04T15:05:06.123-05:00")).encode(),
        "XML": as_xml(windows_rows("2090-03-04 20:05:06Z")).encode("utf-8-sig"),
    }
    with new_target() as target:
        for name, content in forms.items():
            code, said = target.load("import windows-leases", content, "--from-utc-offset=+01:00")
            expect(code == 0 and target.rows() == WINDOWS_LEASES, f"{name}: {said}{target.rows()}")
        stale = ("192.0.2.11", "192.0.2.0", "02-00-00-00-00-09", "", "Expired", "3/4/2090 1:00:00 AM")
        joined = forms["CSV of the USA"] + as_csv([stale]).encode()
        code, said = target.load("import windows-leases", joined, "--from-utc-offset=+01:00")
        expect(code == 0 and target.rows() == WINDOWS_LEASES, f"an ended lease replaces a live one: {said}{target.rows()}")
        code, said = target.load("import windows-leases", forms["CSV of the USA"])
        expect(code == 0 and "--from-utc-offset" in said and target.rows()[0][5] == END + 13 * 3600,
               f"without a time zone a lease must end as late as it can: {said}{target.rows()}")


@case()
def test_dates_of_other_regions_are_read_or_named() -> None:
    with new_target() as target:
        def load(date: str) -> tuple[int, str, object]:
            code, said = target.load("import windows-leases", as_csv(windows_rows(date)[:1]).encode(), "--from-utc-offset=Z")
            return code, said, target.rows()[0][5]

        for date in ("4/3/2090 8:05:06 μμ", "04/03/2090 8:05:06 CH", "2090/03/04 午後 8:05:06", "90/03/04 20:05:06",
                     "04/03/2090 08:05:06 \u0645", "3/4/2090 8:05:06\u202fp.\u00a0m.", "4.3.2090 г. 20:05:06"):
            code, said, end = load(date)
            expect(code == 0 and end == END and "read as PM" not in said, f"{date}: {end}: {said}")
        for date, wanted in (("2090-03-04 ?? 8:05:06", END), ("Samstag, 4.3.2090 12:05:06", END - 8 * 3600)):
            code, said, end = load(date)
            expect(code == 0 and end == wanted and f"'{date}' have a word" in said, f"{date}: {end}: {said}")
        for date in ("04-Mar-90 8:05:06 PM", "04-maalis-90 20.05.06", "4/3/2633 20:05:06", "2066-03-04 20:05:06"):
            code, said, end = load(date)
            expect(code == 1 and f"'{date}'" in said and "Everything is here" not in said and end == END + 3601,
                   f"{date}: {end}: {said}")
        # A Hijri year of two digits.
        code, said = target.load("import windows-leases", as_csv(windows_rows("25/07/48 09:05:06 \u0645")[:1]).encode(),
                                 written=calendar.timegm((2027, 1, 2, 0, 0, 0)))
        expect(code == 1 and "decades after" in said, said)
        # Year first, in a year that could be a day.
        written = calendar.timegm((2031, 1, 2, 0, 0, 0))
        target.load("import windows-leases", as_csv(windows_rows("31/01/03 00:00:00Z")[:1]).encode(), written=written)
        expect([row[5] for row in target.rows()] == [written + 86400], f"{target.rows()}")


@case()
def test_windows_reservations_and_leases_of_ipv6_come_too() -> None:
    more = ("<Reservations><Reservation><Name>printer</Name><IPAddress>192.0.2.50</IPAddress><ClientId>02-00-00-00-00-50"
            "</ClientId></Reservation></Reservations><Lease><IPAddress>2001:db8::5</IPAddress><ClientDuid>00-03-00-01-02"
            "</ClientDuid><Iaid>7</Iaid><LeaseExpiryTime>2090-03-04 20:05:06Z</LeaseExpiryTime></Lease>")
    with new_target() as target:
        code, said = target.load("import windows-leases", as_xml([], more).encode())
        expect(code == 0, said)
        expect(target.rows("SELECT address, duid, iaid, subnet_id FROM lease6") ==
               [("2001:db8::5", "00:03:00:01:02", 7, 6)], said)
        expect(target.rows("SELECT identifier, address, hostname FROM reservation4") ==
               [("02:00:00:00:00:50", "192.0.2.50", "printer")], said)


@case()
def test_damaged_lists_are_named_and_can_be_imported_again() -> None:
    with new_target() as target:
        code, said = target.load("import windows-leases", as_table(windows_rows("2090-03-04 20:05:06Z"), 24).encode())
        expect(code == 1 and "in:5: ClientId is cut off" in said and [row[4] for row in target.rows()] == [0, 1], said)
        (target.folder / "in").write_text(as_csv(windows_rows("2090-03-04 20:05:06Z")), "utf-8")
        os.utime(target.folder / "in", (END - 3600, END - 3600))
        code, said = target.run("import windows-leases", "-i", target.folder / "in", "--config", target.folder / "config")
        expect(code == 0 and target.rows() == WINDOWS_LEASES, f"the corrected file does not bring the rest: {said}")
        for command, content, words in (
                ("import windows-leases", as_xml(windows_rows(""))[:-20], "the XML is damaged"),
                ("import windows-leases", "<DHCPServer>" + "<a>" * 100_000, "the limit of 64"),
                ("import windows-leases", '<!DOCTYPE a [<!ENTITY b "c">]><DHCPServer/>', "expected no <!DOCTYPE>"),
                ("import windows-leases", "[" * 100_000, "the JSON is damaged"),
                ("import windows-leases", "1 02:00:00:00:00:01 192.0.2.1 * *\n", "import dnsmasq-leases"),
                ("import dnsmasq-leases", as_csv(windows_rows("")), "import windows-leases"),
                ("import dnsmasq-leases", "0 02:00:00:00:00:01 203.0.113.1 * *\n", "in:1: no subnet"),
                ("import dnsmasq-leases", "", "holds no lease")):
            code, said = target.load(command, content.encode())
            expect(code == 1 and words in said and not target.rows(), f"{content[:80]}: {said}")
        os.truncate(target.folder / "in", (256 << 20) + 1)
        code, said = target.run("import dnsmasq-leases", "-i", target.folder / "in", "--config", target.folder / "config")
        expect(code == 1 and "the limit of 256 MiB" in said, said)
        csv = ("address,hwaddr,client_id,valid_lifetime,expire,subnet_id,fqdn_fwd,fqdn_rev,hostname\n"
               f"192.0.2.12,{octets(LINUX, '-')},,3600,{END},1,0,0,\n")
        code, said = target.load("lease-upload", csv.encode())
        expect(code == 0 and "in:2: hwaddr has 18 octets" in said, said)


@case()
def test_dnsmasqs_file_gives_leases_of_both_families() -> None:
    text = (f"{END} 02:00:00:00:00:01 192.0.2.11 Printer 01:02:00:00:00:00:01\n0 06-02:00:00:00:00:02 192.0.2.12 * *\n"
            f"600 20- 192.0.2.13 * ff:01:02\nduid 00:01:00:01:02:03\n{END} 4000000000 2001:db8::5 six 00:03:00:01:05\n"
            f"{END} T1 2001:db8::6 * 00:03:00:01:05\nvendorclass 192.0.2.11 4d:53\n")
    with new_target() as target:
        for end in ("\n", "\r\n"):
            code, said = target.load("import dnsmasq-leases", text.replace("\n", end).encode())
            expect(code == 0 and "--duid 00:01:00:01:02:03" in said and "1 temporary lease" in said, said)
            expect([row[:4] for row in target.rows()] == [
                ("192.0.2.11", "02:00:00:00:00:01", "01:02:00:00:00:00:01", "printer"),
                ("192.0.2.12", "02:00:00:00:00:02", None, ""), ("192.0.2.13", None, "ff:01:02", "")], f"{target.rows()}")
            expect([row[5] for row in target.rows()[::2]] == [END, END - 3600 + 601], f"{target.rows()}")
            expect(target.rows("SELECT address, iaid, hostname FROM lease6") == [("2001:db8::5", 4_000_000_000, "six")], said)


@case("sqlite", soak=("postgres", "mariadb"))
def test_clients_of_windows_renew_however_they_name_themselves(database: str) -> None:
    with Lab(database) as lab:
        settings = lab.configuration()
        settings["Dhcp4"].update(ONE_THREAD)
        frontend = lab.frontend(settings)
        rows = windows_rows(time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(time.time() + 3600)))
        file = pathlib.Path(lab.directory) / "leases.csv"
        file.write_text(as_csv([*rows, ("192.0.2.15", rows[0][1], "02-00-00-00-00-05", *rows[0][3:])]), "utf-8")
        admin(lab.database, "db-init" if database == "sqlite" else "db-upgrade")
        admin(lab.database, "import windows-leases", "-i", file, "--config", frontend.file)
        conversation = lab.own(Conversation4(*lab.load_host(), frontend.start(), []))
        for client, identifier in ((1, "cid=01020000000001"), (2, f"cid=ff{LINUX}"), (3, f"cid=00{SWITCH}"), (5, "")):
            conversation.say(f"REQUEST client={client} ciaddr=192.0.2.1{client} {identifier}")
            heard = conversation.hear()
            expect((heard.get("option 53"), heard.get("yiaddr")) == ("05", f"192.0.2.1{client}"), f"client {client}: {heard}")
