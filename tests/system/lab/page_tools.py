"""Installs the tools that check and test the web page into frontend/page/node_modules, and bundles its tests."""
import fcntl
import pathlib

from lab.process import run
from lab.programs import ROOT

PAGE = pathlib.Path(ROOT) / "frontend" / "page"
MODULES = PAGE / "node_modules"
BUILT_TESTS = MODULES / ".tests"


def is_older(made: pathlib.Path, sources: list[pathlib.Path]) -> bool:
    return not made.exists() or any(source.stat().st_mtime > made.stat().st_mtime for source in sources)


def prepare() -> None:
    """Does nothing if all is up to date. Several processes may call it at once."""
    installed, bundled = MODULES / ".installed", MODULES / ".bundled"
    with open(PAGE / "package.json", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if is_older(installed, [PAGE / "package-lock.json"]):
            run("npm", "ci", "--prefer-offline", "--no-audit", "--no-fund", cwd=PAGE, seconds=600)
            installed.touch()
        if is_older(bundled, [*PAGE.glob("test/*"), *PAGE.glob("src/**/*.ts")]):
            run("npm", "run", "build-tests", cwd=PAGE)
            bundled.touch()
