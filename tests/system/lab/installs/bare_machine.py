"""A bare Debian of this machine's release, as a folder without a compiler. Packages are installed into it, and their
services run as systemd would start them."""
import configparser
import contextlib
import os
import secrets
import shlex
import time

from lab.cases import Skip
from lab.installs.debian import bare_root
from lab.process import run

# The mounts exist only for the one command, so that deleting the folder can never reach this machine's /dev.
CHROOT = ["unshare", "--mount", "sh", "-ec",
          'for it in proc sys dev; do mount --bind "/$it" "$0/$it"; done; exec chroot "$0" "$@"']
CLEAN = ["env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C.UTF-8", "DEBIAN_FRONTEND=noninteractive"]


class Unit(configparser.RawConfigParser):
    """A unit file of systemd. A key that stands there several times has all its values, one a line."""
    class Lines(dict):
        def __setitem__(self, key, value):
            if isinstance(value, list) and key in self:
                value = self[key] + value
            super().__setitem__(key, value)

    def __init__(self, path):
        super().__init__(strict=False, dict_type=self.Lines, interpolation=None, delimiters=("=",),
                         comment_prefixes=("#",))
        self.optionxform = str
        self.read(path)


class Booted:
    """Its systemd, in namespaces of its own (systemd-nspawn)."""
    def __init__(self, machine, host):
        # systemd-nspawn 257 refuses a second machine of the same name, which by default is that of the folder.
        self.process = host.start("systemd", ["systemd-nspawn", "--quiet", f"--directory={machine.folder}", "--boot",
                                              "--register=no", "--keep-unit", "--console=pipe", "--capability=CAP_NET_ADMIN",
                                              f"--network-namespace-path={host.path}", f"--machine=lab-{secrets.token_hex(6)}"])

    def init(self):
        """The number of its first process; nothing: not yet."""
        with contextlib.suppress(OSError):
            with open(f"/proc/{self.process.pid}/task/{self.process.pid}/children", encoding="ascii") as children:
                return children.read().split()[0:1]
        return None

    def run(self, *argv, **keywords):
        # Not into its network's namespace alone: systemctl asks by a socket below /run.
        return run("nsenter", f"--target={self.init()[0]}", "--all", "--", *CLEAN, *argv, **keywords)

    def is_up(self):
        for _ in range(240):
            if not self.process.alive:
                return False
            state = self.run("systemctl", "is-system-running", "--wait", seconds=120, check=False) if self.init() else ""
            # A failed unit makes it degraded. That may be ours, so the case must not be skipped.
            if "running" in state or "degraded" in state:
                return True
            time.sleep(0.5)
        return False

    def clean_up(self):
        self.process.clean_up()


class BareMachine:
    """A folder in the lab's directory. The lab removes it, after it has stopped everything that runs there."""
    def __init__(self, lab):
        self.folder = os.path.join(lab.directory, "machine")
        with bare_root() as root:
            run("cp", "--archive", root, self.folder, seconds=300)

    def boot(self, host):
        """Starts its systemd, with the interfaces of this host of the lab. Skips the case if this machine's kernel or
        container does not let it start."""
        booted = Booted(self, host)
        if not booted.is_up():
            booted.clean_up()
            raise Skip(f"systemd does not start here: {' '.join(booted.process.output()[-500:].split())}")
        return booted

    def run(self, *argv, **keywords):
        return run(*CHROOT, self.folder, *CLEAN, *argv, **keywords)

    def apt(self, *words):
        """apt-get, which says no to every question."""
        return self.run("apt-get", "--yes", "--no-install-recommends", *words, seconds=600)

    def read(self, path):
        with open(self.folder + path, encoding="utf-8") as file:
            return file.read()

    def write(self, path, text):
        with open(self.folder + path, "w", encoding="utf-8") as file:
            file.write(text)

    def command_of(self, unit):
        """What systemd would run for it: the command, its user, its capabilities and its environment."""
        service = Unit(f"{self.folder}/lib/systemd/system/{unit}")["Service"]
        rights = ",".join(f"+{name.lower()}" for name in service["AmbientCapabilities"].split())
        rights = "-all," + rights.replace("cap_", "")
        environment = shlex.split(service["Environment"].replace("\n", " "))
        return [*CHROOT, self.folder, *CLEAN, *environment, "setpriv", f"--reuid={service['User']}",
                f"--regid={service['Group']}", "--clear-groups", "--no-new-privs", f"--bounding-set={rights}",
                f"--inh-caps={rights}", f"--ambient-caps={rights}", *shlex.split(service["ExecStart"])]
