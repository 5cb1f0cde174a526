#!/usr/bin/env python3
"""Tests of `./dev` and its runner: a run that should fail does, and its last lines say why."""
import contextlib
import io
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))

from runner import suites  # noqa: E402 (the path comes first)
from runner.counting import Tally, by_exit_code, by_last_line  # noqa: E402
from runner.process import ROOT  # noqa: E402
from runner.schedule import Schedule  # noqa: E402
from runner.steps import Soak, Step, code_under_test  # noqa: E402
from talks.mutate import fault_of_finding  # noqa: E402


def counted(script: str, seconds_max: float = 120) -> Tally:
    return by_last_line("runner-test-sample", ["sh", "-c", script], seconds_max)


class Counting(unittest.TestCase):
    def test_a_program_that_counts_nothing_has_failed(self) -> None:
        self.assertEqual(counted("true").text(), "0 passed, 1 failed")

    def test_a_crash_after_the_last_line_is_a_failure(self) -> None:
        tally = counted("echo 3 passed, 0 failed; kill -KILL $$")
        self.assertEqual((tally.text(), tally.notes), ("3 passed, 1 failed", ["failed: runner-test-sample died of signal 9"]))

    def test_a_program_that_takes_too_long_fails_even_if_it_then_ends_well(self) -> None:
        tally = counted("trap 'echo 1 passed, 0 failed; exit 0' TERM; sleep 600 & wait", 0.2)
        self.assertEqual(tally.failed, 1)
        self.assertIn("was stopped after 0.2 s", tally.notes[0])

    def test_a_second_try_is_kept_for_the_last_lines(self) -> None:
        tally = counted("echo passed only at its second try: a.b; echo 2 passed, 0 failed")
        self.assertEqual((tally.text(), tally.notes), ("2 passed, 0 failed", ["passed only at its second try: a.b"]))

    def test_a_program_that_must_fail_has_to_do_so_for_the_right_reason(self) -> None:
        scripts = ("echo found", "echo other; exit 1", "echo found; exit 2", "echo found; exit 1")
        passed = [by_exit_code("runner-test-sample", ["sh", "-c", script], 120, finding="found").passed for script in scripts]
        self.assertEqual(passed, [0, 0, 0, 1])

    def test_the_bad_week_catches_a_mutation_only_by_the_violation_that_it_causes(self) -> None:
        findings = ("", "Violation: seed 1: P8: a client gets no lease", "Violation: seed 1: P9: the zones lack a name")
        self.assertEqual([not fault_of_finding({"finds": "P9:"}, found) for found in findings], [False, False, True])

    def test_a_system_case_has_priority_over_the_programs_that_it_starts(self) -> None:
        def niceness(script: str) -> list[str]:
            return subprocess.check_output([sys.executable, "-c", script], cwd=f"{ROOT}/tests/system", text=True).split()

        if subprocess.run(["nice", "-n", "-1", "true"], capture_output=True, check=False).stderr:
            self.skipTest("needs CAP_SYS_NICE")
        own, childs = niceness("import os, run; os.nice(-os.nice(0)); run.run_before_children(); "
                               "print(os.nice(0), flush=True); os.system('nice')")
        self.assertEqual((own, childs), ("-10", "0"))

    def test_processor_time_includes_children(self) -> None:
        burn = f"{sys.executable} -c 'import time\nwhile time.process_time() < 0.2: pass'; true"
        self.assertGreaterEqual(counted(burn).processor_seconds, 0.19)


class Choosing(unittest.TestCase):
    def test_names_belong_to_the_suite_before_them(self) -> None:
        chosen = suites.parse_words(["unit", "server", "Responder*", "talks"])
        self.assertEqual(chosen, {"unit": ("server", "Responder*"), "talks": ()})

    def test_a_folder_needs_only_its_own_program(self) -> None:
        self.assertEqual(suites.unit(suites.Choice(("server", "Responder*"))).targets, ["server_tests"])

    def test_a_misspelt_name_is_refused(self) -> None:
        self.assertRaises(suites.UsageError, suites.parse_words, ["units"])
        self.assertRaises(suites.UsageError, suites.unit, suites.Choice(("sever",)))
        self.assertRaises(suites.UsageError, suites.talks, suites.Choice(("no such talk",)))

    def test_a_suite_in_which_no_case_ran_has_failed(self) -> None:
        with contextlib.redirect_stdout(io.StringIO()):
            total = Schedule({"unit": suites.Plan([], {"nothing": Tally})}, quick=False).run()
        self.assertEqual(total.notes, ["failed: unit has no case of that name"])

    def test_without_docker_compose_is_skipped_unless_it_is_required(self) -> None:
        with mock.patch.dict(os.environ, PATH=""):
            optional, required = (suites.compose(suites.Choice(required=must)).jobs["compose"]() for must in (False, True))
        self.assertEqual((optional.text(), required.text()), ("0 passed, 0 failed, 1 skipped", "0 passed, 1 failed"))
        self.assertIn("apt-get install docker.io", optional.notes[0])


