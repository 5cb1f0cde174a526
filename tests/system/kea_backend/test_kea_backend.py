"""After `leasehold-admin config import` of Kea's configuration database, Kea 3 and a frontend with the same server tag
answer the same packets alike."""
import json
import os
from typing import Any

from diff_kea import accepted
from kea_backend import tables
from lab import Lab, kea_install
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.conversation4 import Conversation4
from lab.conversation6 import SERVER, SERVER_DUID, Conversation6
from lab.differential import ONE_THREAD, Conversation, differences
from lab.kea import IN_MEMORY, PASSWORD, Kea, KeaDatabase
from lab.lab6 import configuration6
from lab.process import run
from lab.programs import LEASEHOLD_ADMIN
from lab.speaker import speaker

ANSWERS_MIN = 50
Settings = dict[str, Any]

# Each tag has clients of its own, so # becomes a digit. The options 60 and 15 make a client a phone or a router.
EXCHANGES = {4: """
DISCOVER client=#1 prl=1,3,4,6,15,42
REQUEST client=#1 requested=$own server=$server prl=1,3,6,15
DISCOVER client=#2 prl=222,223,224,233 cid=01aabb
DISCOVER client=#2 time=100
DISCOVER client=#2 time=9000
DISCOVER client=#3 o.60=70686f6e65 prl=4,15,66
REQUEST client=#3 o.60=70686f6e65 requested=$own server=$server prl=4,15,66
INFORM client=#4 ciaddr=$host prl=3,6,15
REQUEST client=#4 requested=192.0.2.140
DISCOVER client=#5 o.82=05040a030001
DISCOVER client=#5 giaddr=10.9.0.1 prl=6,7,15,42
REQUEST client=#5 giaddr=10.9.0.1 requested=$own server=$server time=850 prl=6,7,15,42
DISCOVER client=#6 giaddr=10.9.0.1 o.60=70686f6e65 prl=6,7,15,42
DISCOVER client=#7 giaddr=10.4.0.1
REQUEST client=#7 giaddr=10.4.0.1 requested=10.4.0.30
DISCOVER client=#8 giaddr=10.5.0.1 time=50
DISCOVER client=#8 giaddr=10.5.0.1 time=5000
DISCOVER client=#9 giaddr=10.6.0.1
DISCOVER client=#9 giaddr=10.7.0.1
""", 6: """
SOLICIT client=#1 na.1= oro=22,23,24,27
REQUEST client=#1 na.1=$own server=$server oro=23,24
RENEW client=#1 na.1=$own server=$server life=1/1
SOLICIT client=#2 pd.1= oro=24,28
REQUEST client=#2 pd.1=$own server=$server oro=28
SOLICIT client=#3 na.1= o.14=
SOLICIT client=#4 na.1= o.15=000172 oro=27,59
INFORMATION-REQUEST client=#4 oro=23,24,1000,1001,1002
SOLICIT client=#5 na.1= pd.1= relay=2001:db8:9::1 oro=24,67
REQUEST client=#5 na.1=$own pd.1=$own server=$server relay=2001:db8:9::1 life=1/9000 oro=24,67
SOLICIT client=#6 na.1= o.15=000172 relay=2001:db8:9::1 oro=24
SOLICIT client=#7 na.1= relay=2001:db8:f::1 r.18=706f7274
REQUEST client=#7 na.1=$own server=$server relay=2001:db8:f::1 r.18=706f7274 life=1/9000
"""}
RELAY, OTHER_RELAYS = "192.0.2.3", ("10.9.0.1", "10.4.0.1", "10.5.0.1", "10.6.0.1", "10.7.0.1")
# One field for each family that tells the tags apart, so that two equally wrong servers cannot pass.
LANDMARKS = {(4, "east"): ("file", b"east.img".hex()), (4, "west"): ("siaddr", "192.0.2.99"),
             (6, "east"): ("option 1001", b"east".hex()), (6, "west"): ("option 1002", "0001")}


def config(lab: Lab, verb: str, *arguments: str) -> str:
    """Runs `leasehold-admin config`, and returns both of its outputs."""
    ours = lab.database.configuration()
    return str(lab.relay_host.run(
        LEASEHOLD_ADMIN, "config", verb, ours["type"], "-h", ours["host"], "-u", ours["user"], "-n", ours["name"],
        "--ssl-mode", "disable", *arguments,
        env={**os.environ, "LEASEHOLD_DB_PASSWORD": ours["password"], "LEASEHOLD_FROM_PASSWORD": PASSWORD}))


