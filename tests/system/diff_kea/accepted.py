"""Reads accepted4.txt and accepted6.txt.

    file      heading, empty line, entries
    entry     ["[Kea " bound {", " bound} "] "] reason, then indented patterns, then an empty line
    bound     ("< " | ">= ") MAJOR "." MINOR

An entry without bounds applies to every version of Kea."""
import fnmatch
import re

from lab.process import LabError


def applies(reason: str, series: tuple[int, ...]) -> bool:
    if not reason.startswith("["):
        return True
    bounds = [re.fullmatch(r"(<|>=) (\d+)\.(\d+)", bound)
              for bound in reason.partition("]")[0].removeprefix("[Kea ").split(", ")]
    if not all(bounds):
        raise LabError(f"expected versions such as [Kea >= 2.6, < 3.0], got: {reason}")
    return all((series < (int(bound[2]), int(bound[3]))) == (bound[1] == "<") for bound in bounds if bound)


def patterns(text: str, series: tuple[int, ...]) -> list[str]:
    """The patterns of "scenario: exchange: field: Kea | Leasehold" that are accepted for this series of Kea."""
    found = []
    for entry in text.split("\n\n")[1:]:
        lines = entry.splitlines()
        own = [line.strip() for line in lines if line.startswith("    ")]
        if not own or lines[0].startswith(" "):
            raise LabError(f"expected a reason and indented patterns, got: {entry}")
        if applies(lines[0], series):
            found += own
    return found


def is_like(difference: str, pattern: str) -> bool:
    """As fnmatch, where [ stands for itself."""
    return fnmatch.fnmatchcase(difference, pattern.replace("[", "[[]"))


def compare(found: list[str], accepted: list[str]) -> tuple[list[str], list[str]]:
    """The differences that no pattern accepts, and the patterns that match no difference."""
    return ([one for one in found if not any(is_like(one, pattern) for pattern in accepted)],
            [pattern for pattern in accepted if not any(is_like(one, pattern) for one in found)])
