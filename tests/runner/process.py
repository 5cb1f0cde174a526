"""Runs one program with a time limit, keeps its output in a log, and measures its processor time."""
import contextlib
import dataclasses
import os
import pathlib
import re
import signal
import subprocess
import threading
from collections.abc import Mapping, Sequence

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
BIN = ROOT / "build" / "bin"
LOGS = ROOT / "build" / "test-logs"
# After SIGTERM, a system test has namespaces and a database to take down.
CLEAN_UP_SECONDS = 20

Command = Sequence[object]

_running: set[int] = set()
_interrupted = threading.Event()


@dataclasses.dataclass
class Run:
    code: int
    output: str
    ending: str  # such as "exited with 1"
    processor_seconds: float  # with those of the descendants that it waited for


def _signal_group(group: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, number)


def interrupt_by_signals() -> None:
    """Makes SIGTERM and a closed terminal act like Ctrl-C."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)


def interrupt_all() -> None:
    """Asks every running program to end, and starts no more."""
    _interrupted.set()
    for group in list(_running):
        _signal_group(group, signal.SIGTERM)


def run(name: str, command: Command, seconds_max: float, environment: Mapping[str, str] | None = None,
        logged: bool = True) -> Run:
    """Ends the program's whole process group when its time is over. Unless `logged`, it prints to our own output."""
    if _interrupted.is_set():
        return Run(1, "", "was not started", 0)
    LOGS.mkdir(parents=True, exist_ok=True)
    log = LOGS / (re.sub(r"[^\w.-]+", "_", name) + ".log")
    with open(log, "wb") as file:
        try:
            process = subprocess.Popen([str(word) for word in command], cwd=ROOT, stdin=subprocess.DEVNULL,
                                       stdout=file if logged else None, stderr=subprocess.STDOUT,
                                       env={**os.environ, **(environment or {})}, start_new_session=True)
        except OSError as error:
            return Run(1, "", f"cannot be started: {error}", 0)
    _running.add(process.pid)
    ended, late = threading.Event(), threading.Event()

    def watch() -> None:
        for patience, number in ((seconds_max, signal.SIGTERM), (CLEAN_UP_SECONDS, signal.SIGKILL)):
            if ended.wait(patience):
                return
            late.set()
            _signal_group(process.pid, number)

    threading.Thread(target=watch, daemon=True).start()
    _, status, usage = os.wait4(process.pid, 0)
    ended.set()
    _running.discard(process.pid)
    code = process.returncode = os.waitstatus_to_exitcode(status)
    ending = f"died of signal {-code}" if code < 0 else f"exited with {code}"
    if late.is_set():
        code, ending = -signal.SIGTERM, f"was stopped after {seconds_max:g} s"
    return Run(code, log.read_text(errors="replace"), ending, usage.ru_utime + usage.ru_stime)