def file_settings(lab: Lab, family: int) -> Settings:
    """Both servers' files. They have lifetimes that the database overrides, and no subnets."""
    settings = (lab.configuration() if family == 4 else configuration6(lab.database, ["clients0"]))[f"Dhcp{family}"]
    for key in (f"subnet{family}", "renew-timer", "rebind-timer"):
        del settings[key]
    return {**settings, **ONE_THREAD, **({"server-id": SERVER_DUID} if family == 6 else {})}


def relay_to(lab: Lab, server: Any) -> Conversation:
    """A relay beside the server, with all addresses that the exchanges name. Only that server has a route to them."""
    number = 100 + int(server.address.rpartition(".")[2])
    host = lab.host(f"relay{number}", number)
    for address in (RELAY, *OTHER_RELAYS):
        host.address("eth0", f"{address}/32")
    for network in ("192.0.2.0/24", "10.0.0.0/8"):
        server.host.route(network, f"198.51.100.{number}")
    return lab.own(Conversation4(host, RELAY, server, tables.POOLS4, OTHER_RELAYS))


def expect_importable(lab: Lab, answer: Settings) -> None:
    """The answer of Kea's config-get, which has the password of its database, is a valid source too."""
    empty = ["sqlite", "-n", os.path.join(lab.directory, "empty.sqlite")]
    if not os.path.exists(empty[-1]):
        run(LEASEHOLD_ADMIN, "db-init", *empty)
    said = run(LEASEHOLD_ADMIN, "config", "diff", *empty, "--tag", "all", "-", input=json.dumps(answer))
    expect("shared network 'floor'" in said and PASSWORD not in said, f"config diff of config-get said:\n{said}")


def compare(lab: Lab, theirs: KeaDatabase, family: int, tag: str) -> tuple[list[str], int]:
    """The differences, and the number of answers."""
    section, settings = f"Dhcp{family}", file_settings(lab, family)
    for_kea = {**settings, "server-tag": tag, "config-control": {"config-databases": [theirs.configuration()]},
               "hooks-libraries": [{"library": kea_install.hook(theirs.backend)}]}
    if family == 6:
        for_kea["interfaces-config"] = {"interfaces": ["clients0", f"clients0/{SERVER}"]}
    frontend = lab.frontend({section: {**settings, "server-tag": tag, "config-control": {"use-lease-database": True}}})
    number = 30 + len(lab.frontends)
    kea = lab.own(Kea(lab.host(f"kea{number}", number), f"198.51.100.{number}", {section: for_kea}, IN_MEMORY))
    talks = [relay_to(lab, server) if family == 4 else lab.own(Conversation6(speaker(lab, server.host), tables.POOLS6))
             for server in (kea, frontend)]
    kea.start()
    frontend.start()
    found, answers = [], []
    for line in EXCHANGES[family].replace("#", str(tables.SERVERS[tag])).strip().splitlines():
        for talk in talks:
            talk.say(line)
        of_kea, ours = (talk.hear() for talk in talks)
        found += [f"{tag}: {line}: {what}" for what in differences(of_kea, ours)]
        answers += [ours] if ours else []
    expect_importable(lab, ask_unix(f"{kea.directory}/control", "config-get"))
    kea.stop()
    frontend.stop()
    field, value = LANDMARKS[family, tag]
    expect(any(answer.get(field) == value for answer in answers), f"{tag}: no answer has {value} as its {field}")
    path = os.path.join(os.path.dirname(accepted.__file__), f"accepted{family}.txt")
    with open(path, encoding="utf-8") as file:
        return accepted.compare(found, accepted.patterns(file.read(), kea_install.series()))[0], len(answers)


@case("postgres", "mariadb", suite="kea3", seconds=600)
def test_answers_are_those_of_kea_after_an_import_of_its_database(database: str) -> None:
    expect(kea_install.series() == (3, 0), "set LEASEHOLD_KEA to a Kea 3.0")
    with Lab(database) as lab:
        theirs = KeaDatabase(lab.database)
        for family in (4, 6):
            lab.database.sql(tables.statements(family, database == "mariadb"), database="kea")
        theirs.is_filled()
        said = config(lab, "import", *theirs.import_arguments())
        expect("Wrote revision 1" in said and "Dhcp4/parked-packet-limit = 128" in said, f"the import said:\n{said}")
        results = [compare(lab, theirs, family, tag) for family in (4, 6) for tag in tables.BOTH]
    news, answers = [one for found, _ in results for one in found], sum(count for _, count in results)
    print(f"Kea {kea_install.version()}: {answers} answers, {len(news)} differences", *news, sep="\n")
    expect(not news, f"{len(news)} differences that nobody has accepted")
    expect(answers >= ANSWERS_MIN, f"only {answers} answers")
