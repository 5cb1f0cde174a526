"""Builds and runs the chosen suites so that no core is idle, and reports where the time went."""
import concurrent.futures
import dataclasses
import os
import sys
import threading
import time

from runner.counting import Tally, by_exit_code
from runner.process import ROOT, interrupt_all
from runner.suites import Job, Lane, Plan


@dataclasses.dataclass
class Row:
    """A suite, or a step of the build."""
    tally: Tally = dataclasses.field(default_factory=Tally)
    start: float = float("inf")
    end: float = 0


class Schedule:
    def __init__(self, plans: dict[str, Plan], quick: bool) -> None:
        """With `quick`, files that are out of date are compiled without optimisation."""
        self.plans, self.quick = plans, quick
        self.rows: dict[str, Row] = {}
        self.lock = threading.Lock()
        self.start = time.monotonic()

    def run(self) -> Tally:
        # One job more than there are cores, because some wait for their databases.
        workers = {Lane.NETWORKS: 1, Lane.INSTALLATIONS: 1, Lane.COMPUTING: len(os.sched_getaffinity(0)) + 1}
        pools = {lane: concurrent.futures.ThreadPoolExecutor(count) for lane, count in workers.items()}
        started: dict[concurrent.futures.Future[Tally], Lane] = {}
        try:
            for step, lanes in (("programs", (Lane.NETWORKS, Lane.INSTALLATIONS)), ("tests", (Lane.COMPUTING,))):
                plans = {suite: plan for suite, plan in self.plans.items() if plan.lane in lanes}
                if not self.build(f"build {step}", sorted({target for plan in plans.values() for target in plan.targets})):
                    break
                if Lane.COMPUTING in lanes:
                    # Together, the two lanes would only slow each other down, and system tests have real timers.
                    concurrent.futures.wait([future for future, lane in started.items() if lane is Lane.NETWORKS])
                started |= {pools[plan.lane].submit(self.run_job, suite, name, job): plan.lane
                            for suite, plan in plans.items() for name, job in plan.jobs.items()}
            for future in started:
                future.result()
        finally:
            if not all(future.done() for future in started) or sys.exc_info()[0]:
                interrupt_all()
            for pool in pools.values():
                pool.shutdown(cancel_futures=True)
        return self.total()

    def build(self, step: str, targets: list[str]) -> bool:
        def job() -> Tally:
            command = [ROOT / "dev", "build-targets", *(["--quick"] if self.quick else []), "release", *targets]
            return dataclasses.replace(by_exit_code(step, command, 7200), passed=0)  # building is no test

        if not targets:
            return True
        print(f"==> {step}: started; progress is in build/logs/build-release.log", flush=True)
        return not self.run_job(step, step, job).failed

    def run_job(self, suite: str, name: str, job: Job) -> Tally:
        start = time.monotonic()
        tally = job()
        with self.lock:
            row = self.rows.setdefault(suite, Row())
            row.tally.add(tally)
            row.start, row.end = min(row.start, start), time.monotonic()
            result = tally.text() if suite in self.plans else "FAILED" if tally.failed else "done"
            print(f"==> {name}: {result} in {row.end - start:.0f} s ({tally.processor_seconds:.0f} s of processor time)")
            print("".join(f"    {line}\n" for line in tally.details), end="", flush=True)
        return tally

    def total(self) -> Tally:
        total = Tally()
        for name, row in self.rows.items():
            if name in self.plans and not (row.tally.passed or row.tally.failed or row.tally.skipped):
                row.tally.fail(f"{name} has no case of that name")
            total.add(row.tally)
        return total

    def table(self) -> str:
        """Suites overlap, so their wall times add up to more than the run took."""
        lines = [f"{'minutes':<16}{'start':>7}{'wall':>7}{'processor':>11}"]
        for name, row in sorted(self.rows.items(), key=lambda item: item[1].start):
            lines.append(f"{name:<16}{(row.start - self.start) / 60:7.1f}{(row.end - row.start) / 60:7.1f}"
                         f"{row.tally.processor_seconds / 60:11.1f}   {row.tally.text() if name in self.plans else ''}")
        processor_seconds = sum(row.tally.processor_seconds for row in self.rows.values())
        lines.append(f"{'all':<23}{(time.monotonic() - self.start) / 60:7.1f}{processor_seconds / 60:11.1f}")
        return "\n".join(line.rstrip() for line in lines)
