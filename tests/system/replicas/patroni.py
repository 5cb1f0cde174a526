"""Three hosts with etcd, Patroni and PostgreSQL, set up by the commands of docs/operate/patroni.md.

The hosts have no systemd. Instead, each program runs in a mount namespace with its host's /etc and data folders."""
import json
import os
import shlex
import shutil
from typing import Any

from lab.databases.database import Postgres
from lab.lab import SERVER_NETWORK
from lab.process import PATIENCE, LabError, run, text_of, until
from lab.programs import BIN, ROOT
from replicas import pages
from replicas.replica_lab import PROXY_PORT, LaggingProxy, ReplicaLab

PAGE = "operate/patroni.md"
SCRIPT = os.path.join(ROOT, "packaging", "replicated", "leasehold_patroni.py")
PATRONICTL = "patronictl -c /etc/patroni/config.yml"
FOLDERS = {"var/lib/postgresql": "postgres", "run/postgresql": "postgres", "var/lib/etcd": "etcd"}
RUNTIME = shlex.quote(os.path.abspath(os.path.join(BIN, "..", "lib")))  # of the compiler, if it is not the system's
INSIDE = ["unshare", "--mount", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-ec", f"""
    for it in {' '.join(FOLDERS)}; do mkdir -p "/$it"; mount --bind "$0/$it" "/$it"; done
    mount --bind {shlex.quote(os.path.abspath(BIN))} /usr/local/bin
    [ ! -d {RUNTIME} ] || mount --bind {RUNTIME} /usr/local/lib
    mount -t tmpfs tmpfs /dev/shm
    mount -t overlay -o "lowerdir=$0/etc:/etc" overlay /etc
    cd /; PATH=/usr/local/bin:/usr/bin:/bin; exec "$@" """]


def as_program(command: str) -> list[str]:
    return [SCRIPT if word == "leasehold-patroni" else word for word in shlex.split(command)]


class Member:
    """One host. With `lagging`, standbys reach its PostgreSQL through a LaggingProxy."""
    view = Postgres.view

    def __init__(self, lab: ReplicaLab, name: str, number: int, lagging: bool) -> None:
        self.name, self.address, self.lagging = name, str(SERVER_NETWORK[number]), lagging
        self.host, self.root = lab.host(name, number), os.path.join(lab.directory, name)
        self.is_on = False

    def join(self, command: str, folder: str) -> None:
        """Begins with an empty disk. `folder` is where `prepare` ran."""
        shutil.rmtree(self.root, ignore_errors=True)
        for name, owner in FOLDERS.items():
            os.makedirs(f"{self.root}/{name}")
            shutil.chown(f"{self.root}/{name}", owner, owner)
        run(*as_program(command), "--root", self.root, cwd=folder if "cluster/" in command else f"{folder}/cluster")
        self.start()

    def start(self) -> None:
        environment = {}
        if self.lagging:
            self.proxy = LaggingProxy(self.host, self.address, 5432)
            environment["PATRONI_POSTGRESQL_CONNECT_ADDRESS"] = f"{self.address}:{PROXY_PORT}"
        etcd = dict(line.split("=", 1) for line in text_of(f"{self.root}/etc/etcd/leasehold/environment").splitlines())
        for name, user, program, variables in (("etcd", "etcd", "etcd", etcd),
                                               ("patroni", "postgres", "/etc/patroni/leasehold/start", environment)):
            self.host.start(name, [*INSIDE, self.root, "setpriv", "--pdeathsig=keep", f"--reuid={user}", f"--regid={user}",
                                   "--clear-groups", "--", "env", "HOME=/var/lib/postgresql", program], environment=variables)
        self.is_on = True

    def shell(self, command: str, **keywords: Any) -> str:
        return str(self.host.run(*INSIDE, self.root, "sh", "-ec", command, **keywords))

    def rows(self, statement: str, **keywords: Any) -> list[list[str]]:
        said = run("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "psql", "-XAt", "-F", "\t",
                   "-h", f"{self.root}/run/postgresql", "-d", "leasehold", "-c", statement, cwd="/", **keywords)
        return [line.split("\t") for line in said.splitlines()]

    def is_primary(self) -> bool:
        return self.is_on and self.rows("SELECT pg_is_in_recovery()", check=False) == [["f"]]


class Patroni:
    """The cluster, once both standbys stream. With `lagging` it is asynchronous, and its standbys can fall behind."""
    def __init__(self, lab: ReplicaLab, lagging: bool = False) -> None:
        if not (shutil.which("patroni") and shutil.which("etcd")):
            raise LabError("Patroni or etcd is not installed: run ./dev setup patroni etcd-server etcd-client")
        self.lab, self.lagging = lab, lagging
        self.members = {f"db{number}": Member(lab, f"db{number}", 4 + number, lagging) for number in (1, 2, 3)}
        (_, prepare), = pages.commands(PAGE, "prepare")
        run(*as_program(prepare), cwd=lab.directory)
        for name, join in pages.commands(PAGE, "join"):
            self.members[name].join(join, lab.directory)
        self.find_primary()
        if lagging:
            # Editing fails until Patroni has stored its configuration in etcd, and a standby that is still starting does
            # not rewrite its postgresql.conf.
            self.wait_for_standbys(synchronous=True)
            self.primary.shell(f"{PATRONICTL} edit-config --force -s synchronous_mode=false "
                               f"-s maximum_lag_on_failover={1 << 30}")
        self.is_complete()

    def configuration(self) -> dict[str, Any]:
        folder = f"{self.lab.directory}/frontends-etc"
        if not os.path.exists(folder):
            shutil.copytree(f"{self.members['db1'].root}/etc/leasehold", folder)
        return dict(json.loads(text_of(f"{folder}/database.json").replace("/etc/leasehold", folder)))

    def find_primary(self) -> None:
        self.primary: Member = until(lambda: next(filter(Member.is_primary, self.members.values()), None), 3 * PATIENCE,
                                     "Patroni to have a primary", pause=1)

    def standbys(self) -> list[Member]:
        return [member for member in self.members.values() if member is not self.primary]

    def replication(self) -> dict[str, str]:
        """`sync` or `async` for each standby that streams."""
        rows = self.primary.rows("SELECT application_name, sync_state FROM pg_stat_replication WHERE state = 'streaming'")
        return {name: state for name, state in rows if name in self.members}

    def is_complete(self) -> None:
        self.wait_for_standbys(synchronous=not self.lagging)

    def wait_for_standbys(self, synchronous: bool) -> None:
        """Waits until both standbys stream, and Patroni has recorded which one is synchronous, if any."""
        def roles() -> list[str]:
            return sorted(one["Role"] for one in json.loads(self.primary.shell(f"{PATRONICTL} list -f json 2>/dev/null"))
                          if one["State"] in ("running", "streaming"))

        second = ("sync", "Sync Standby") if synchronous else ("async", "Replica")
        until(lambda: sorted(self.replication().values()) == ["async", second[0]] and roles() == ["Leader", "Replica", second[1]],
              4 * PATIENCE, "both standbys to stream", pause=1)

    def fall_behind(self) -> None:
        self.primary.proxy.lag()

    def kill_primary(self, *other_hosts: Any) -> None:
        self.lab.switch_off(self.primary.host, *other_hosts)
        self.primary.is_on = False

    def promote(self) -> None:
        """Patroni does that by itself."""
        self.find_primary()

    def heal(self) -> None:
        for member in self.members.values():
            if not member.is_on:
                self.lab.plug_in(member.host)
                member.start()
        self.is_complete()
