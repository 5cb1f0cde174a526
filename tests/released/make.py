#!/usr/bin/env python3
"""Makes the folder of a schema: what a release stored in each database, by its own programs.

    BIN=FOLDER tests/released/make.py schema-N

FOLDER holds that release's leasehold and leasehold-admin, which build.sh makes.
Needs root, as the system tests do. A folder that exists is never changed: what is in it is what people have."""
import contextlib
import hashlib
import os
import pathlib
import sqlite3
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "system"))
sys.dont_write_bytecode = True
os.environ["LEASEHOLD_BIN"] = os.path.abspath(os.environ.get("BIN", HERE.parent.parent / "build" / "bin"))

from lab import Lab  # noqa: E402 (the path and the folder of the programs come first)
from lab.claims import expect  # noqa: E402
from lab.conversation4 import Conversation4  # noqa: E402
from lab.conversation6 import Conversation6  # noqa: E402
from lab.control import ask_unix  # noqa: E402
from lab.installs.released import LIFETIMES, admin, configuration6, save  # noqa: E402
from lab.speaker import speaker  # noqa: E402

END = 4_000_000_000  # in 2096
# What clients say to the frontend, and which answer they must get: 02 OFFER, 05 ACK.
TALK = [
    *((f"{kind} client={client} {more}", answer)
      for client, more in enumerate([
          "o.12=616c696365", "cid=ff00000001000300010200000000ff o.12=626f62 o.60=666f7265766572",
          "o.82=0104637074310206020000000082", "o.12=64617665", "o.12=657665"], start=1)
      for kind, answer in (("DISCOVER", "02"), ("REQUEST requested=$own server=$server", "05"))),
    ("RELEASE client=4 ciaddr=$own server=$server", None),
    ("DECLINE client=5 requested=$own server=$server", None),
]
# The server that these clients knew before: `duid-add` makes its DUID one of the cluster's.
EARLIER_SERVER = "000200007ed90a0b0c0d"
TALK6 = [
    *(line for client, more in enumerate(["na.1={0} pd.2={0}", "na.1={0} na.2={0} o.39=0004626f6236", "pd.9={0}",
                                          "na.1={0} pd.1={0}", "na.1={0}", "na.1={0} pd.1={0}"], start=0x11)
      for line in (f"SOLICIT client={client} {more.format('')}",
                   f"REQUEST client={client} server=$server {more.format('$own')}")),
    "RELEASE client=20 server=$server na.1=$own pd.1=$own",
    "DECLINE client=21 server=$server na.1=$own",
]
RESERVED_BY_COMMAND = [
    ("dhcp4", {"subnet-id": 1, "hw-address": "02:00:00:00:00:62", "ip-address": "192.0.2.51", "client-classes": ["gold"],
               "boot-file-name": "boot.img", "user-context": {"room": 7}}),
    ("dhcp6", {"subnet-id": 1, "duid": "00:03:00:01:02:00:00:00:00:16", "ip-addresses": ["2001:db8:3::16"],
               "prefixes": ["2001:db8:200::/48"], "excluded-prefixes": ["2001:db8:200:1::/64"], "hostname": "router",
               "option-data": [{"name": "dns-servers", "data": "2001:db8::53"}]}),
]
LEASES4 = f"""address,hwaddr,client_id,valid_lifetime,expire,subnet_id,fqdn_fwd,fqdn_rev,hostname,state,user_context
192.0.2.80,02:00:00:00:00:50,,86400,{END},1,1,1,uploaded.example,0,
192.0.2.81,02:00:00:00:00:51,01:02:00:00:00:00:51,4294967295,4294967295,1,0,0,m\u00fcller,0,{{ "a": 1 }}
192.0.2.82,,,86400,{END},1,0,0,,1,
"""
LEASES6 = f"""address,duid,valid_lifetime,expire,subnet_id,pref_lifetime,lease_type,iaid,prefix_len,fqdn_fwd,fqdn_rev,\
hostname,hwaddr,state,user_context
2001:db8::1,00:03:00:01:02:00:00:00:00:01,86400,{END},1,43200,0,7,128,0,0,six.example,02:00:00:00:00:01,0,
2001:db8::2,00:03:00:01:02:00:00:00:00:02,4294967295,4294967295,1,4294967295,0,8,128,0,0,,,0,
2001:db8::3,00:00:00,86400,{END},1,0,0,0,128,0,0,,,1,
2001:db8:1::,00:03:00:01:02:00:00:00:00:01,86400,{END},1,43200,2,9,56,0,0,,,0,
"""
RESERVATIONS = """INSERT INTO reservation (subnet_id, identifier_type, identifier, address, hostname, option_data)
  VALUES (1, 'hw-address', '02:00:00:00:00:60', '192.0.2.50', 'printer', NULL),
         (1, 'client-id', '01:02:00:00:00:00:61', NULL, NULL, '[{"name": "domain-name-servers", "data": "192.0.2.53"}]')"""


def talk(conversation: Conversation4) -> None:
    """Says every line of TALK, and hears what the frontend must answer."""
    for line, expected in TALK:
        conversation.say(line)
        said = conversation.hear().get("option 53")
        expect(said == expected, f"{line}: {said}, not {expected}")


def fill(lab: Lab) -> None:
    """Leases of clients and of files, reservations by SQL and by command; the frontend records a history meanwhile."""
    frontend = lab.frontend(configuration6(lab))
    host = speaker(lab, frontend.host)
    if lab.database_kind == "sqlite":
        admin(lab.database, "db-init")
    admin(lab.database, "duid-add", "--duid", EARLIER_SERVER)
    frontend.start()
    for service, reservation in RESERVED_BY_COMMAND:
        answer = ask_unix(f"{lab.directory}/control", "reservation-add", service=[service],
                          arguments={"reservation": reservation})
        expect(answer["result"] == 0, f"{reservation}: {answer}")
    conversation = lab.own(Conversation6(host, ()))
    for line in TALK6:
        conversation.say(line)
        expect(conversation.hear(), f"no answer to {line}")
    talk(lab.own(Conversation4(*lab.load_host(), frontend, ["192.0.2.0/24"])))
    for family, leases in (("-4", LEASES4), ("-6", LEASES6)):
        file = pathlib.Path(lab.directory) / "leases.csv"
        file.write_text(leases, encoding="utf-8")
        print(admin(lab.database, "lease-upload", family, "-i", file), end="")
    if lab.database_kind == "sqlite":
        with contextlib.closing(sqlite3.connect(lab.database.file)) as connection, connection:
            connection.execute(RESERVATIONS)
    elif lab.database_kind == "postgres":
        lab.database.sql(f"SET search_path TO leasehold; {RESERVATIONS}")
    else:
        lab.database.sql(RESERVATIONS)
    frontend.stop()


def main() -> None:
    folder = HERE / sys.argv[1]
    folder.mkdir()
    for kind in ("sqlite", "postgres", "mariadb"):
        with Lab(kind, lifetimes=LIFETIMES) as lab:
            fill(lab)
            save(lab.database, folder, kind)
    sums = [f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n" for file in sorted(folder.iterdir())]
    (folder / "checksums").write_text("".join(sums), "ascii")


if __name__ == "__main__":
    main()
