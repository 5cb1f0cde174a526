#!/usr/bin/env python3
"""Proves that talks can fail: switches off each rule of mutations.txt and plays its talk, which must fail.
In place of a talk, a rule may name a scenario of the simulator, unit tests, or episodes of the bad week.

Prints a line for each fault, then "N passed, N failed"; exits with 1 if anything failed.
"""
import argparse
import concurrent.futures
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))

from runner.changes import changed_files  # noqa: E402 (the path comes first)
from runner.counting import own_network  # noqa: E402
from runner.process import BIN, ROOT  # noqa: E402

SECONDS_MAX = 600  # for one step
FRONTEND = ROOT / "frontend"
KINDS = ("talk", "scenario", "test", "week")


def read_mutations():
    mutations, block = [], {}
    for number, line in enumerate((HERE / "mutations.txt").read_text(encoding="utf-8").splitlines(), 1):
        if line.startswith("#"):
            continue
        if not line.strip():
            if block:
                mutations.append(block)
            block = {}
            continue
        key, _, text = line.partition(" ")
        if key in block:
            sys.exit(f"mutations.txt:{number}: a second '{key}'; put an empty line between two rules")
        block[key] = text.strip()
        block.setdefault("number", number)
    if block:
        mutations.append(block)
    for block in mutations:
        kind = next((kind for kind in KINDS if kind in block), "talk")
        missing = {"rule", "in", "line", "off", kind, *(["finds"] if kind == "week" else [])} - block.keys()
        if missing:
            sys.exit(f"mutations.txt:{block['number']}: lacks {', '.join(sorted(missing))}")
    return mutations


def source_of(mutation):
    """frontend/domain/v4/engine4.cpp for engine4.cpp, frontend/cluster/election.cpp for cluster/election.cpp"""
    name = mutation["in"]
    if name.startswith("admin/"):
        return ROOT / name
    return FRONTEND / name if "/" in name else FRONTEND / "domain" / name


def talk_of(mutation):
    return HERE / (mutation["talk"] + ".talk")


def test_of(mutation):
    """The name of the test that must fail, its program, and the program's arguments."""
    if "scenario" in mutation:
        # The run ends at the first seed that fails.
        words = ["--scenario", mutation["scenario"], "--seeds", "1..1000"]
        return f"simulator scenario {mutation['scenario']}", "simulate", words
    if "test" in mutation:
        folder, pattern = mutation["test"].split()
        return f"test {pattern}", f"{folder}_tests", [f"--gtest_filter={pattern}"]
    if "week" in mutation:
        return f"bad week {mutation['week']}", "leasehold", []
    return f"talk {mutation['talk']}", "talks", ["--store", "memory", talk_of(mutation)]


def mutated(mutation):
    """The source with the rule switched off, or None if its line is not there exactly once."""
    source = source_of(mutation).read_text()
    if source.count(mutation["line"]) != 1:
        return None
    return source.replace(mutation["line"], mutation["off"])


def unit_of(build, source):
    """The entry of compile_commands.json that compiles the source, and the other files of its batch as #includes."""
    include = f'#include "{source}"'
    for entry in json.loads((build / "compile_commands.json").read_text()):
        if entry["file"] == str(source):
            return entry, ""
        if "/Unity/" in entry["file"] and "/tests/" not in entry["file"].removeprefix(str(build)):
            batch = Path(entry["file"]).read_text()
            if include in batch:
                return entry, batch.replace(include, "")
    sys.exit(f"mutate: {source} is not in {build}/compile_commands.json; run ./dev build")


def compile_like(entry, text, object_file):
    """Compiles the text with the entry's options, but unoptimised and without warnings. Returns the errors."""
    source = object_file.with_suffix(".cpp")
    source.write_text(text)
    words = shlex.split(entry["command"])
    words = [*words[:words.index("-o")], "-O0", "-g0", "-U_FORTIFY_SOURCE", "-w", "-c", source, "-o", object_file]
    done = subprocess.run(words, cwd=entry["directory"], capture_output=True, text=True, timeout=SECONDS_MAX)
    return (done.stderr or f"exit code {done.returncode}") if done.returncode else ""


def rest_of_batch(build, source, folder):
    """Compiles the source's batch without it, once for all its mutations. Returns the entry and the object."""
    entry, others = unit_of(build, source)
    object_file = folder / ("_".join(source.relative_to(ROOT).parts) + ".rest.o")
    if errors := compile_like(entry, others, object_file):
        sys.exit(f"mutate: the batch of {source} does not compile without it:\n{errors}")
    return entry, object_file


def link_command(build, target):
    lines = subprocess.run(["ninja", "-C", str(build), "-t", "commands", target], check=True,
                           capture_output=True, text=True).stdout.splitlines()
    words = shlex.split(lines[-1])
    words = words[next(i for i, w in enumerate(words) if w.endswith(("c++", "g++", "clang++"))):]
    end = words.index("&&") if "&&" in words else len(words)
    return words[:end]


def fault_of_text(mutation):
    if not source_of(mutation).is_file():
        return f"there is no file {mutation['in']}"
    if mutation["off"] == mutation["line"]:
        return "'off' changes nothing"
    if mutated(mutation) is None:
        return f"its line does not stand exactly once in {mutation['in']}"
    return "" if "talk" not in mutation or talk_of(mutation).exists() else f"there is no talk {talk_of(mutation).name}"


def fault_of_finding(mutation: dict[str, str], found: str) -> str:
    """A starved cluster breaks promises too, so only the violation that the rule prevents counts."""
    if not found:
        return "the bad week finds nothing without the rule"
    return "" if re.search(mutation["finds"], found) else f"the bad week fails, but not with '{mutation['finds']}': {found}"


