#!/usr/bin/env python3
"""Builds and runs the suites, counts their cases, and ends with one line: N passed, N failed.

Names after a suite choose some of its cases. Then only what they need is built, without optimisation:

    ./dev test unit server 'Responder*'     a folder of tests/, and patterns of GoogleTest
    ./dev test talks v6/renew               parts of the names of talks
    ./dev test system failover              parts of the names of cases (tests/system/run.py --list)
    ./dev test simulator death              scenarios

The whole output of each program is kept in build/test-logs.
"""
import argparse
import contextlib
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator

from runner.process import interrupt_by_signals
from runner.schedule import Schedule
from runner.suites import FAST, SUITES, Choice, UsageError, parse_words

MEMORY_DISK = "/dev/shm"
MEMORY_DISK_BYTES_MIN = 8 << 30


@contextlib.contextmanager
def scratch_in_memory() -> Iterator[None]:
    """Moves temporary folders to memory if there is room, so that no test's database waits for a busy disk. Tests
    kill processes, never the machine, so they cannot tell the difference."""
    usable = os.access(MEMORY_DISK, os.W_OK) and not os.statvfs(MEMORY_DISK).f_flag & os.ST_NOEXEC
    if not usable or shutil.disk_usage(MEMORY_DISK).free < MEMORY_DISK_BYTES_MIN or os.environ.keys() & {"TMPDIR", "LAB_KEEP"}:
        yield
        return
    with tempfile.TemporaryDirectory(prefix="lh.", dir=MEMORY_DISK, ignore_cleanup_errors=True) as folder:
        os.chmod(folder, 0o1777)  # database servers run as users of their own
        os.environ["TMPDIR"] = folder
        yield


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev test", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--fast", action="store_true", help=f"without root or servers: {' '.join(FAST)}, on memory and SQLite")
    parser.add_argument("--require", action="append", default=[], choices=("compose", "mysql"),
                        help="this suite fails where it would be skipped")
    parser.add_argument("words", nargs="*", metavar="SUITE [NAME...]", help=f"only these: {' '.join(SUITES)}")
    options = parser.parse_intermixed_args()
    try:
        chosen = parse_words(options.words) or dict.fromkeys(FAST if options.fast else SUITES, ())
        plans = {name: suite(Choice(chosen[name], options.fast, name in options.require))
                 for name, suite in SUITES.items() if name in chosen}
    except UsageError as error:
        parser.error(str(error))
    interrupt_by_signals()
    # The package and the image must hold optimised programs.
    schedule = Schedule(plans, quick=all(chosen.values()) and not chosen.keys() & {"package", "compose"})
    try:
        with scratch_in_memory():
            total = schedule.run()
    except KeyboardInterrupt:
        print("interrupted", file=sys.stderr)
        return 130
    print("", schedule.table(), "", *sorted(total.notes, key=lambda note: not note.startswith("skipped")), total.text(), sep="\n")
    return 1 if total.failed else 0


if __name__ == "__main__":
    sys.exit(main())
