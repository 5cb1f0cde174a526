"""docker/replicated/docker-compose.yml with the programs of this build, and relays in a container beside it."""
import json
import os
from typing import Any

from deploy.relays import Relay4, Relay6
from lab import images
from lab.compose import PROJECT, Composition
from lab.network import Namespace
from lab.process import run, until
from lab.programs import ROOT

FOLDER = os.path.join(ROOT, "docker", "replicated")
DATABASES, MEMBERS = ("db1", "db2", "db3"), ("etcd1", "etcd2", "etcd3")


class Replicated(Composition):
    """A Composition of the other file. Its network has IPv6, and addresses from 10.67.`network`.0/24."""
    network = 70

    def __init__(self) -> None:
        super().__init__()
        self.files = [os.path.join(FOLDER, "docker-compose.yml")]

    def write_overrides(self) -> str:
        arguments = {"args": {"BASE": images.debian()}}
        context = os.path.join(self.folder, "context")
        if not os.path.exists(context):
            images.context_of_this_build(self.folder)
        # No name lookup leaves the containers.
        leasehold = {"image": f"{PROJECT}-replicated", "dns": ["127.0.0.1"]}
        services: dict[str, dict[str, Any]] = {
            **{name: {"image": f"{PROJECT}-patroni"} for name in ("secrets", "sql", *DATABASES, *MEMBERS)},
            "db-init": {**leasehold, "build": {"context": context, **arguments}}, "frontend": leasehold,
            "relay": {**leasehold, "command": ["sleep", "infinity"], "stop_signal": "SIGKILL", "depends_on": ["db-init"]}}
        services["secrets"]["build"] = {"context": FOLDER, **arguments}
        subnets = [{"subnet": f"10.67.{self.network}.0/24"}, {"subnet": f"fd67:{self.network}::/64"}]
        path = os.path.join(self.folder, "overrides.yml")
        with open(path, "w", encoding="utf-8") as file:
            json.dump({"services": services, "networks": {"default": {"enable_ipv6": True, "ipam": {"config": subnets}}}},
                      file)
        return path

    def start(self, *words: str) -> None:
        self.up(*words, "--scale", "frontend=3", seconds=1500)
        self.is_whole()

    def query(self, sql: str) -> str:
        return str(self.inside(self.role("Leader"), "psql", "-h", "/tmp", "-d", "leasehold", "-At", "-F", " ", "-c", sql).strip())

    def nodes(self) -> list[dict[str, Any]]:
        """Patroni's members, as the first node that runs lists them."""
        container = next(one for name in DATABASES for one in self.containers(name) if one["State"]["Running"])
        said = run("docker", "exec", container["Id"], "patronictl", "list", "--format", "json", check=False)
        return next((json.loads(line) for line in said.splitlines() if line.startswith("[{")), [])

    def role(self, role: str) -> str:
        return str(until(lambda: [one["Member"] for one in self.nodes() if one["Role"] == role], 120, f"a {role}", pause=1)[0])

    def is_whole(self) -> None:
        """Waits until every container is healthy, both standbys stream, and one of them is synchronous."""
        def healthy(service: str) -> bool:
            return all(one["State"].get("Health", {}).get("Status") == "healthy" for one in self.containers(service))

        for service in (*MEMBERS, *DATABASES, "frontend"):
            until(lambda name=service: healthy(name), 180, f"{service} to be healthy", pause=1)
        self.role("Sync Standby")
        until(lambda: self.query("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == "2", 120,
              "two standbys", pause=1)

    def addresses(self, service: str, family: int) -> list[str]:
        key = "IPAddress" if family == 4 else "GlobalIPv6Address"
        return [one["NetworkSettings"]["Networks"][f"{PROJECT}_default"][key] for one in self.containers(service)]

    def relays(self) -> tuple[Relay4, Relay6]:
        host = host_of(self.containers("relay")[0])
        return (Relay4(host, self.addresses("relay", 4)[0], "10.80.0.1", self.addresses("frontend", 4)),
                Relay6(host, self.addresses("relay", 6)[0], "fd67:80::1", self.addresses("frontend", 6)))


def host_of(container: dict[str, Any]) -> Namespace:
    """The container's network, in which the test can open sockets."""
    host = Namespace.__new__(Namespace)
    host.path = f"/proc/{container['State']['Pid']}/ns/net"
    return host
