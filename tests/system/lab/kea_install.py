"""Which Kea the tests and benches run, and what its version requires.

LEASEHOLD_KEA names a folder made by tests/debian/install_kea.sh. Without it, the machine's Kea runs."""
import functools
import glob
import os
import re
import shutil
from typing import Any

from lab.process import LabError, run

FOLDER = os.path.abspath(os.environ["LEASEHOLD_KEA"]) if os.environ.get("LEASEHOLD_KEA") else None
PROGRAMS = os.path.join(FOLDER, "bin") if FOLDER else "/usr/sbin:/usr/bin"
# Debian's folder depends on the processor.
HOOKS = os.path.join(FOLDER, "hooks") if FOLDER else "/usr/lib/*/kea/hooks"
DATABASE_HOOKS = {"postgresql": "pgsql", "mysql": "mysql"}


def has(name: str) -> bool:
    return shutil.which(name, path=PROGRAMS) is not None


def program(name: str) -> str:
    """The path of kea-dhcp4, kea-admin, perfdhcp, ...; LabError if it is missing."""
    path = shutil.which(name, path=PROGRAMS)
    if path:
        return path
    if FOLDER:
        raise LabError(f"LEASEHOLD_KEA: {PROGRAMS} has no {name}. Run: tests/debian/install_kea.sh RELEASE {FOLDER}")
    raise LabError(f"{name} is not installed: run ./dev setup")


@functools.cache
def version() -> str:
    """Such as "3.0.4"."""
    said = run(program("kea-dhcp4"), "-v")
    found = re.search(r"\d+\.\d+\.\d+", said)
    if not found:
        raise LabError(f"expected a version from kea-dhcp4 -v, got {said!r}")
    return found.group()


def series() -> tuple[int, ...]:
    """The first two numbers of the version, for comparisons: (3, 0)."""
    return tuple(int(number) for number in version().split(".")[:2])


def hook(name: str) -> str:
    """The path of a hook library, such as "lease_cmds". If it is missing, Kea says so when it starts."""
    file = f"libdhcp_{name}.so"
    return os.path.realpath(next(iter(glob.glob(os.path.join(HOOKS, file))), file))


def radius_dictionary() -> str:
    return os.path.join(os.path.join(FOLDER, "root") if FOLDER else "/", "etc/kea/radius/dictionary")


def make_directory(path: str) -> str:
    """A folder for the files of one server. Since 2.6.3, Kea requires this mode of the folder of its socket."""
    os.makedirs(path, exist_ok=True)
    os.chmod(path, 0o750)
    return path


def environment(directory: str) -> dict[str, str]:
    """Keeps all files of a server in `directory`. Since 2.6.3, Kea refuses paths outside these folders."""
    names = ("PIDFILE_DIR", "LOCKFILE_DIR", "DHCP_DATA_DIR", "LOG_FILE_DIR", "LEGAL_LOG_DIR", "CONTROL_SOCKET_DIR",
             "HOOK_SCRIPTS_PATH")
    return {f"KEA_{name}": directory for name in names}


def adapted(section: str, settings: dict[str, Any], directory: str) -> dict[str, Any]:
    """The settings of Dhcp4 or Dhcp6 as this version needs them, with a control socket in `directory`."""
    result = {**settings, "control-socket": {"socket-type": "unix", "socket-name": os.path.join(directory, "control")}}
    if series() < (3, 0) and not result.get("cache-threshold"):
        result.pop("cache-threshold", None)  # it refuses 0, which is its default
    if series() < (2, 6) and section == "Dhcp6":
        result["data-directory"] = directory  # for its DUID
    backend = DATABASE_HOOKS.get(result["lease-database"]["type"])
    if series() >= (3, 0) and backend:
        result["hooks-libraries"] = [{"library": hook(backend)}, *result.get("hooks-libraries", [])]
    return result
