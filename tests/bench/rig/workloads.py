"""What the clients of `leases`, `renewals` and `summary` ask for, and one measured run of it."""
import argparse
import dataclasses
import ipaddress
import os
import random
import shutil
import time
from typing import Any, Callable, Optional

from lab.process import run
from lab.programs import LEASEHOLD_ADMIN
from rig import realistic
from rig.bench import Bench

# Every run starts from a known database, so all can use the same clients. Prefilled rows name these.
SERIES = 1
RENEWERS = 20_000
WITH_HISTORY = {"lease_history": {"enabled": True}}
FIRST_PREFIX = int(ipaddress.ip_address("3fff::"))
FULL_POOL_LENGTH, DELEGATED_LENGTH = 38, 56
FULL_POOL = 1 << (DELEGATED_LENGTH - FULL_POOL_LENGTH)
TAKEN = FULL_POOL * 99 // 100
HEADER6 = ("address,duid,valid_lifetime,expire,subnet_id,pref_lifetime,lease_type,iaid,prefix_len,fqdn_fwd,fqdn_rev,"
           "hostname,hwaddr,state,user_context\n")


@dataclasses.dataclass(frozen=True)
class Workload:
    """`family`: None if both will do. `flags` are for dhcpload. A `prefilled` one needs Leasehold on a database server."""
    about: str
    family: Optional[int] = None
    flags: dict[str, Any] = dataclasses.field(default_factory=dict)
    pools: tuple[str, ...] = ()
    prefilled: bool = False


WORKLOADS = {
    "plain": Workload("addresses of one subnet"),
    "prefixes": Workload("DHCPv6 prefixes from a large pool", 6, {"prefixes": True}, ("3fff::/32",)),
    "full-prefixes": Workload(f"a pool of {FULL_POOL:,} prefixes that stays 99 % full", 6, {"prefixes": True},
                              (f"3fff::/{FULL_POOL_LENGTH}",), prefilled=True),
    "realistic": Workload("DHCPv4 with 1,000 subnets, 100 classes, option 82 and 100,000 reservations", 4,
                          {"subnets": realistic.SUBNETS}, prefilled=True),
}


def add_option(parser: argparse.ArgumentParser) -> None:
    about = "; ".join(f"{name}: {one.about}" for name, one in WORKLOADS.items()).replace("%", "%%")
    parser.add_argument("--workload", choices=WORKLOADS, default="plain",
                        help=f"{about}. Only plain follows --family, and the last two run only for Leasehold on PostgreSQL "
                             "and MariaDB (plain)")


def clients(seconds: float) -> int:
    """Enough that no run ends for want of them."""
    return min(1 << 24, int(seconds * 150_000) + 1000)


def taken_file(bench: Bench) -> str:
    return bench.held_file + ".prefixes"


def take_prefixes(bench: Bench, database: Any) -> None:
    """Gives 99 % of the full pool to the first clients, at random places."""
    lease_file, ends = bench.held_file + ".csv", int(time.time()) + 86400
    with open(taken_file(bench), "w", encoding="ascii") as held, open(lease_file, "w", encoding="ascii") as leases:
        leases.write(HEADER6)
        for client, place in enumerate(random.Random(1).sample(range(FULL_POOL), TAKEN)):
            hardware = bytes([2, SERIES]) + client.to_bytes(4, "big")
            prefix = FIRST_PREFIX + (place << (128 - DELEGATED_LENGTH))
            held.write(f"{hardware.hex()} {prefix:032x}\n")
            leases.write(f"{ipaddress.IPv6Address(prefix)},00:03:00:01:{hardware.hex(':')},86400,{ends},1,86400,2,{client},"
                         f"{DELEGATED_LENGTH},0,0,,{hardware.hex(':')},0,\n")
    run(LEASEHOLD_ADMIN, "import", "kea-csv", *database.admin(), "-i", lease_file, "-6", seconds=600)
    # The search table is up to date too, or each run would begin with a backlog of all these leases.
    run(LEASEHOLD_ADMIN, "stats-recount", *database.admin(), seconds=600)
    database.sql(f"UPDATE {database.prefix}lease_index_state SET changed_at = {time.time_ns() // 1000}")
    database.settle()


