"""Today's programs beside those of the release in LEASEHOLD_RELEASE, which tests/released/build.sh has made."""
import json
import os
import pathlib
import re
import subprocess
from collections.abc import Iterator

from health.test_health import cluster, get, start
from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import acks, expect, nothing_lost
from lab.control import ask_unix
from lab.installs.released import admin, restore
from lab.programs import LEASEHOLD, ROOT


def release() -> pathlib.Path:
    expect("LEASEHOLD_RELEASE" in os.environ, "run this by ./dev soak released")
    return pathlib.Path(os.environ["LEASEHOLD_RELEASE"])


def configurations() -> Iterator[pathlib.Path]:
    for pattern in ("tests/configurations*/*", "tests/released/interface/keywords-*", "tests/system/data/*.conf",
                    "docker/**/*.yaml", "packaging/*.yaml"):
        yield from sorted(release().glob(pattern))


def schema_of_release() -> int:
    return len(list(release().glob("migrations/0*"))) - 1


def restore_database_of_release(lab: Lab, kind: str) -> None:
    restore(lab.database, pathlib.Path(ROOT) / "tests" / "released" / f"schema-{schema_of_release()}", kind)


def loads(program: object, file: pathlib.Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([str(program), "-t", file], capture_output=True, text=True, check=False, cwd=file.parent)


@case(suite="released")
def test_configurations_that_the_release_loads_still_load() -> None:
    good = [file for file in configurations() if loads(release() / "bin" / "leasehold", file).returncode == 0]
    expect(len(good) > 40, f"the release loads only {len(good)} configurations")
    for file in good:
        today = loads(LEASEHOLD, file)
        expect(today.returncode == 0, f"{file}: {today.stdout}{today.stderr}")


def documents() -> Iterator[dict]:
    """Each configuration that is JSON apart from its comment lines, also with a log outside of Kea's folders."""
    for file in configurations():
        try:
            document = json.loads(re.sub(r"(?m)^\s*//.*", "", file.read_text("utf-8")))
        except ValueError:
            continue
        yield document
        if "Dhcp4" in document:
            log = {"name": "kea-dhcp4", "output_options": [{"output": "/var/log/dhcp.log"}]}
            yield {**document, "Dhcp4": {**document["Dhcp4"], "loggers": [log]}}


@case(suite="released")
def test_configurations_that_pass_config_test_of_the_release_still_pass() -> None:
    with Lab() as lab:
        settings, socket = lab.configuration(), f"{lab.directory}/control"
        settings["Dhcp4"]["control-socket"] = {"socket-type": "unix", "socket-name": socket}
        pathlib.Path(lab.database.file).unlink(missing_ok=True)  # the release makes its own
        frontend = lab.frontend(settings)
        answers = []
        for program in (release() / "bin" / "leasehold", LEASEHOLD):
            frontend.program = program
            frontend.start()
            answers.append([ask_unix(socket, "config-test", arguments=document) for document in documents()])
            frontend.stop()
        # The first release wrongly passed interfaces and addresses that the host lacks, which config-set refused.
        passed = [today for then, today in zip(*answers)
                  if then["result"] == 0 and not today["text"].startswith("interfaces-config.interfaces: ")]
        expect(len(passed) > 40, f"only {len(passed)} pass with the release")
        expect(all(today["result"] == 0 for today in passed), f"{[today for today in passed if today['result']][:5]}")


@case("sqlite", "postgres", "mariadb", suite="released")
def test_a_serving_cluster_is_upgraded_one_frontend_at_a_time(database: str) -> None:
    with Lab(database, clients="10.0.0.0/16", pool_size=20_000) as lab:
        restore_database_of_release(lab, database)
        frontends = [lab.frontend() for _ in range(3)]
        for frontend in frontends:
            frontend.program = release() / "bin" / "leasehold"
            frontend.start()
        lab.start_relay()
        capture = lab.capture()
        load = lab.perfdhcp(rate=30, clients=15_000, patient=True)

        def everybody_serves() -> None:
            """Each frontend gives new leases, so they agree on who answers whom."""
            before = len(acks(capture.messages()))
            until(lambda: len({ack.server_id for ack in acks(capture.messages())[before:]}) == 3, PATIENCE,
                  "an ACK of each frontend")

        everybody_serves()
        admin(lab.database, "db-upgrade")
        everybody_serves()
        for frontend in frontends:
            expect(frontend.stop() == 0, f"{frontend.name} did not end well")
            frontend.program = LEASEHOLD
            frontend.start().knows(*(other for other in frontends if other is not frontend))
            everybody_serves()
        load.stop()
        capture.stop()
        ours = [lease for lease in lab.database.leases() if lab.in_pool(lease.address)]
        print(f"{nothing_lost(capture.messages(), ours)} leases")


@case("postgres", suite="released")
def test_no_renewals_from_memory_while_a_frontend_of_the_release_serves_without_one_link(database: str) -> None:
    with Lab(database) as lab:
        restore_database_of_release(lab, database)
        earlier, settings = lab.frontend(), lab.configuration()
        earlier.program = release() / "bin" / "leasehold"
        earlier.host.ip("link add usb0 up type veth peer name usb1", "link set usb1 up", "address add 10.9.0.1/24 dev usb0")
        settings["Dhcp4"]["interfaces-config"]["interfaces"].append("usb0")
        earlier.configure(settings)
        earlier.start()
        admin(lab.database, "db-upgrade")
        renews = start(lab, serve_during_outage="renewals").knows(earlier)

        def serves(name: str) -> bool:
            return any(one["name"] == name and one["serving"] for one in cluster(renews)["members"])

        until(lambda: serves(earlier.name), PATIENCE, "the earlier frontend to serve", pause=0.1)
        earlier.host.ip("link set usb0 down")
        # The first release does not watch its interfaces.
        until(lambda: schema_of_release() == 5 or not serves(earlier.name), PATIENCE, "it to miss its link", pause=0.1)
        lab.database.host.ip(f"route add blackhole {renews.address}")
        until(lambda: get(renews, "/readyz") == "it has no session with its database\n", PATIENCE,
              "the upgraded frontend to leave the renewals to the other", pause=0.1)
        earlier.stop()
        until(lambda: get(renews, "/readyz") == "ok\n", PATIENCE, "the last frontend to be ready for renewals", pause=0.1)
