"""The suites of `./dev test`. Each says what must be built for it, and which jobs it consists of."""
import dataclasses
import enum
import fnmatch
import shutil
import subprocess
import sys
from collections.abc import Callable
from functools import partial

from runner import mysql_server
from runner.counting import Tally, by_exit_code, by_gtest, by_last_line, own_network
from runner.process import BIN, ROOT

PYTHON = sys.executable
Job = Callable[[], Tally]


class UsageError(Exception):
    pass


@dataclasses.dataclass(frozen=True)
class Choice:
    """What the command line says about one suite."""
    names: tuple[str, ...] = ()  # empty: all of its cases
    fast: bool = False
    required: bool = False  # it fails where it would be skipped


class Lane(enum.Enum):
    """The first two need only the programs, and run while the tests are compiled."""
    NETWORKS = enum.auto()
    INSTALLATIONS = enum.auto()
    COMPUTING = enum.auto()


@dataclasses.dataclass
class Plan:
    targets: list[str]
    jobs: dict[str, Job]
    lane: Lane = Lane.COMPUTING


def unavailable(choice: Choice, why: str) -> Tally:
    return Tally().fail(why) if choice.required else Tally().skip(why)


def tidy(_: Choice) -> Plan:
    checks: list[tuple[str, Callable[..., Tally], list[str]]] = [
        ("tidy_test", by_last_line, ["tests/tidy/tidy_test.py"]),
        ("runner_test", by_last_line, ["tests/runner/runner_test.py"]),
        ("rfc_map_test", by_exit_code, ["tests/tidy/rfc_map_test.py"]),
        ("tidy", by_exit_code, ["tests/tidy/tidy.py"]),
        ("scripts", by_exit_code, ["tests/tidy/scripts.py"]),
        ("page", by_exit_code, ["tests/tidy/page.py"]),
        ("clang-tidy", by_last_line, ["tests/tidy/clang_tidy.py"])]
    # After a change to a header that everything includes, clang-tidy checks every batch.
    return Plan([], {name: partial(count, name, [PYTHON, *words], 3600) for name, count, words in checks})


def unit_folders() -> list[str]:
    """The folders of tests/ that make a GoogleTest program. Those with databases take longest, and come first."""
    folders = {path.relative_to(ROOT / "tests").parts[0] for path in (ROOT / "tests").glob("*/**/*_test.cpp")}
    return sorted(folders, key=lambda folder: (folder not in ("admin", "store"), folder))


def unit(choice: Choice) -> Plan:
    """Names are folders, or patterns of GoogleTest. A pattern also matches behind a prefix such as `On/`."""
    folders = unit_folders()
    patterns = [name for name in choice.names if name not in folders]
    for pattern in patterns:
        if not set(pattern) & set("*?."):
            raise UsageError(f"unit: '{pattern}' is neither a folder ({' '.join(folders)}) nor a pattern like '{pattern}*'")
    chosen = ":".join(f"{pattern}:*/{pattern}" for pattern in patterns) + ("-*Postgres*:*MariaDb*" if choice.fast else "")
    programs = [f"{folder}_tests" for folder in [folder for folder in folders if folder in choice.names] or folders]
    return Plan(programs, {program: partial(by_gtest, program, BIN / program, chosen) for program in programs})


def mysql(choice: Choice) -> Plan:
    """Runs MariaDB's tests on a real MySQL, where the two may differ."""
    chosen, version = mysql_server.TESTS, mysql_server.NEWEST

    def test(program: str) -> Tally:
        if why := mysql_server.install(version):
            return unavailable(choice, f"mysql-{program}: {why}")
        return by_gtest(f"mysql-{program}", BIN / program, chosen[program],
                        {"LEASEHOLD_MYSQL": str(mysql_server.folder(version))})

    return Plan(list(chosen), {f"mysql-{program}": partial(test, program) for program in chosen})


def released(_: Choice) -> Plan:
    """What earlier releases promised to users: tests/released/interface/README.md."""
    command = [PYTHON, "tests/released/interface/interface.py"]
    return Plan(["programs"], {"released": partial(by_last_line, "released", command, 600)})


def manual(_: Choice) -> Plan:
    """The manual's samples, links and generated pages. It needs Debian's Python, which has the schema's validator."""
    return Plan(["programs", "manual_tables"], {"manual": partial(by_last_line, "manual", ["tests/manual/manual_test.py"], 600)})


def talk_files(name: str) -> list[str]:
    """The talks whose path below tests/talks contains the name, which may have wildcards."""
    folder = ROOT / "tests" / "talks"
    files = [str(path.relative_to(ROOT)) for path in sorted(folder.rglob("*.talk"))
             if fnmatch.fnmatch(f"tests/talks/{path.relative_to(folder)}", f"*{name}*")]
    if not files:
        raise UsageError(f"talks: no file below tests/talks has '{name}' in its name")
    return files


