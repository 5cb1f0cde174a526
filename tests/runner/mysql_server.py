"""A real MySQL for tests. Debian has none: it comes from conda-forge, where micromamba is installed."""

import os
import pathlib
import shutil
import subprocess
import threading

from runner.process import ROOT

# The suite `mysql` runs on the newest 9.x, and the soak on the older long-term release too.
OLDER, NEWEST = "8.4", "9"
INSTALL_SECONDS_MAX = 600
# The tests of MariaDB in which MySQL may differ, by program.
TESTS = {"store_tests": "*Contract*/MariaDb:*Registry*/MariaDb:Deadlock*/MariaDb:MariaDbPlan*:MariaDbServer*-*Galera*",
         "admin_tests": "On/Reservation*/MariaDb:On/MigratorTest*/MariaDb:Recipes*MariaDb*:On/Check*/MariaDb:"
                        "On/ReportViews*/MariaDb:Databases/Backup*/MariaDb:Databases/Restore*/MariaDb-*Galera*"}

_installing = threading.Lock()


def folder(version: str = OLDER) -> pathlib.Path:
    """The folder that LEASEHOLD_MYSQL names, or a default. That of root must be readable by the user mysql."""
    given = os.environ.get("LEASEHOLD_MYSQL")
    if given:
        return pathlib.Path(given)
    parent = pathlib.Path("/opt") if os.geteuid() == 0 else ROOT / "build"
    return parent / f"leasehold-mysql-{version}"


def install(version: str = OLDER) -> str:
    """Installs MySQL if it is missing. Returns why that is impossible, or an empty string."""
    with _installing:
        return _install(version)


def _install(version: str) -> str:
    place = folder(version)
    if (place / "bin" / "mysqld").exists():
        return ""
    if shutil.which("micromamba") is None:
        return f"no MySQL: install micromamba, or name the folder of MySQL {version} by LEASEHOLD_MYSQL"
    try:
        made = subprocess.run(
            ["micromamba", "create", "--yes", "--prefix", str(place), "--channel", "conda-forge", "--override-channels",
             f"mysql-server={version}", f"mysql-client={version}"],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=INSTALL_SECONDS_MAX,
            umask=0o022)  # the user mysql reads it
    except subprocess.TimeoutExpired:
        return f"micromamba did not install MySQL within {INSTALL_SECONDS_MAX} s"
    if made.returncode == 0:
        return ""
    return "micromamba cannot install MySQL: " + " ".join((made.stdout + made.stderr).splitlines()[-3:])
