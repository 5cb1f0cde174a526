"""Reports that were written for Kea's tables give the same rows on the views of `leasehold-admin kea-views`.

data/kea-reports-*.json hold the rows that Kea 3.0's own databases gave. `./dev soak kea3` checks them against that Kea;
with LEASEHOLD_RECORD=1 it writes them."""
import json
import os
import pathlib
import re
from typing import Any

from lab import Lab, kea_install
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.installs.released import admin
from lab.kea import Kea, KeaDatabase
from lab.process import LabError
from tools.kea_reports import COLUMNS, COMMANDS, REPORTS, SUBNETS, WORDS

DATA = pathlib.Path(__file__).parent.parent / "data"
Rows = dict[str, list[str]]


def settings(family: int, database: dict[str, Any]) -> dict[str, Any]:
    return {"interfaces-config": {"interfaces": []}, f"subnet{family}": SUBNETS[family], "hosts-database": database}


def fill(socket: str, family: int, **words: Any) -> None:
    for command, arguments in COMMANDS[family]:
        answer = ask_unix(socket, command, arguments=arguments, **words)
        expect(answer["result"] == 0, f"{command} {arguments}: {answer}")


def reports(lab: Lab, database: str, schema: str = "public") -> Rows:
    """The rows of every report, in a session whose time zone and collation are not the server's."""
    kind, mark = lab.database_kind, "-- next --"
    queries = {**REPORTS, "columns": COLUMNS[kind]}
    script = (f"SET search_path = {schema}; SET timezone = 'UTC-2';\n" if kind == "postgres" else
              "SET NAMES utf8mb4 COLLATE utf8mb4_unicode_ci; SET time_zone = '+02:00';\n")
    for query in queries.values():
        script += re.sub(r"<(\w+) ?([\w.]*)>", lambda found: WORDS[kind][found[1]].format(found[2]), query)
        script += f"; SELECT '{mark}';\n"
    if kind == "postgres":
        said = lab.database.as_postgres("psql", "-XqAt", "-P", "null=NULL", "-v", "ON_ERROR_STOP=1", "-h", lab.database.directory,
                                        "-d", database, *(f"--command={line}" for line in script.splitlines()))
    else:
        said = lab.database.sql(script, database=database).replace("\t", "|")
    said = re.sub(r"(\d\d:\d\d):\d\d", r"\1", said)  # lease4-add may round a lease's end up by a second
    return {name: part.strip("\n").splitlines() for name, part in zip(queries, said.split(mark))}


def expect_recorded(kind: str, found: Rows) -> None:
    recorded = json.loads((DATA / f"kea-reports-{kind}.json").read_text("utf-8"))
    expect(recorded.keys() == found.keys() and all(recorded.values()), "the recording lacks rows of a report")
    different = [f"{name}: Kea {[row for row in rows if row not in found[name]] or rows}\n"
                 f"{name}: here {[row for row in found[name] if row not in rows] or found[name]}"
                 for name, rows in recorded.items() if rows != found[name]]
    expect(not different, "\n".join(different))


def refusal(action: Any, *arguments: Any, **keywords: Any) -> str:
    try:
        action(*arguments, **keywords)
    except LabError as error:
        return str(error)
    raise LabError(f"was not refused: {arguments}")


@case("postgres", "mariadb")
def test_reports_give_the_rows_that_they_give_on_kea(database: str) -> None:
    with Lab(database) as lab:
        ours, socket = lab.database.configuration(), f"{lab.directory}/control"
        shared = {"lease-database": ours, "control-socket": {"socket-type": "unix", "socket-name": socket}}
        lab.frontend({"Dhcp4": {**settings(4, ours), **shared}, "Dhcp6": settings(6, ours)}).start()
        fill(socket, 4, service=["dhcp4"])
        fill(socket, 6, service=["dhcp6"])
        if database == "mariadb":
            expect("all rights on the database `leasehold_kea`" in refusal(admin, lab.database, "kea-views"), "no advice")
            lab.database.sql("GRANT ALL ON leasehold_kea.* TO leasehold")
        for _ in range(2):
            expect("GRANT SELECT" in admin(lab.database, "kea-views"), "it does not say how to let a user read")
        place = ("leasehold", "kea") if database == "postgres" else ("leasehold_kea", )
        expect_recorded(database, reports(lab, *place))
        if database == "postgres":
            expect(lab.database.rows("SELECT kea.colonSeparatedHex('A0BCD')") == [["0a:0b:cd"]], "colonSeparatedHex")
        for write in ("DELETE FROM {}.lease4", "UPDATE {}.lease6 SET subnet_id = 9", "DELETE FROM {}.hosts"):
            refusal(lab.database.sql, write.format(place[-1]))
        said = refusal(admin, lab.database, "kea-views", "--schema", "leasehold")
        expect("choose another --schema" in said, f"the views may replace Leasehold's own: {said}")


@case("postgres", "mariadb", suite="kea3")
def test_the_recorded_rows_are_those_of_kea(database: str) -> None:
    expect(kea_install.series() == (3, 0), "set LEASEHOLD_KEA to a Kea 3.0")
    with Lab(database) as lab:
        theirs = KeaDatabase(lab.database).configuration()
        hooks = {"hooks-libraries": [{"library": kea_install.hook(name)} for name in ("lease_cmds", "host_cmds")]}
        for family in (4, 6):
            kea = lab.own(Kea(lab.host(f"kea{family}", 20 + family), "", {f"Dhcp{family}": {**settings(family, theirs), **hooks}},
                              theirs)).start()
            fill(f"{kea.directory}/control", family)
        found = reports(lab, "kea")
        if os.environ.get("LEASEHOLD_RECORD"):
            (DATA / f"kea-reports-{database}.json").write_text(json.dumps(found, indent=1) + "\n", "utf-8")
        expect_recorded(database, found)
