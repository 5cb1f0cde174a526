"""--profile: which programs and libraries use the machine during the load, by perf."""
import argparse
import collections
import contextlib
import os
import shutil
import signal
from typing import Iterator

from lab.process import PATIENCE, LabError, Process, run, until
from rig import table

SHARE_MIN = 0.3  # percent; smaller libraries count only in their program's total


def add_option(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--profile", action="store_true",
                        help="run perf during the load, and print the machine's time by program and library")


def require_perf() -> None:
    if not shutil.which("perf"):
        raise LabError("--profile needs perf, which is not installed. Debian's package is linux-perf")


@contextlib.contextmanager
def recording(file: str) -> Iterator[None]:
    with contextlib.suppress(FileNotFoundError):
        os.unlink(file)
    # Unlike a count of cycles, the clock also runs while a processor is idle.
    perf = Process("perf", ["perf", "record", "-a", "-e", "cpu-clock", "-F", "997", "--no-buildid", "-o", file], file + ".log")
    try:
        until(lambda: not perf.alive or os.path.exists(file) and os.path.getsize(file), PATIENCE, "perf to start")
        if not perf.alive:
            raise LabError(f"perf cannot record on this machine: {perf.output()[-2000:]}")
        yield
    finally:
        perf.stop(signal.SIGINT)


def report(file: str) -> str:
    return shares(run("perf", "report", "-i", file, "--stdio", "-q", "-n", "--sort", "comm,dso", "-t", "\t", seconds=300))


def shares(text: str) -> str:
    """A table of the lines of `perf report`: percent, samples, program and library, separated by tabs."""
    programs: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for line in text.splitlines():
        words = [word.strip() for word in line.split("\t")]
        if len(words) >= 4 and words[1].isdigit():
            programs["idle" if words[2] == "swapper" else words[2]][words[3]] += int(words[1])
    total = sum(sum(libraries.values()) for libraries in programs.values())
    rows = []
    for program, libraries in sorted(programs.items(), key=lambda item: -sum(item[1].values())):
        parts = [(program, "", sum(libraries.values()))]
        parts += [("", library, count) for library, count in libraries.most_common() if program != "idle"]
        rows += [[name, library, 100 * count / total] for name, library, count in parts if 100 * count / total >= SHARE_MIN]
    return table.text(["program", "library", "% of the machine"], rows)
