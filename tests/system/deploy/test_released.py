"""Stored data is a promise: what each release stored, this one opens, and nothing in it is lost."""
import hashlib
import itertools
import pathlib

from lab import Lab
from lab.cases import case
from lab.claims import expect, fails
from lab.conversation4 import Conversation4
from lab.conversation6 import Conversation6
from lab.installs.released import LIFETIMES, admin, configuration6, read, restore
from lab.programs import ROOT
from lab.speaker import speaker

RELEASED = pathlib.Path(ROOT) / "tests" / "released"
ACK = "05"


def folders():
    """One for each schema that was released."""
    found = sorted(RELEASED.glob("schema-*"), key=lambda folder: int(folder.name.split("-")[1]))
    expect(found, f"no schema-* in {RELEASED}")
    return found


def unchanged(database, said, but=()):
    """Every view has the columns that it had, and their rows say what they said; `but`: addresses of leases
    that were renewed since, and go on in the history."""
    for view, table in said.items():
        at = table["columns"].index("address") if "address" in table["columns"] else None
        kept = [row for row in table["rows"] if view == "lease_history" or at is None or row[at] not in but]
        now = read(database, view, table["columns"])
        lost = [row for row in kept if row not in now]
        expect(not lost, f"{len(lost)} of {len(kept)} rows of {view} are missing or changed: {lost[:2]}, now {now[:9]}")


def renew(conversation, leases):
    """Each client asks the frontend of this release to extend the lease that it holds."""
    for address, hwaddr, client_id in leases:
        identifier = f"cid={client_id.replace(':', '')}" if client_id else ""
        conversation.say(f"REQUEST client={int(hwaddr[-2:], 16)} ciaddr={address} {identifier}")
        heard = conversation.hear()
        expect((heard.get("option 53"), heard.get("yiaddr")) == (ACK, address),
               f"the client {hwaddr} renews {address} and hears {heard}")


def renew6(conversation, lab, table):
    """Each DHCPv6 client renews at each DUID that the release stored. Returns the addresses and prefixes."""
    query = ("SELECT encode(duid, 'hex') FROM leasehold.server_duid" if lab.database_kind == "postgres" else
             "SELECT hex(duid) FROM server_duid")
    rows = [dict(zip(table["columns"], row)) for row in table["rows"]]
    # The others were uploaded from a file, and are in no pool.
    leases = [row for row in rows if row["state"] == "0" and not row["duid"].endswith((":01", ":02"))]
    for (server, ), lease in itertools.product(lab.database.rows(query), leases):
        ia, text = f"na.{lease['iaid']}", lease["address"]
        if lease["lease_type"] == "2":
            ia, text = f"pd.{lease['iaid']}", f"{text}/{lease['prefix_len']}"
        conversation.say(f"RENEW client=0 cid={lease['duid'].replace(':', '')} server={server} {ia}={text}")
        heard = conversation.hear()
        expect(heard.get(f"{ia} lease 1") == f"as named, {LIFETIMES[0]} of {LIFETIMES[0]} s", f"{lease} hears {heard}")
    return [lease["address"] for lease in leases]


@case()
def test_what_releases_stored_is_never_edited():
    for folder in folders():
        listed = dict(reversed(line.split()) for line in (folder / "checksums").read_text("ascii").splitlines())
        found = {file.name: hashlib.sha256(file.read_bytes()).hexdigest()
                 for file in folder.iterdir() if file.name != "checksums"}
        expect(found == listed, f"{folder.name} is not as its file checksums says: {found}")


@case("sqlite", "postgres", "mariadb")
def test_what_each_release_stored_opens_unchanged_and_its_clients_renew(database):
    with Lab(database, lifetimes=LIFETIMES) as lab:
        frontend = lab.frontend(configuration6(lab))
        conversation6 = lab.own(Conversation6(speaker(lab, frontend.host), ()))
        conversation = lab.own(Conversation4(*lab.load_host(), frontend, []))
        for folder in folders():
            said = restore(lab.database, folder, database)
            admin(lab.database, "db-upgrade")
            unchanged(lab.database, said)
            columns = said["lease4"]["columns"]
            leases = [[row[columns.index(name)] for name in ("address", "hwaddr", "client_id")]
                      for row in said["lease4"]["rows"] if row[columns.index("state")] == "0"]
            expect(len(leases) > 4, f"{folder.name} has only {len(leases)} leases in use")
            frontend.start()
            renew(conversation, leases)
            renewed6 = renew6(conversation6, lab, said["lease6"])
            expect(len(renewed6) > 4 or folder.name == "schema-5", f"{folder.name} has few leases of DHCPv6")
            expect(frontend.stop() == 0, "did not end well")
            unchanged(lab.database, said, but=[*(address for address, *_ in leases), *renewed6])
            print(f"{folder.name}: {sum(len(table['rows']) for table in said.values())} rows, {len(leases + renewed6)} renewals")


@case("postgres")
def test_a_lost_row_and_a_renamed_column_are_noticed(database):
    with Lab(database) as lab:
        said = restore(lab.database, folders()[-1], database)
        unchanged(lab.database, said)
        for change, undo in (
                ("ALTER VIEW leasehold.lease4 RENAME COLUMN hwaddr TO mac",
                 "ALTER VIEW leasehold.lease4 RENAME COLUMN mac TO hwaddr"),
                ("UPDATE leasehold.lease SET hostname = 'alicia' WHERE hostname = 'alice'",
                 "UPDATE leasehold.lease SET hostname = 'alice' WHERE hostname = 'alicia'"),
                ("DELETE FROM leasehold.reservation WHERE hostname = 'printer'", "SELECT 1")):
            lab.database.sql(change)
            fails(unchanged, lab.database, said)
            lab.database.sql(undo)
