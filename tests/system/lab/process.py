"""Processes that end with the run: started by us, waited for with a bound, stopped by their own pid."""
import contextlib
import os
import re
import signal
import subprocess
import sys
import time

# Seconds after which a wait gives up. It only keeps a broken case from hanging, so it is far longer than a busy machine
# needs. A test that limits a time measures it, and compares it with a limit below this one.
PATIENCE = 60
CLEAN_UP_SECONDS = 5
PAUSE_MAX = 0.5
# Runs a script that needs only the standard library, and starts in a fraction of the usual time.
PYTHON = (sys.executable, "-I", "-S")


class LabError(Exception):
    """Something in the lab did not happen: what was expected, and what was seen instead."""


class BrokenPromise(LabError):
    """A failure of the product that no timing can explain."""


def until(happened, seconds, what, pause=0.01):
    """Polls `happened` until it returns something true, and returns that; LabError(what) after `seconds`.
    Pauses last at least `pause`. To save processor time, they grow with the wait and with the cost of a poll."""
    start = time.monotonic()
    while True:
        asked = time.monotonic()
        seen = happened()
        if seen:
            return seen
        if asked > start + seconds:
            raise LabError(f"waited {seconds:g} s for {what}")
        now = time.monotonic()
        time.sleep(max(pause, min(PAUSE_MAX, max((now - start) / 20, 5 * (now - asked)))))


def run(*argv, seconds=PATIENCE, check=True, **keywords):
    """Runs a short command to its end and returns its output; LabError with that output when it fails."""
    done = subprocess.run([str(word) for word in argv], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, errors="replace", timeout=seconds, check=False, **keywords)
    if check and done.returncode != 0:
        raise LabError(f"{' '.join(map(str, argv))}: exit {done.returncode}: {done.stdout.strip()}")
    return done.stdout


def text_of(path):
    """What the file holds; nothing if there is none."""
    try:
        with open(path, encoding="utf-8") as text:
            return text.read()
    except FileNotFoundError:
        return ""


def state_of(pid: int) -> str:
    """The state of a process or thread, as a letter of proc(5). It is X, dead, if there is none."""
    try:
        with open(f"/proc/{pid}/stat", encoding="ascii", errors="replace") as line:
            return line.read().rpartition(") ")[2][:1]
    except (FileNotFoundError, ProcessLookupError):
        return "X"


def runs(pid):
    """Whether the process exists and is not a zombie."""
    return state_of(pid) not in ("Z", "X")


class Process:
    """One program, its output in one log file. The kernel ends it when the run itself dies
    (PDEATHSIG), so that nothing is left behind even after kill -9 of the run.

    The prefix of setpriv and nsenter execs and does not fork: `pid` is the program's own."""
    def __init__(self, name, argv, log, namespace=None, user=None, environment=None, death_signal="KILL"):
        self.name, self.log = name, log
        prefix = ["setpriv", "--pdeathsig", death_signal]
        if namespace:
            prefix = ["nsenter", f"--net={namespace.path}", "--"] + prefix
        if user:
            prefix += ["--reuid", user, "--regid", user, "--clear-groups"]
        with open(log, "ab") as sink:
            self.log_start = sink.tell()
            self.popen = subprocess.Popen(prefix + [str(word) for word in argv], stdin=subprocess.DEVNULL,
                                          stdout=sink, stderr=subprocess.STDOUT, cwd=os.path.dirname(log),
                                          env={**os.environ, **(environment or {})})
        self.pid = self.popen.pid

    @property
    def alive(self):
        return self.popen.poll() is None

    def output(self):
        """What this process said; the log file may begin with what an earlier one said."""
        with open(self.log, "rb") as text:
            text.seek(self.log_start)
            return text.read().decode("utf-8", "replace")

    def wait_for(self, pattern, seconds=PATIENCE):
        """Waits until the log holds the regular expression; LabError when the program ends before."""
        def seen():
            has_ended = not self.alive  # asked first, because the program may print the line and end between the two
            match = re.search(pattern, self.output(), re.MULTILINE)
            if not match and has_ended:
                raise LabError(
                    f"{self.name} ended with {self.popen.returncode} before it said {pattern!r}: "
                    f"{self.output()[-2000:]}")
            return match

        return until(seen, seconds, f"{self.name} to say {pattern!r}")

    def lengthen_sleeps(self, seconds):
        """Lets the kernel wake the program so much later than it asks for. Packets still wake it at once."""
        with contextlib.suppress(OSError), open(f"/proc/{self.pid}/timerslack_ns", "w", encoding="ascii") as slack:
            slack.write(str(int(seconds * 1e9)))

    def send(self, number):
        if self.alive:
            os.kill(self.pid, number)

    def freeze(self) -> None:
        """Sends SIGSTOP and waits for its effect. On a busy machine, threads keep working for a while after kill()."""
        self.send(signal.SIGSTOP)
        until(lambda: all(state_of(int(thread)) in ("T", "Z", "X") for thread in os.listdir(f"/proc/{self.pid}/task")),
              PATIENCE, f"all threads of {self.name} to stop")

    def wait(self, seconds=PATIENCE):
        """The exit code; negative for a signal. LabError when it does not end in time."""
        try:
            return self.popen.wait(seconds)
        except subprocess.TimeoutExpired:
            raise LabError(f"{self.name} (pid {self.pid}) did not end within {seconds:g} s") from None

    def kill(self):
        """kill -9, as a power failure would."""
        self.send(signal.SIGKILL)
        self.wait()

    def stop(self, number=signal.SIGTERM, seconds=PATIENCE):
        """Asks the program to end and returns its exit code; insists with kill -9 when it does not."""
        self.send(number)
        try:
            return self.wait(seconds)
        except LabError:
            self.kill()
            raise

    def clean_up(self, number=signal.SIGTERM, seconds=CLEAN_UP_SECONDS):
        """For the end of the run: ends the program one way or the other and never complains."""
        try:
            self.stop(number, seconds)
        except LabError:
            pass
