"""A bare Debian as a folder, installed once for each build folder, for the package's machines and for images."""
import contextlib
import fcntl
import os
import platform
from collections.abc import Iterator

from lab.process import run
from lab.programs import ROOT


def this_release() -> str:
    """Such as bookworm."""
    return platform.freedesktop_os_release()["VERSION_CODENAME"]


@contextlib.contextmanager
def bare_root(release: str = "") -> Iterator[str]:
    """Locks the folder, which callers copy and never change. Without a release, it is that of this machine."""
    release = release or this_release()
    folder = os.path.join(ROOT, "build", "debian", release)
    os.makedirs(os.path.dirname(folder), exist_ok=True)
    with open(f"{folder}.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        run(os.path.join(ROOT, "tests", "debian", "make_root.sh"), release, folder, seconds=900)
        # The mirror drops the files that an old list names.
        run("chroot", folder, "apt-get", "update", "--quiet=2", seconds=300)
        yield folder