def fault_of_week(mutation, program):
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)
        (Path(folder) / "leasehold").symlink_to(program)
        (Path(folder) / "leasehold-admin").symlink_to(BIN / "leasehold-admin")
        settings = {"LEASEHOLD_BIN": folder, "WEEK_FIRST": mutation["week"], "WEEK_MINUTES": "0"}
        done = subprocess.run([sys.executable, ROOT / "tests/system/run.py", "--once", "a_whole_week[postgres]"],
                              env={**os.environ, **settings}, capture_output=True, text=True, timeout=3 * SECONDS_MAX)
    found = next((line.strip() for line in done.stdout.splitlines() if "Violation: seed" in line), "")
    print(f"{mutation['rule']}: {found or done.stdout[-2000:]}")
    return fault_of_finding(mutation, found)


def fault_of_run(mutation, build, entry, rest):
    """Empty if the test fails with the rule switched off, else what is wrong."""
    test, target, arguments = test_of(mutation)
    object_file, program = (rest.parent / f"{mutation['number']}{end}" for end in (".o", ".talks"))
    if errors := compile_like(entry, mutated(mutation), object_file):
        return "the mutation does not compile:\n" + errors
    words = link_command(build, target)
    output = words.index("-o")
    # These objects define all that the batch does, so the linker does not take the batch from its library.
    words[output:output + 2] = [object_file, rest, "-o", program]
    done = subprocess.run(words, cwd=build, capture_output=True, text=True, timeout=SECONDS_MAX)
    if done.returncode:
        return "the mutation does not link:\n" + done.stderr
    if "week" in mutation:
        return fault_of_week(mutation, program)
    prefix = own_network() if "test" in mutation else []  # for their databases
    done = subprocess.run([*prefix, program, *arguments], cwd=ROOT, capture_output=True, timeout=SECONDS_MAX)
    program.unlink()
    object_file.unlink()
    if target == "simulate":
        # Only a broken promise counts, not a mistake in the command or a trouble that never happened.
        found = next((line for line in done.stdout.decode().splitlines() if ", seed " in line), "")
        print(f"{mutation['rule']}: {found.removeprefix('FAIL ')}")
        return "" if found else f"the {test} finds nothing without the rule"
    if not done.returncode:
        return f"the {test} passes without the rule"
    # `./dev test` plays every talk, but a unit test may fail here for a reason of its own.
    if "test" in mutation and subprocess.run([*prefix, BIN / target, *arguments], cwd=ROOT, capture_output=True,
                                             timeout=SECONDS_MAX).returncode:
        return f"the {test} fails with the rule too"
    return ""


def fault_or_timeout(mutation: dict[str, str], build: Path, entry: dict[str, str], rest: Path) -> str:
    """A test that hangs has not shown what it found, so that is a fault too."""
    try:
        return fault_of_run(mutation, build, entry, rest)
    except subprocess.TimeoutExpired as error:
        return f"trying the {test_of(mutation)[0]} took more than {error.timeout:.0f} s; bound its loops"


def faults_of_runs(mutations, build):
    sources = sorted({source_of(mutation) for mutation in mutations})
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        batches = dict(zip(sources, pool.map(lambda source: rest_of_batch(build, source, Path(folder)), sources)))
        return list(pool.map(lambda mutation: fault_or_timeout(mutation, build, *batches[source_of(mutation)]), mutations))


def of_changed_files(mutations, count):
    """The rules whose talk changed, then those whose source did. Without any, the first rule proves the method."""
    mutations = [mutation for mutation in mutations if "talk" in mutation]  # only `talks` is sure to be built
    changed = {ROOT / file for file in changed_files()}
    touched = [mutation for mutation in mutations if changed & {talk_of(mutation), source_of(mutation)}]
    return sorted(touched, key=lambda mutation: talk_of(mutation) not in changed)[:count] or mutations[:1]


def has_word(mutation, word):
    return word in mutation["rule"] or word in test_of(mutation)[0]


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--build", type=Path, default=ROOT / "build" / "release")
    parser.add_argument("--check", action="store_true", help="only check that each rule's line and talk exist")
    parser.add_argument("--changed", type=int, metavar="N", help="check all, and try at most N whose file or talk changed")
    parser.add_argument("words", nargs="*", metavar="WORD", help="only the rules or talks that contain it")
    options = parser.parse_args()
    chosen = [m for m in read_mutations() if not options.words or any(has_word(m, word) for word in options.words)]
    for word in options.words:
        if not any(has_word(mutation, word) for mutation in chosen):
            parser.error(f"no rule or test has {word}")
    faults = {mutation["number"]: fault_of_text(mutation) for mutation in chosen}
    tried = []
    if not options.check:
        tried = [mutation for mutation in chosen if not faults[mutation["number"]]]
        if options.changed:
            tried = of_changed_files(tried, options.changed)
        faults.update(zip((mutation["number"] for mutation in tried), faults_of_runs(tried, options.build.resolve())))
        print(f"{len(tried)} of {len(chosen)} rules were switched off")
    failed = [mutation for mutation in chosen if faults[mutation["number"]]]
    for mutation in failed:
        print(f"FAIL tests/talks/mutations.txt:{mutation['number']}: {mutation['rule']}: {faults[mutation['number']]}")
    # A rule passes only if it was tried. The check of all texts is one more case.
    passed = sum(not faults[mutation["number"]] for mutation in tried) + (not any(map(fault_of_text, chosen)))
    print(f"{passed} passed, {len(failed)} failed")
    return 1 if failed or not chosen else 0


if __name__ == "__main__":
    sys.exit(main())
