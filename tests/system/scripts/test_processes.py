"""The frontend's threads and processes: at its limit of tasks, and as process 1 of a container."""
import glob
import os
import pathlib
import signal

from events.site import EventsLab
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.dns.devices import device
from lab.dns.site import Settings, wait_for_both
from lab.frontend import Frontend, with_hosts_file
from lab.process import run, text_of
from lab.programs import copy_of
from scripts.recording import write_program

WEBHOOK = {"name": "inventory", "url": "http://localhost:8080/"}
# The limit counts all tasks of a user, and does not bind root. So each run has a user of its own.
USER = 100000 + os.getpid()
AS_USER = ["setpriv", f"--reuid={USER}", f"--regid={USER}", "--clear-groups", "--pdeathsig", "KILL"]


def unprivileged_frontend(lab: EventsLab, settings: Settings) -> Frontend:
    frontend = lab.frontend(lab.with_socket(settings, 1))
    frontend.host.setting("ipv4/ip_unprivileged_port_start", 0)
    frontend.prefix, frontend.program = AS_USER, copy_of(frontend.program, lab.directory)
    for path in (lab.directory, *glob.glob(f"{lab.database.configuration()['name']}*", root_dir=lab.directory)):
        os.chown(os.path.join(lab.directory, path), USER, USER)
    return frontend


def limit_tasks(frontend: Frontend, count: int) -> None:
    run(*AS_USER, "prlimit", f"--pid={frontend.process.pid}", f"--nproc={count}:")


@case("sqlite")
def test_a_frontend_without_further_threads_refuses_reloads_and_serves_on(database: str) -> None:
    with EventsLab(database) as lab:
        settings = lab.subscribed(WEBHOOK)
        frontend = wait_for_both(unprivileged_frontend(lab, settings).launch())
        relay = lab.devices()
        limit_tasks(frontend, 1)
        relay.lease(device(4, 1, "one"))
        frontend.process.wait_for("LEASEHOLD_EVENTS_FAILED.*cannot start a thread")
        expect(len(lab.command("device-search", {"text": "one"})["leases"]) == 1, "the search does not find the lease")

        additions = {
            "event-subscribers": [WEBHOOK, {**WEBHOOK, "name": "second"}],
            "dhcp-ddns": {"enable-updates": True},
            "packet-hook": {"socket": os.path.join(lab.directory, "hook"), "on-failure": "continue"},
            "hooks-libraries": [{"library": "libdhcp_run_script.so", "parameters": {"name": "/bin/true"}}]}
        for key, value in additions.items():
            frontend.configure(lab.with_socket({**settings, "Dhcp4": {**settings["Dhcp4"], key: value}}, 1))
            answer = ask_unix(lab.socket_of(1), "config-reload")
            expect(answer["result"] == 1 and "cannot start a thread" in answer["text"], f"a reload with {key}: {answer}")
        relay.lease(device(4, 2, "two"), device(6, 2, "two"))

        limit_tasks(frontend, 200)
        lab.reload({**settings, "Dhcp4": {**settings["Dhcp4"], **additions}})
        frontend.process.wait_for(f"{lab.directory}/hook.*trying again")
        lab.receiver(frontend.host)
        lab.command("events-test", {"name": "second"})
        until(lambda: "status 401" in str(lab.subscriber_status("second")), PATIENCE, "the new subscriber to reach its URL")


@case("postgres", "mariadb", suite="soak")
def test_a_frontend_without_further_threads_reconnects_when_it_gets_some(database: str) -> None:
    """The database has a name, because only its lookup needs a thread."""
    with EventsLab(database) as lab:
        hosts, settings = pathlib.Path(lab.directory) / "hosts", lab.subscribed()
        hosts.write_text(f"{lab.database.configuration()['host']} database.test\n")
        for section in settings.values():
            section["lease-database"]["host"] = "database.test"
        frontend = unprivileged_frontend(lab, settings)
        frontend.prefix = [*with_hosts_file(hosts), *AS_USER]
        wait_for_both(frontend.launch())
        relay = lab.devices()
        limit_tasks(frontend, 1)
        lab.database.crash()
        frontend.process.wait_for("DB_RECONNECT_ATTEMPT_FAILED.*cannot start a thread")
        lab.database.start()
        limit_tasks(frontend, 200)
        relay.lease(device(4, 1, "one"))


@case("sqlite")
def test_a_start_with_too_few_threads_names_the_limit(database: str) -> None:
    with EventsLab(database) as lab:
        settings = lab.subscribed(WEBHOOK)
        settings["Dhcp4"]["lease-database"]["retry-on-startup"] = settings["Dhcp6"]["lease-database"]["retry-on-startup"] = False
        frontend = unprivileged_frontend(lab, settings)
        for count in range(1, 40):
            # The leak sanitizer would need one more task at the exit.
            frontend.prefix = ["env", "LSAN_OPTIONS=detect_leaks=0", "prlimit", f"--nproc={count}", *AS_USER]
            process = frontend.launch().process
            until(lambda one=process: not one.alive or "DHCP4_STARTED" in one.output(), PATIENCE, "the start or the end")
            if process.alive:
                return
            expect(process.wait() == 1 and "thread" in process.output(), f"with {count} tasks: {process.output()[-300:]}")
        expect(False, "the frontend never started")


def children_of(pid: int) -> list[int]:
    return [int(child) for path in glob.glob(f"/proc/{pid}/task/*/children") for child in text_of(path).split()]


@case("sqlite")
def test_process_1_reaps_what_scripts_leave_behind_and_keeps_their_statuses(database: str) -> None:
    with EventsLab(database) as lab:
        marks = os.path.join(lab.directory, "marks")
        script = write_program(os.path.join(lab.directory, "script"),
                               f"#!/bin/sh\n(sleep 0.1; echo >>{marks}) >/dev/null 2>&1 &\nexit 3\n")
        settings = lab.subscribed()
        settings["Dhcp4"]["hooks-libraries"] = [{"library": "libdhcp_run_script.so", "parameters": {"name": script}}]
        frontend = lab.frontend(settings)
        # LeakSanitizer looks up the threads in /proc, so that must be the namespace's own.
        frontend.prefix = ["unshare", "--pid", "--fork", "--mount-proc", "--kill-child"]
        first, = children_of(wait_for_both(frontend.launch()).process.pid)
        lab.devices().lease(*(device(4, number, "pc") for number in range(1, 21)))
        until(lambda: text_of(marks).count("\n") >= 20, PATIENCE, "the background jobs")
        until(lambda: not children_of(first), PATIENCE, "the frontend to reap them")
        frontend.process.wait_for("LEASEHOLD_SCRIPT_FAILED.*status 3")
        os.kill(first, signal.SIGTERM)
        expect(frontend.process.wait() == 0, "the frontend did not stop cleanly")
