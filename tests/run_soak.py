#!/usr/bin/env python3
"""Runs what is too long for `./dev test`, part by part, and ends with "N passed, N failed", counting steps.
Each case that could not run is listed, and counts as skipped.

With the defaults it takes more than a day on two cores, most of it for fuzzing. Name parts to run only those.
The part `quick` runs only if it is named.
After an interruption, --resume leaves out the steps that have passed on the same code with the same options.
"""
import argparse
import re
import signal
import sys
from collections.abc import Iterator

from runner import mysql_server
from runner.counting import own_network
from runner.process import BIN, ROOT, Command, interrupt_all, interrupt_by_signals, run, wait_for_interrupted
from runner.steps import Soak, Step, code_under_test
from runner.suites import PYTHON, unit_folders

HOUR = 3600
SYSTEM = [PYTHON, "tests/system/run.py", "--once"]
FRESH_MACHINE = "tests/debian/fresh_machine.sh"
RELEASES = ("4936358", "6d43541", "123f42b5", "d9622beb")
KEA3 = ROOT / "build" / "kea3"
PASSED_STEPS = ROOT / "build" / "soak-passed.json"
SANITIZERS = ("asan", "tsan")
# The system cases that `quick` runs with each sanitizer: those in which most threads meet, or strangers' input is read.
SANITIZED_SHARE = ("week.two_minutes", "control.", "hostile_packets.", "dns_updates.", "events_receivers.", "hooks.", "scripts.",
                   "following.", "lease_queries.", "reconnect.", "lease_lists.", "crashes.")
Options = argparse.Namespace


def building(name: str, *command: object) -> Step:
    return Step(name, command, 3 * HOUR, builds=True)


def gtest(program: object, chosen: str = "*") -> Command:
    return [*own_network(), program, "--gtest_brief=1", f"--gtest_filter={chosen}"]


def stores(options: Options) -> Iterator[Step]:
    """every unit test and talk on every store; long races"""
    everything = {"LEASEHOLD_SOAK": "1"}
    for folder in unit_folders():
        yield Step(f"{folder}_tests", gtest(BIN / f"{folder}_tests"), environment=everything)
    yield Step("talks", [*own_network(), BIN / "talks"], environment=everything)
    yield Step(f"a race of {options.race_rounds} rounds for each writer", gtest(BIN / "store_tests", "*Writers.*"), 2 * HOUR,
               {**everything, "LEASEHOLD_RACE_ROUNDS": str(options.race_rounds)})
    yield Step(f"checkpoints beside writers for {options.checkpoint_seconds} s", gtest(BIN / "store_tests", "SqliteCheckpoint.*"),
               600 + options.checkpoint_seconds, {"LEASEHOLD_CHECKPOINT_SECONDS": str(options.checkpoint_seconds)})
    yield Step("an upgrade killed at every moment", gtest(BIN / "admin_tests", "*KilledUpgrade*"), 3 * HOUR,
               {**everything, "LEASEHOLD_KILL_STRIDE": "1"})


def mysql(_: Options) -> Iterator[Step]:
    """the tests of the suite `mysql`, on MySQL 8.4"""
    for program, chosen in mysql_server.TESTS.items():
        yield Step(f"{program} on MySQL {mysql_server.OLDER}", gtest(BIN / program, chosen), obstacle=mysql_server.install(),
                   environment={"LEASEHOLD_MYSQL": str(mysql_server.folder())})


def sanitized_system(preset: str, *names: str) -> Iterator[Step]:
    yield building(f"{preset}: build the programs", "./dev", "build", preset, "programs", "dhcpload", "session_settings")
    programs = {"LEASEHOLD_BIN": str(ROOT / "build" / preset / "bin")}
    yield Step(f"{preset}: system cases", [*SYSTEM, "--jobs", "4", "--suite", "system", *names], 2 * HOUR, programs)
    if not names:
        yield Step(f"{preset}: a bad week on each database", [*SYSTEM, "--suite", "week"], HOUR,
                   {**programs, "WEEK_MINUTES": "5"})


