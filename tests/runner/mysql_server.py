"""A real MySQL for tests. Debian has none: it comes from conda-forge, where micromamba is installed."""

import os
import pathlib
import shutil
import subprocess
import threading

from runner.process import ROOT

VERSION = "8.4"
INSTALL_SECONDS_MAX = 600

_installing = threading.Lock()


def folder() -> pathlib.Path:
    """The folder that LEASEHOLD_MYSQL names, or a default. That of root must be readable by the user mysql."""
    given = os.environ.get("LEASEHOLD_MYSQL")
    if given:
        return pathlib.Path(given)
    parent = pathlib.Path("/opt") if os.geteuid() == 0 else ROOT / "build"
    return parent / f"leasehold-mysql-{VERSION}"


def install() -> str:
    """Installs MySQL if it is missing. Returns why that is impossible, or an empty string."""
    with _installing:
        return _install()


def _install() -> str:
    place = folder()
    if (place / "bin" / "mysqld").exists():
        return ""
    if shutil.which("micromamba") is None:
        return f"no MySQL: install micromamba, or name the folder of MySQL {VERSION} by LEASEHOLD_MYSQL"
    try:
        made = subprocess.run(
            ["micromamba", "create", "--yes", "--prefix", str(place), "--channel", "conda-forge", "--override-channels",
             f"mysql-server={VERSION}", f"mysql-client={VERSION}"],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=INSTALL_SECONDS_MAX,
            umask=0o022)  # the user mysql reads it
    except subprocess.TimeoutExpired:
        return f"micromamba did not install MySQL within {INSTALL_SECONDS_MAX} s"
    if made.returncode == 0:
        return ""
    return "micromamba cannot install MySQL: " + " ".join((made.stdout + made.stderr).splitlines()[-3:])