class WithoutApt(unittest.TestCase):
    def setup_with(self, *tools: str, flags: str = "", node: str = "v26.0.0",
                   **variables: str) -> subprocess.CompletedProcess[str]:
        """Runs `./dev setup` on a system that has only these tools, and those of any Unix."""
        with tempfile.TemporaryDirectory() as folder:
            for tool in ("bash", "dirname", "readlink", "sort", "c++", "pkg-config", *tools):
                os.symlink(str(shutil.which(tool)), f"{folder}/{tool}")
            stub = pathlib.Path(folder, "node")
            stub.write_text(f"#!/bin/sh\necho {node}\n")
            stub.chmod(0o755)
            environment = {"PATH": folder, "CXXFLAGS": flags, "LEASEHOLD_TOOLCHAIN": folder, **variables}
            return subprocess.run([ROOT / "dev", "setup"], env=environment, capture_output=True, text=True, check=False)

    def test_it_goes_on_if_the_libraries_are_there(self) -> None:
        for compiler in ("", "c++ -O2"):
            done = self.setup_with("cmake", "ninja", "npm", CXX=compiler)
            self.assertEqual(done.returncode, 0, done.stderr)

    def test_it_refuses_a_relative_folder_for_the_tools(self) -> None:
        done = self.setup_with("cmake", "ninja", "npm", LEASEHOLD_TOOLCHAIN="tools")
        self.assertEqual(done.returncode, 2)
        self.assertIn("expected an absolute path", done.stderr)

    def test_it_names_a_tool_that_is_too_old_or_missing(self) -> None:
        for done, complaint in ((self.setup_with("cmake", "ninja", "npm", node="v9.11.2"), "26 or later, and found 9.11.2"),
                                (self.setup_with("cmake", "ninja"), "npm and nodejs 26 or later, and found none"),
                                (self.setup_with("ninja"), "cmake 4.4 or later, and found none")):
            self.assertEqual(done.returncode, 1)
            self.assertIn(complaint, done.stderr)

    def test_it_names_what_is_missing(self) -> None:
        done = self.setup_with("cmake", flags="-nostdinc")
        self.assertEqual(done.returncode, 1)
        self.assertIn("ninja (Debian's package: ninja-build)", done.stderr)
        self.assertIn("<pqxx/pqxx> (Debian's package: libpqxx-dev)", done.stderr)
        self.assertNotIn("pkg-config", done.stderr)