def sanitizers(_: Options) -> Iterator[Step]:
    """the system cases, short bad weeks and the unit tests, with the address and thread sanitizers"""
    for preset in SANITIZERS:
        yield from sanitized_system(preset)
        # The simulator switches stacks, which neither sanitizer follows. It has only one thread anyway.
        programs = [f"{folder}_tests" for folder in unit_folders() if folder != "sim"]
        yield building(f"{preset}: build the tests", "./dev", "build", preset, *programs)
        for program in programs:
            yield Step(f"{preset}: {program}", gtest(ROOT / "build" / preset / "bin" / program),
                       environment={"TSAN_OPTIONS": f"suppressions={ROOT}/tests/system/lab/false_races.txt"})


def includes(_: Options) -> Iterator[Step]:
    """each file of the programs compiles by itself, without the includes of its batch"""
    yield Step("the preset dev", ["./dev", "build", "dev", "programs"], 3 * HOUR)


def mutations(_: Options) -> Iterator[Step]:
    """every rule of mutations.txt is switched off, and its talk must fail"""
    yield Step("all mutations", [PYTHON, "tests/talks/mutate.py"], 2 * HOUR)


def simulator(options: Options) -> Iterator[Step]:
    """many seeds of every scenario"""
    yield Step(f"{options.seeds} seeds of each scenario",
               [BIN / "simulate", "--scenario", "all", "--seeds", f"1..{options.seeds}"], 600 + 10 * options.seeds)
    seeds = 20 * options.seeds
    yield Step(f"{seeds} seeds of revisions", [BIN / "simulate", "--scenario", "revisions", "--seeds", f"1..{seeds}"],
               600 + seeds // 2)


def system(options: Options) -> Iterator[Step]:
    """long system cases, the others on further databases, and repeated kills; some need Docker"""
    yield building("install PowerDNS", "./dev", "setup", "pdns-server", "pdns-backend-sqlite3")
    yield Step("the cases of the suite soak", [*SYSTEM, "--jobs", "3", "--suite", "soak"], 2 * HOUR)
    yield Step("the cases that compare rates, and so must run alone", [*SYSTEM, "--jobs", "1", "--suite", "rates"])
    for number in range(1, options.kills + 1):
        yield Step(f"kill {number} of {options.kills}", [*SYSTEM, "--suite", "system", "killed"])
    yield Step(f"databases killed {options.kills} times in a row", [*SYSTEM, "--jobs", "1", "the_server_is_killed"],
               600 + 240 * options.kills, {"LAB_KILLS": str(options.kills)})
    yield Step("an import of 10,000 leases of Kea", [*SYSTEM, "--jobs", "1", "leases_that_kea_gave"],
               environment={"LEASEHOLD_KEA_LEASES": "10000"})


def week(options: Options) -> Iterator[Step]:
    """a cluster with every feature on, under seeded faults; odd seeds use PostgreSQL, and even ones MariaDB"""
    yield building(f"{RELEASES[-1]}: build", "tests/released/build.sh", RELEASES[-1])
    for seed in options.week_seeds:
        settings = {"WEEK_SEED": str(seed), "WEEK_MINUTES": str(options.week_minutes),
                    "LEASEHOLD_RELEASE": str(ROOT / "build" / "released" / RELEASES[-1])}
        yield Step(f"the bad week of seed {seed}", [*SYSTEM, "--suite", "week", "[postgres]" if seed % 2 else "[mariadb]"],
                   HOUR + 60 * options.week_minutes, settings)


def replicas(options: Options) -> Iterator[Step]:
    """Patroni, failovers to replicas that lag, and the recipe for two hosts; installs Patroni and etcd"""
    cases = [*SYSTEM, "--jobs", "1", "--suite", "replicas"]
    yield building("install Patroni and etcd", "./dev", "setup", "patroni", "etcd-server", "etcd-client")
    yield building("build the package", "./dev", "package")
    yield Step("the pages' commands", [*cases, "setup_scripts.", "patroni_page.", "two_hosts."])
    yield Step("replicas that lag", [*cases, "[patroni]", "[postgres]", "[mariadb]"], HOUR + 300 * options.kills,
               {"LAB_KILLS": str(options.kills)})
    yield Step("a replica of MySQL", [*cases, "[mysql]"], obstacle=mysql_server.install(),
               environment={"LEASEHOLD_MYSQL": str(mysql_server.folder())})


def manual(_: Options) -> Iterator[Step]:
    """the manual's start pages that need several hosts, Kea or Docker"""
    yield building("build the package", "./dev", "package")
    yield Step("the pages' commands", [*SYSTEM, "--jobs", "1", "--suite", "manual"])


def released(_: Options) -> Iterator[Step]:
    """the transcripts and configurations of each release on today's programs, and an upgrade of its serving cluster"""
    for commit in RELEASES:
        tree = {"LEASEHOLD_RELEASE": str(ROOT / "build" / "released" / commit)}
        yield building(f"{commit}: build", "tests/released/build.sh", commit)
        yield Step(f"{commit}: transcripts", gtest(BIN / "control_tests", "*ReleasedTranscript*"), environment=tree)
        yield Step(f"{commit}: configurations and upgrades", [*SYSTEM, "--suite", "released"], environment=tree)


def answers_of_kea3() -> Iterator[Step]:
    yield building("install Kea 3", "tests/debian/install_kea.sh", "testing", KEA3)
    yield Step("the answers of Kea 3", [*SYSTEM, "--suite", "system", "diff_kea", "classes_kea", "dns_from_kea"],
               environment={"LEASEHOLD_KEA": str(KEA3)})


def kea3(_: Options) -> Iterator[Step]:
    """answers and speed beside the Kea 3 of Debian testing"""
    peer = {"LEASEHOLD_KEA": str(KEA3)}
    yield from answers_of_kea3()
    yield Step("the same rows for reports, and the same DNS zones", [*SYSTEM, "--suite", "kea3"], environment=peer)
    yield Step("a short bench", ["./dev", "bench", "leases", "--runs", "1", "--seconds", "2", "--db", "postgresql,memfile"],
               environment=peer)
    yield Step("a short bench of DNS updates", ["./dev", "bench", "dns", "--runs", "1", "--names", "5000"], environment=peer)


def debian13(_: Options) -> Iterator[Step]:
    """the demo, the package and all tests on a bare Debian 13"""
    # The demo comes first, so that it finds only the packages that it installs itself.
    yield Step("Debian 13", [FRESH_MACHINE, "trixie", "./dev demo && ./dev package && ./dev test"], 3 * HOUR)


def testing(_: Options) -> Iterator[Step]:
    """the programs on a bare Debian testing, and a lease on PostgreSQL and on MariaDB"""
    packages = "python3 iproute2 procps udhcpc postgresql mariadb-server"
    command = f"./dev programs && ./dev setup {packages} && tests/system/one_lease.py"
    yield Step("Debian testing", [FRESH_MACHINE, "testing", command])


def image(_: Options) -> Iterator[Step]:
    """the Dockerfile compiles the programs, on Debian 12 and 13; needs Docker"""
    yield Step("images from source", [*SYSTEM, "--jobs", "1", "--suite", "image"], 2 * HOUR)


def tidy(_: Options) -> Iterator[Step]:
    """clang-tidy on all new code"""
    yield Step("clang-tidy", [PYTHON, "tests/tidy/clang_tidy.py", "--all"], 2 * HOUR)


def analyzer(_: Options) -> Iterator[Step]:
    """the same with clang's static analyzer, which takes hours"""
    yield Step("clang-tidy", [PYTHON, "tests/tidy/clang_tidy.py", "--all", "--analyzer"], 12 * HOUR)


def fuzz(options: Options) -> Iterator[Step]:
    """every fuzz target, one after the other"""
    targets = len(list((ROOT / "tests" / "fuzz").glob("fuzz_*.cpp")))
    yield building("build the fuzz targets", "./dev", "build", "fuzz")
    yield Step(f"{options.fuzz_seconds} s for each fuzz target", [PYTHON, "tests/run_fuzz.py", options.fuzz_seconds],
               targets * (options.fuzz_seconds + 120))


def quick(_: Options) -> Iterator[Step]:
    """a share of every kind of check, within 75 minutes after the builds; it has its own sizes"""
    small = Options(seeds=60, week_seeds=range(1, 3), week_minutes=3, fuzz_seconds=10)
    for part in (tidy, simulator, released, week):
        yield from part(small)
    for preset in SANITIZERS:
        yield from sanitized_system(preset, *SANITIZED_SHARE)
    yield from answers_of_kea3()
    yield from fuzz(small)


PARTS = {part.__name__: part
         for part in (quick, stores, mysql, mutations, simulator, system, week, replicas, manual, released, kea3, debian13,
                      testing, image, sanitizers, includes, tidy, analyzer, fuzz)}
# These build what they need by themselves.
WITHOUT_RELEASE_BUILD = {"debian13", "testing", "includes", "tidy", "analyzer", "fuzz"}


def seed_range(text: str) -> range:
    if not (found := re.fullmatch(r"(\d+)(?:\.\.(\d+))?", text)):
        raise argparse.ArgumentTypeError(f"expected a seed such as 7, or a range such as 1..20, but got '{text}'")
    if not (seeds := range(int(found[1]), int(found[2] or found[1]) + 1)):
        raise argparse.ArgumentTypeError(f"{text} has no seed; write the lower one first")
    return seeds


def count(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("expected at least 1")
    return int(text)


def parse_options() -> Options:
    parser = argparse.ArgumentParser(prog="./dev soak", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
                                     epilog="parts:\n" + "\n".join(f"  {name:<12}{part.__doc__}" for name, part in PARTS.items()))
    parser.add_argument("--fuzz-seconds", type=count, default=3600, help="for each target (3600)")
    parser.add_argument("--seeds", type=count, default=500, help="for each of the simulator's scenarios (500)")
    parser.add_argument("--race-rounds", type=count, default=5000, help="for each of eight writers (5000)")
    parser.add_argument("--checkpoint-seconds", type=count, default=600,
                        help="of writers and checkpoints on one SQLite file (600)")
    parser.add_argument("--kills", type=count, default=10, help="how often the system tests with a kill are repeated (10)")
    parser.add_argument("--week-seeds", type=seed_range, default="1..20", metavar="N[..M]", help="of the bad week (1..20)")
    parser.add_argument("--week-minutes", type=count, default=10, help="for each of those seeds (10)")
    parser.add_argument("--resume", action="store_true", help="leave out the steps that have passed")
    parser.add_argument("parts", nargs="*", metavar="PART", help="only these")
    options = parser.parse_args()
    if unknown := [name for name in options.parts if name not in PARTS]:
        parser.error(f"no part '{unknown[0]}'; there are {' '.join(PARTS)}")
    return options


def main() -> int:
    options = parse_options()
    parts = options.parts or [name for name in PARTS if name != "quick"]
    interrupt_by_signals()
    if run("soak", ["./dev", "setup", "--quiet"], HOUR, shown=True).code != 0:
        return 1
    soak = Soak(PASSED_STEPS, code_under_test(), options.resume)
    try:
        if set(parts) - WITHOUT_RELEASE_BUILD:
            soak.run_part("build", [building("everything", "./dev", "build")])
        for part in [] if soak.tally.failed else parts:
            soak.run_part(part, PARTS[part](options))
    except KeyboardInterrupt:
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        interrupt_all()
        print("interrupted; waiting for the step to clean up. To go on, repeat the command with --resume", flush=True)
        wait_for_interrupted()
        return 130
    print(", ".join(f"{minutes:.0f} minutes of {what}" for what, minutes in soak.minutes.items()))
    print(*soak.tally.notes, soak.tally.text(), sep="\n")
    return 1 if soak.tally.failed else 0


if __name__ == "__main__":
    sys.exit(main())
