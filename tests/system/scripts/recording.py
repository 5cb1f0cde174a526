"""Plays exchanges, records the calls of a script, and reads legal logs."""
import glob
import os
import time

from lab.differential import Conversation
from lab.process import PATIENCE, text_of, until

Call = dict[str, str]
SCRIPT = """#!/bin/sh
{{ echo "POINT=$1"; env; }} >{folder}/$$.part && mv {folder}/$$.part {folder}/$(date +%s%N).$$.call
"""
# The shell sets the first two, and the others come from the server's own environment.
NOT_COMPARED = ("PWD", "_", "PATH", "LANG", "TZ")


def exchange(talk: Conversation, line: str) -> None:
    """A frontend ignores a release that may be older than the lease. On a busy machine it cannot tell for one that
    follows the lease at once, so such a message waits a little."""
    if line.startswith(("RELEASE", "DECLINE")):
        old_enough = time.monotonic() + 0.5
        until(lambda: time.monotonic() > old_enough, PATIENCE, "the lease to age")
    talk.say(line)
    talk.hear()


def write_program(path: str, text: str) -> str:
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    os.chmod(path, 0o755)
    return path


class Recorder:
    def __init__(self, folder: str) -> None:
        os.makedirs(folder, exist_ok=True)
        self.folder = folder
        self.script = write_program(os.path.join(folder, "record.sh"), SCRIPT.format(folder=folder))

    def calls(self) -> list[Call]:
        """The variables of each call that has ended, oldest first. POINT is the argument."""
        return [{name: value for name, _, value in (line.partition("=") for line in text_of(path).splitlines())
                 if name not in NOT_COMPARED} for path in sorted(glob.glob(f"{self.folder}/*.call"))]

    def has(self, point: str, value: str) -> bool:
        return any(call["POINT"] == point and value in call.values() for call in self.calls())


def legal_lines(folder: str, base_name: str = "kea-legal") -> list[str]:
    return [line for path in sorted(glob.glob(f"{folder}/{base_name}.*.txt")) for line in text_of(path).splitlines()]
