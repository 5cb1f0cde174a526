"""Runs the steps of `./dev soak`, and remembers those that have passed."""
import contextlib
import dataclasses
import hashlib
import json
import os
import pathlib
import re
import time
from collections.abc import Iterable

from runner.changes import git_lines
from runner.counting import LAST_LINE, Tally
from runner.process import ROOT, Command, run

# As our own runners and GoogleTest say it.
SKIPPED = re.compile(r"^(?:skipped: (.*)|\[  SKIPPED \] (\d+ tests?)\b.*)", re.MULTILINE)
NO_GTEST_RAN = re.compile(r"^\[=+\] 0 tests from 0 test suites ran", re.MULTILINE)
# A step ends even if the soak is killed.
WITH_PARENT = ["setpriv", "--pdeathsig", "TERM"]
# These variables change what a step checks.
SETTINGS = ("LEASEHOLD_", "WEEK_", "LAB_")


@dataclasses.dataclass
class Step:
    name: str
    command: Command
    seconds_max: float = 3600
    environment: dict[str, str] = dataclasses.field(default_factory=dict)
    builds: bool = False  # or installs: it checks nothing
    obstacle: str = ""  # why this machine cannot run it


def code_under_test() -> str:
    """Differs whenever a file of the work tree does, or a setting that the steps inherit."""
    new_files = [(name, (ROOT / name).read_bytes()) for name in git_lines("ls-files", "--others", "--exclude-standard")
                 if (ROOT / name).is_file()]
    settings = sorted(setting for setting in os.environ.items() if setting[0].startswith(SETTINGS))
    state = git_lines("rev-parse", "HEAD"), git_lines("diff", "--binary", "HEAD"), new_files, settings
    return hashlib.sha256(repr(state).encode()).hexdigest()


class Soak:
    def __init__(self, record: pathlib.Path, code: str, resumes: bool) -> None:
        self.record, self.code, self.resumes = record, code, resumes
        # By a step's fingerprint: the cases that it skipped.
        self.passed: dict[str, list[str]] = {}
        with contextlib.suppress(FileNotFoundError, ValueError):
            self.passed = json.loads(record.read_text())
        self.tally = Tally()
        self.minutes = {"builds": 0.0, "checks": 0.0}

    def run_part(self, part: str, steps: Iterable[Step]) -> None:
        is_built = True
        for step in steps:
            title = f"{part}: {step.name}"
            if step.obstacle:
                self.tally.skip(f"{title}: {step.obstacle}")
            elif step.builds:
                is_built = self.run_step(title, step)
            elif is_built:
                self.run_step(title, step)
            else:
                self.tally.skip(f"{title}: its build has failed")

    def run_step(self, title: str, step: Step) -> bool:
        """Returns False if it failed."""
        fingerprint = hashlib.sha256(repr((step, self.code)).encode()).hexdigest()
        # A build is repeated, because its folder may be gone.
        if self.resumes and fingerprint in self.passed and not step.builds:
            print(f"==> soak: {title}: passed before", flush=True)
            skipped, has_checked = self.passed[fingerprint], True
        else:
            self.remember(fingerprint, None)
            if (output := self.output_of(title, step)) is None:
                self.tally.fail(title)
                return False
            skipped, counts = ["".join(groups) for groups in SKIPPED.findall(output)], LAST_LINE.findall(output)
            has_checked = not (skipped and counts and counts[-1][0] == "0")
            self.remember(fingerprint, skipped if has_checked else None)
        for what in skipped:
            self.tally.skip(f"{title}: {what}")
        self.tally.passed += has_checked and not step.builds
        return True

    def output_of(self, title: str, step: Step) -> str | None:
        """Runs the step, and shows its output meanwhile. Returns None if it failed."""
        print(f"==> soak: {title}", flush=True)
        start = time.monotonic()
        result = run(f"soak {title}", [*WITH_PARENT, *step.command], step.seconds_max, step.environment, shown=True)
        seconds = time.monotonic() - start
        failure = result.ending if result.code != 0 else "found no test" if NO_GTEST_RAN.search(result.output) else ""
        verdict = f"FAILED, it {failure}" if failure else "done"
        print(f"==> soak: {title}: {verdict} ({seconds:.0f} s)", flush=True)
        self.minutes["builds" if step.builds else "checks"] += seconds / 60
        return None if failure else result.output

    def remember(self, fingerprint: str, skipped: list[str] | None) -> None:
        self.passed.pop(fingerprint, None)
        if skipped is not None:
            self.passed[fingerprint] = skipped
        self.record.parent.mkdir(exist_ok=True)
        part = self.record.with_suffix(".part")
        part.write_text(json.dumps(self.passed))
        part.rename(self.record)
