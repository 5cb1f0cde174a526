"""Hosts of the lab that boot a Debian of their own with systemd, and can be switched off and on."""
import contextlib
import os

from lab.installs.bare_machine import BareMachine, Booted
from lab.network import Namespace
from lab.process import LabError, run, text_of
from replicas.replica_lab import ReplicaLab

FOLDER = "/srv"


def own_control_groups() -> list[str]:
    """This process's folders in the hierarchies that systemd manages."""
    paths = {line.split(":")[1]: line.split(":", 2)[2] for line in text_of("/proc/self/cgroup").splitlines()}
    mounts = (line.split() for line in text_of("/proc/self/mounts").splitlines())
    return [folder + paths["" if kind == "cgroup2" else "name=systemd"]
            for _, folder, kind, options, *_ in mounts if kind == "cgroup2" or "name=systemd" in options]


class BootedInGroups(Booted):
    """Several instances of systemd in one control group would stop each other's services."""
    def __init__(self, folder: str, host: Namespace, groups: list[str]) -> None:
        enter = "".join(f"echo $$ > '{group}/cgroup.procs'; " for group in groups)
        self.process = host.start("systemd", ["sh", "-ec", enter + 'exec "$@"', "sh", "systemd-nspawn", "--quiet", "--boot",
                                              f"--directory={folder}", "--register=no", "--keep-unit", "--console=pipe",
                                              "--capability=CAP_NET_ADMIN", f"--network-namespace-path={host.path}"])


class Machine(BareMachine):
    """A copy of `original`. It is off at first."""
    view = "leasehold.lease4"

    def __init__(self, lab: ReplicaLab, original: BareMachine, name: str, number: int) -> None:
        self.lab, self.name, self.folder = lab, name, os.path.join(lab.directory, name)
        self.host = lab.host(name, number)
        run("cp", "--archive", original.folder, self.folder, seconds=300)
        self.write("/etc/hostname", f"{name}\n")
        self.groups = [os.path.join(group, f"leasehold-lab.{os.getpid()}.{name}") for group in own_control_groups()]
        self.systemd: Booted | None = None
        lab.own(self)

    def switch_on(self) -> None:
        for group in self.groups:
            os.mkdir(group)
        self.lab.plug_in(self.host)
        self.systemd = BootedInGroups(self.folder, self.host, self.groups)
        if not self.systemd.is_up():
            raise LabError(f"{self.name} does not boot: {self.systemd.process.output()[-500:]}")

    def switch_off(self) -> None:
        self.lab.switch_off(self.host)
        if self.systemd:
            self.systemd.process.wait()
        self.systemd = None
        for group in self.groups:
            run("sh", "-c", 'for _ in $(seq 100); do find "$0" -depth -type d -delete; [ -e "$0" ] || exit 0; sleep 0.1; done',
                group)

    def shell(self, command: str, check: bool = True) -> str:
        """Runs a command in the operator's folder."""
        assert self.systemd, f"{self.name} is off"
        return str(self.systemd.run("sh", "-c", f"cd {FOLDER} && {command}", seconds=600, check=check))

    def rows(self, statement: str) -> list[list[str]]:
        said = self.shell(f'cd / && runuser -u postgres -- psql -XAt -d leasehold -c "{statement}"')
        return [line.split("|") for line in said.splitlines()]

    def clean_up(self) -> None:
        if self.systemd:
            with contextlib.suppress(LabError, TypeError), open(f"{self.folder}.journal.log", "w", encoding="utf-8") as log:
                log.write(self.shell("journalctl --no-pager -u leasehold -u patroni -u etcd -u 'kea*'"))
        self.switch_off()