def talks(choice: Choice) -> Plan:
    files = sorted({file for name in choice.names for file in talk_files(name)})
    command = [*own_network(), BIN / "talks", "--store", "fast" if choice.fast else "all", *files]
    jobs: dict[str, Job] = {"talks": partial(by_last_line, "talks", command, 1800)}
    if not files:
        # Talks must be able to fail: with a rule switched off, its talk must notice. ./dev soak tries all rules.
        mutate = [PYTHON, "tests/talks/mutate.py", *(["--check"] if choice.fast else ["--changed", "6"])]
        jobs["mutations"] = partial(by_last_line, "mutations", mutate, 1200)
    return Plan(["talks"], jobs)


def simulator(choice: Choice) -> Plan:
    """Names are scenarios. ./dev soak runs many more seeds."""
    def simulate(name: str, *words: str, finding: str = "") -> tuple[str, Job]:
        return name, partial(by_exit_code, name, [BIN / "simulate", *words], 1800, finding)

    jobs = [simulate(f"simulate-{name}", "--scenario", name, "--seeds", "1..20") for name in choice.names or ["all"]]
    if not choice.names:
        # The oracle must be able to fail: without each of these parts, a seed must break a promise. The exit code does not
        # show that, because a scenario also fails if it never uses the part.
        scenarios = {"claim": "contention", "outbox": "everything", "revocation": "stalled-commits", "repair": "failover",
                     "ping": "hosts-in-pools", "refusal": "failover",
                     **dict.fromkeys(("revision-check", "revision-race", "revision-read"), "revisions")}
        jobs += [simulate(f"simulate-break-{part}", "--scenario", scenario, "--break", part, finding=f"FAIL {scenario}, seed ")
                 for part, scenario in scenarios.items()]
    return Plan(["simulate"], dict(jobs))


def fuzz(_: Choice) -> Plan:
    """Links every fuzz target, and replays its seeds. ./dev fuzz searches for new inputs."""
    return Plan(["fuzz_targets"], {"fuzz": partial(by_last_line, "fuzz", [PYTHON, "tests/run_fuzz.py", "--replay"], 600)})


def benches(_: Choice) -> Plan:
    """The compiled benches still build and start. ./dev bench measures."""
    return Plan(["bench", "rows"], {"bench": partial(by_exit_code, "bench", [BIN / "bench", "--benchmark_list_tests"], 600)})


def system_cases(suite: str, choice: Choice) -> Tally:
    return by_last_line(suite, [PYTHON, "tests/system/run.py", "--suite", suite, *choice.names], 3600)


def system(choice: Choice) -> Plan:
    return Plan(["programs", "dhcpload", "session_settings"], {"system": partial(system_cases, "system", choice)}, Lane.NETWORKS)


def package(choice: Choice) -> Plan:
    """The Debian package: packed, checked by lintian, and installed on a bare machine."""
    def test() -> Tally:
        tally = by_exit_code("package-build", [ROOT / "dev", "build-package"], 1200)
        if not tally.failed:
            lintian = ["lintian", "--allow-root", "--fail-on", "error", *BIN.parent.glob("leasehold_*.deb")]
            tally.add(by_exit_code("lintian", lintian, 600))
            tally.add(system_cases("package", choice))
        return tally

    return Plan(["programs"], {"package": test}, Lane.INSTALLATIONS)


def why_no_docker() -> str:
    """Empty if an engine answers."""
    if shutil.which("docker") and subprocess.run(["docker", "info"], capture_output=True, check=False).returncode == 0:
        return ""
    return ("no Docker engine answers `docker info`. Start one, or install it: "
            "apt-get install docker.io docker-compose (docs/start/containers.md)")


def compose(choice: Choice) -> Plan:
    """docker-compose.yml, with an image of the programs of this build."""
    def test() -> Tally:
        why = why_no_docker()
        return unavailable(choice, f"compose: {why}") if why else system_cases("compose", choice)

    return Plan(["programs"], {"compose": test}, Lane.INSTALLATIONS)


# Jobs of one lane start in this order, so the long ones come first.
SUITES = {suite.__name__: suite
          for suite in (system, package, compose, mysql, talks, simulator, unit, tidy, released, manual, fuzz, benches)}
FAST = ("unit", "talks", "tidy", "released", "manual")
WITH_NAMES = ("unit", "talks", "simulator", "system", "package", "compose")


def parse_words(words: list[str]) -> dict[str, tuple[str, ...]]:
    """Divides `unit server talks v6/` into suites, each with the names that follow it."""
    chosen: dict[str, tuple[str, ...]] = {}
    suite = ""
    for word in words:
        if word in SUITES:
            suite = word
            chosen.setdefault(suite, ())
        elif suite in WITH_NAMES:
            chosen[suite] += (word,)
        else:
            raise UsageError(f"no suite '{word}'; there are {' '.join(SUITES)}. Names may follow only {' '.join(WITH_NAMES)}")
    return chosen
