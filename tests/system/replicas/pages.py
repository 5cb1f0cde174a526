"""Reads the blocks of a manual page that follow a line `<!-- commands: NAME -->`."""
import os
import re

from lab.process import LabError, text_of
from lab.programs import ROOT

DOCS = os.path.join(ROOT, "docs")


def block(page: str, name: str) -> str:
    found = re.search(rf"^<!-- commands: {name} -->\n```\w*\n(.*?)^```", text_of(f"{DOCS}/{page}"), re.MULTILINE | re.DOTALL)
    if not found:
        raise LabError(f"docs/{page} has no block '{name}'")
    return found[1]


def commands(page: str, name: str) -> list[tuple[str, str]]:
    """The host and the command of each line `host$ command`. The tests run as root, so `sudo` is left out."""
    lines = (line.partition("$ ") for line in block(page, name).splitlines())
    return [(host, command.removeprefix("sudo ")) for host, _, command in lines]