class Toolchain(unittest.TestCase):
    def install(self, folder: str, tool: str) -> subprocess.CompletedProcess[str]:
        """The program `true` stands in for micromamba."""
        return subprocess.run([ROOT / "packaging/install_tool.sh", "true", folder, tool], capture_output=True, text=True,
                              check=False)

    def test_it_leaves_a_folder_with_other_files_alone(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            os.mkdir(f"{folder}/cmake")
            self.assertIn("holds other files", self.install(folder, "cmake=4.4").stderr)
            self.assertEqual(os.listdir(folder), ["cmake"])

    def test_several_tools_share_its_own_folder(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            for tool in ("cmake=4.4", "nodejs=26"):
                self.assertEqual(self.install(f"{folder}/new", tool).returncode, 0)
            self.assertLessEqual({"cmake", "node"}, set(os.listdir(f"{folder}/new/bin")))

    def test_a_build_folder_with_an_old_compiler_is_configured_afresh(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            for name in ("dev", "CMakePresets.json", "packaging/toolchain.cmake"):
                shutil.copy(ROOT / name, folder)
            old = pathlib.Path(folder, "old-g++")
            old.write_text('#!/bin/sh\n[ "$1" = -dumpfullversion ] && echo 12.2.0 || exec g++ "$@"\n')
            old.chmod(0o755)
            for lines, variables in (("", {"CXX": str(old)}), ("include(toolchain.cmake)", {})):
                pathlib.Path(folder, "CMakeLists.txt").write_text(f"cmake_minimum_required(VERSION 4.4)\nproject(p CXX)\n{lines}")
                done = subprocess.run([f"{folder}/dev", "build-targets", "programs"], env={**os.environ, **variables},
                                      capture_output=True, text=True, check=False, timeout=120)
                self.assertEqual(done.returncode, 0, done.stdout)


class Package(unittest.TestCase):
    def test_it_installs_git_which_gives_the_package_its_version(self) -> None:
        stubs = {"dpkg-query": 'for package; do [ "$package" = git ] || echo "installed $package"; done',
                 **dict.fromkeys(("env", "sudo", "cmake"), 'echo "$0 $*"; exit 1')}
        with tempfile.TemporaryDirectory() as folder:
            for name, script in stubs.items():
                stub = pathlib.Path(folder, name)
                stub.write_text(f"#!/bin/sh\n{script}\n")
                stub.chmod(0o755)
            done = subprocess.run(["bash", shutil.copy(ROOT / "dev", folder), "package"], capture_output=True, text=True,
                                  env={"PATH": f"{folder}:{os.environ['PATH']}"}, check=False, timeout=120)
        self.assertIn("install-packages git\n", done.stdout)


class SoakSteps(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))

    def soak(self, *steps: Step, code: str = "a", resumes: bool = False) -> str:
        soak = Soak(self.folder / "record", code, resumes)
        soak.run_part("part", steps)
        return soak.tally.text()

    def test_it_resumes_only_on_the_same_code_and_forgets_a_step_that_has_failed_since(self) -> None:
        once = Step("once", ["mkdir", self.folder / "made"])
        self.assertEqual(self.soak(once), "1 passed, 0 failed")
        self.assertEqual(self.soak(once, resumes=True), "1 passed, 0 failed")
        self.assertEqual(self.soak(once, code="b", resumes=True), "0 passed, 1 failed")
        self.assertEqual(self.soak(once), "0 passed, 1 failed")
        self.assertEqual(self.soak(once, resumes=True), "0 passed, 1 failed")

    def test_skipped_cases_are_counted_even_after_resuming(self) -> None:
        some, none = (Step("step", ["printf", f"skipped: a case\\n{count} passed, 0 failed, 1 skipped\\n"]) for count in (3, 0))
        for resumes in (False, True):
            self.assertEqual(self.soak(some, none, resumes=resumes), "1 passed, 0 failed, 2 skipped")

    def test_old_programs_are_not_tested_after_a_failed_build(self) -> None:
        self.assertEqual(self.soak(Step("build", ["false"], builds=True), Step("test", ["true"])),
                         "0 passed, 1 failed, 1 skipped")

    def test_a_step_that_cannot_run_here_is_skipped(self) -> None:
        self.assertEqual(self.soak(Step("test", ["true"], obstacle="no server")), "0 passed, 0 failed, 1 skipped")

    def test_a_filter_that_matches_no_test_fails(self) -> None:
        step = Step("test", ["echo", "[==========] 0 tests from 0 test suites ran. (0 ms total)"])
        self.assertEqual(self.soak(step), "0 passed, 1 failed")

    def test_a_build_is_no_passed_check(self) -> None:
        self.assertEqual(self.soak(Step("build", ["true"], builds=True)), "0 passed, 0 failed")

    def test_other_programs_are_other_code(self) -> None:
        before = code_under_test()
        with mock.patch.dict(os.environ, LEASEHOLD_BIN=str(self.folder)):
            self.assertNotEqual(code_under_test(), before)

    def test_a_damaged_record_is_an_empty_one(self) -> None:
        (self.folder / "record").write_text("{")
        self.assertEqual(self.soak(Step("test", ["true"]), resumes=True), "1 passed, 0 failed")


class Arguments(unittest.TestCase):
    def test_what_would_check_nothing_is_refused(self) -> None:
        for command, complaint in (("./dev soak week --week-seeds 5..1", "no seed"),
                                   ("./dev soak week --week-seeds 7..", "such as 1..20"),
                                   ("./dev soak week --week-seeds=-1", "such as 1..20"),
                                   ("env WEEK_MINUTES=ten tests/system/run.py --list nosuchcase", "no case is named"),
                                   ("./dev soak week --week-minutes 0", "at least 1"),
                                   ("tests/run_fuzz.py 0", "at least 1"),
                                   ("tests/system/run.py --list week. nosuchcase", "no case is named nosuchcase"),
                                   ("tests/talks/mutate.py --check renew nosuchword", "no rule or test has nosuchword")):
            done = subprocess.run(command.split(), cwd=ROOT, capture_output=True, text=True, check=False, timeout=120)
            self.assertNotEqual(done.returncode, 0, command)
            self.assertIn(complaint, done.stdout + done.stderr)

    def test_help_neither_installs_nor_builds(self) -> None:
        for command in ("setup", "build", "programs", "package", "docs", "fuzz", "format", "soak", "bench leases", "bench rows"):
            done = subprocess.run(["bash", "-x", "dev", *command.split(), "--help"], cwd=ROOT, capture_output=True, text=True,
                                  check=True, timeout=120)
            self.assertNotRegex(done.stderr, r"(?m)^\++ (dpkg-query|cmake)", command)


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    failed = len(result.failures) + len(result.errors)
    print(f"{result.testsRun - failed} passed, {failed} failed")
    sys.exit(1 if failed else 0)
