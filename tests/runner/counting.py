"""Counts the cases of a test program. A program that is missing, crashes or takes too long has failed."""
import dataclasses
import functools
import json
import os
import pathlib
import re
import subprocess
import tempfile
from collections.abc import Mapping
from typing import Any

from runner.process import Command, Run, run

LAST_LINE = re.compile(r"^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$", re.MULTILINE)
# Lines of a program that the end of the whole run repeats.
NOTE = re.compile(r"^(?:failed|skipped|passed only at its second try): .*", re.MULTILINE)
OWN_NETWORK = ["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "-"]


@dataclasses.dataclass
class Tally:
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    processor_seconds: float = 0
    details: list[str] = dataclasses.field(default_factory=list)  # shown when the program has ended
    notes: list[str] = dataclasses.field(default_factory=list)  # shown in the last lines of the run

    def add(self, other: "Tally") -> None:
        for field in dataclasses.fields(self):
            setattr(self, field.name, getattr(self, field.name) + getattr(other, field.name))

    def text(self) -> str:
        return f"{self.passed} passed, {self.failed} failed" + (f", {self.skipped} skipped" if self.skipped else "")

    def show(self, text: str, lines_max: int = 80) -> None:
        lines = text.rstrip().splitlines()
        if len(lines) > lines_max:
            self.details.append(f"… {len(lines) - lines_max} lines above, see build/test-logs")
        self.details += lines[-lines_max:]

    def fail(self, what: str) -> "Tally":
        self.failed += 1
        self.notes.append(f"failed: {what}")
        return self

    def skip(self, what: str) -> "Tally":
        self.skipped += 1
        self.notes.append(f"skipped: {what}")
        return self


def by_exit_code(name: str, command: Command, seconds_max: float, finding: str = "") -> Tally:
    """One case: the program exits with 0. With `finding` it must print that text and exit with 1."""
    result = run(name, command, seconds_max)
    has_passed = result.code == (1 if finding else 0) and finding in result.output
    tally = Tally(passed=int(has_passed), processor_seconds=result.processor_seconds)
    if not has_passed:
        tally.show(result.output, 200)
        tally.fail(f"{name} {result.ending}" + (f", but had to print '{finding}' and exit with 1" if finding else ""))
    return tally


def by_last_line(name: str, command: Command, seconds_max: float) -> Tally:
    """A program that counts its own cases, and ends with 'N passed, N failed[, N skipped]'."""
    result = run(name, command, seconds_max)
    counts = LAST_LINE.findall(result.output)
    passed, failed, skipped = (int(count or 0) for count in counts[-1]) if counts else (0, 0, 0)
    tally = Tally(passed, failed, skipped, result.processor_seconds, notes=NOTE.findall(result.output))
    if not counts or (result.code != 0 and not failed):
        tally.fail(f"{name} {result.ending}" + ("" if counts else " before it could count its cases"))
    elif failed and not any(note.startswith("failed") for note in tally.notes):
        tally.notes.append(f"failed: {failed} of {name}")
    if tally.failed:
        tally.show(result.output, 400)
    return tally


@functools.cache
def own_network() -> list[str]:
    """The prefix that gives a program a loopback of its own, so that no other program takes the ports that it has
    chosen for its servers. Empty where namespaces are not allowed."""
    allowed = os.geteuid() == 0 and subprocess.run([*OWN_NETWORK, "true"], capture_output=True, check=False).returncode == 0
    return OWN_NETWORK if allowed else []


def by_gtest(name: str, program: pathlib.Path, chosen: str = "", environment: Mapping[str, str] | None = None) -> Tally:
    """A GoogleTest program, in which every TEST is a case. `chosen` is GoogleTest's filter."""
    with tempfile.TemporaryDirectory() as folder:
        report = pathlib.Path(folder) / "report.json"
        command = [*own_network(), program, f"--gtest_output=json:{report}", f"--gtest_filter={chosen or '*'}"]
        result = run(name, command, 1800, environment)
        return _count_gtest(name, result, json.loads(report.read_text()) if report.exists() else None)


def _count_gtest(name: str, result: Run, report: dict[str, Any] | None) -> Tally:
    tally = Tally(processor_seconds=result.processor_seconds)
    cases = [(f"{suite['name']}.{case['name']}", case) for suite in (report or {}).get("testsuites", [])
             for case in suite["testsuite"]]
    for label, case in cases:
        if case.get("failures"):
            tally.fail(f"{name} {label}").details.append(f"FAIL {label}")
            for failure in case["failures"]:
                tally.show(failure["failure"])
        elif case["result"] == "SKIPPED":
            tally.skip(f"{name} {label} " + " ".join(why.get("message", "") for why in case.get("skipped", [])))
        elif case["result"] == "COMPLETED":
            tally.passed += 1
    if contract := _contract_text([case for _, case in cases]):
        tally.details.append(f"the contract of a lease store: {contract}")
    if report is None or (result.code != 0 and not tally.failed):
        tally.show(result.output)
        tally.fail(f"{name} {result.ending} " + ("although no case failed" if report else "before it could count its cases"))
    return tally


def _contract_text(cases: list[dict[str, Any]]) -> str:
    """How many cases of the store's contract passed on each kind of database; empty if there are none."""
    stores: dict[str, list[bool]] = {}
    for case in cases:
        _, one_of_several, store = case["name"].rpartition("/")
        if one_of_several and pathlib.Path(case.get("file", "")).name.startswith(("contract_", "sql_commit_")):
            stores.setdefault(store, []).append(case["result"] == "COMPLETED" and not case.get("failures"))
    return ", ".join(f"{store} {sum(passed)} of {len(passed)}" for store, passed in stores.items())
