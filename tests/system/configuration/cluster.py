"""Frontends of both families whose configuration is in the database, and the commands that tests send them."""
import ipaddress
import os
from collections.abc import Sequence
from typing import Any, Optional

from lab import PATIENCE, until
from lab.claims import expect
from lab.control import ask_unix
from lab.databases.database import Postgres
from lab.frontend import Frontend
from lab.lab import SLOW_TO_SUSPECT
from lab.lab6 import CLIENTS, Lab6
from lab.relay_sockets import both_families

Json = dict[str, Any]
FAMILIES = (4, 6)
FOLLOWS = {"config-control": {"use-lease-database": True}}
# The arguments of Lab6 for a Traffic with its thousand clients.
ROOMY = {"clients": "10.0.0.0/16", "pool_size": 5000}


def socket_of(frontend: Frontend) -> str:
    return os.path.join(frontend.host.directory, f"{frontend.name}.control")


def ask(frontend: Frontend, command: str, arguments: Optional[Json] = None, family: Optional[int] = None) -> Json:
    words: Json = {"service": [f"dhcp{family}"]} if family else {}
    return ask_unix(socket_of(frontend), command, **words, **({"arguments": arguments} if arguments else {}))


def send(frontend: Frontend, command: str, arguments: Optional[Json] = None, family: Optional[int] = None) -> Json:
    """The command must succeed. Returns the arguments of its answer."""
    answer = ask(frontend, command, arguments, family)
    expect(answer["result"] == 0, f"{frontend.name} answers {command} with {answer}")
    return answer.get("arguments", {})


def edit(family: int, command: str, arguments: Json) -> Json:
    """An entry of config-apply. `#` in the command stands for the family."""
    return {"command": command.replace("#", str(family)), "service": [f"dhcp{family}"], "arguments": arguments}


def apply(frontend: Frontend, edits: Sequence[Json]) -> int:
    """Makes one revision of the edits, and returns its number."""
    return send(frontend, "config-apply", {"commands": list(edits)})["revision"]


def revision_of(frontend: Frontend) -> Optional[int]:
    members = send(frontend, "cluster-status")["members"]
    return next(one for one in members if one["name"] == frontend.name).get("revision")


def wait_for_revision(frontends: Sequence[Frontend], revision: int) -> None:
    for frontend in frontends:
        until(lambda: revision_of(frontend) == revision, PATIENCE, f"{frontend.name} to serve revision {revision}")


def subnet_ids(frontend: Frontend, family: int) -> set[int]:
    return {one["id"] for one in ask(frontend, f"subnet{family}-list")["arguments"]["subnets"]}


def address_in(family: int, subnet_id: int, host: int) -> str:
    """An address in `subnet(family, subnet_id)`."""
    first = ipaddress.ip_address("64.0.0.0" if family == 4 else "3fff::")
    return str(first + (subnet_id << (8 if family == 4 else 64)) + host)


def subnet(family: int, subnet_id: int) -> Json:
    """A subnet away from the lab's links, whose pool has the hosts 10 to 99."""
    return {"id": subnet_id, "subnet": f"{address_in(family, subnet_id, 0)}/{24 if family == 4 else 64}",
            "pools": [{"pool": f"{address_in(family, subnet_id, 10)} - {address_in(family, subnet_id, 99)}"}]}


def client_subnet(lab: Lab6, family: int) -> Json:
    """The subnet of the lab's client link."""
    if family == 4:
        return {"id": 1, "subnet": str(lab.client_network), "pools": [{"pool": f"{lab.pool[0]} - {lab.pool[1]}"}]}
    return {"id": 1, "subnet": f"{CLIENTS}/64", "pools": [{"pool": f"{CLIENTS}1000 - {CLIENTS}ffff"}]}


def own_part(lab: Lab6, frontend: Frontend, more: Json) -> Json:
    """A file without shared settings. Both families get those in `more`."""
    settings = {name: {key: value for key, value in section.items() if key in ("interfaces-config", "lease-database", "loggers")}
                | {"relay-sends-to": "all"} | more for name, section in both_families(lab).items()}
    settings["Dhcp4"] |= {"control-socket": {"socket-type": "unix", "socket-name": socket_of(frontend)},
                          "cluster": SLOW_TO_SUSPECT}
    return settings


def start_cluster(lab: Lab6, *each: Json) -> list[Frontend]:
    """Starts one frontend for each argument, which has the further settings of its file."""
    frontends = [lab.frontend() for _ in each]
    for frontend, more in zip(frontends, each):
        frontend.configure(own_part(lab, frontend, more))
        frontend.launch()
    for frontend in frontends:
        frontend.serves().knows(*(other for other in frontends if other is not frontend))
    return frontends


def listen_also_at(lab: Lab6, address: str) -> Json:
    """Restarts the database server with a second address, of IPv6, and returns the keywords that reach it there."""
    server = lab.database
    server.host.ip(f"address add {address}/64 dev eth0 nodad")
    server.stop()
    if isinstance(server, Postgres):
        for name, line in (("postgresql.conf", f"listen_addresses = '{server.address}, {address}'"),
                           ("pg_hba.conf", "host all all 2001:db8::/32 scram-sha-256")):
            with open(os.path.join(server.data, name), "a", encoding="utf-8") as file:
                file.write(f"{line}\n")
        server.start()
    else:
        server.start(f"--bind-address={server.address},{address}")
    return server.configuration() | {"host": address}