def prepare(bench: Bench, name: str, kind: str) -> dict[str, Any]:
    """Brings the database into the state that the workload starts from. Returns the keywords for Bench.serving()."""
    workload, database = WORKLOADS[name], bench.database(kind)
    bench.use_family(workload.family or bench.family.number)
    bench.empty(kind)
    if name == "realistic":
        database.fill(name, lambda: realistic.reserve(database, SERIES))
        return realistic.settings(database)
    if name == "full-prefixes":
        database.fill(name, lambda: take_prefixes(bench, database))
    return {"pools": workload.pools}


def new_leases(bench: Bench, name: str, servers: list[Any], seconds: float, **flags: Any) -> dict[str, Any]:
    """In the full pool, each new lease is followed by the release of an older one."""
    flags = {"mode": "new", "clients": clients(seconds), **WORKLOADS[name].flags, **flags}
    if name == "full-prefixes":
        servers[0].knows_its_pools()
        flags.update(mode="churn", skip=TAKEN, clients=min(1 << 24, TAKEN + clients(seconds)), held_in=taken_file(bench))
    return bench.measure(servers, seconds, SERIES, **flags)


def first_leases(bench: Bench, servers: list[Any], leases: int, **flags: Any) -> str:
    """Gives so many clients a lease, and returns the file that lists them. Kea on SQL is slow at that, so its DHCPv4
    leases are made once, and copied for later runs."""
    database = servers[0].database
    copies = servers[0].name == "kea" and database.kind != "memfile" and bench.family.number == 4
    file = f"{bench.held_file}.{database.kind}.{leases}"
    if copies and os.path.exists(file):
        # PostgreSQL's triggers would update one row of statistics for each lease, which renewals do not read.
        quiet = "SET session_replication_role = replica; " if database.kind == "postgresql" else ""
        database.sql(f"{quiet}INSERT INTO lease4 SELECT * FROM first_leases_{leases}", database="kea")
        return file
    bench.measure(servers, 120, SERIES, mode="new", clients=leases, **flags)
    if copies:
        database.sql(f"CREATE TABLE first_leases_{leases} AS SELECT * FROM lease4", database="kea")
        shutil.copy(bench.held_file, file)
    return bench.held_file


def renewals(bench: Bench, name: str, servers: list[Any], seconds: float, leases: int = RENEWERS,
             **flags: Any) -> dict[str, Any]:
    """So many clients get a lease first, and then renew it in turn. In the full pool, all its holders renew."""
    own = WORKLOADS[name].flags
    if name == "full-prefixes":
        servers[0].knows_its_pools()
        leases, held_in = TAKEN, taken_file(bench)
    else:
        held_in = first_leases(bench, servers, leases, window=flags["window"], **own)
    return bench.measure(servers, seconds, SERIES, mode="renew", clients=leases, held_in=held_in, **own, **flags)


def office(bench: Bench, name: str, servers: list[Any], seconds: float, settle: Callable[[], object] = lambda: None,
           **flags: Any) -> dict[str, Any]:
    """As renewals(), with new clients and releases in between. `settle` is called once the renewers have their leases."""
    flags |= WORKLOADS[name].flags
    held_in = first_leases(bench, servers, RENEWERS, window=flags["window"], **WORKLOADS[name].flags)
    settle()
    return bench.measure(servers, seconds, SERIES, mode="office", clients=RENEWERS + clients(seconds), held_in=held_in, **flags)


LOADS: dict[str, Callable[..., dict[str, Any]]] = {"new": new_leases, "renew": renewals, "office": office}
