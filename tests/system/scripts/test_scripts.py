"""run_script and legal_log in running frontends."""
import os
from typing import Any

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.conversation4 import Conversation4
from lab.conversation6 import SERVER_DUID, Conversation6
from lab.differential import ONE_THREAD
from lab.lab6 import configuration6
from lab.process import run
from lab.programs import LEASEHOLD
from lab.speaker import speaker
from scripts.recording import Recorder, exchange, legal_lines, write_program


def library(kind: str, **parameters: Any) -> dict[str, Any]:
    return {"library": f"libdhcp_{kind}.so", "parameters": parameters}


@case("sqlite", soak=("postgres", "mariadb"))
def test_a_prefix_reaches_local_and_durable_scripts_and_the_legal_log(database: str) -> None:
    with Lab(database) as lab:
        local, durable = (Recorder(os.path.join(lab.directory, name)) for name in ("local", "durable"))
        settings = configuration6(lab.database, ["clients0"])
        settings["Dhcp6"].update({"server-id": SERVER_DUID, "cache-threshold": 0.5, **ONE_THREAD, "hooks-libraries": [
            library("run_script", name=local.script), library("run_script", name=durable.script, delivery="once"),
            library("legal_log", path=lab.directory)]})
        frontend = lab.frontend(settings)
        talk = lab.own(Conversation6(speaker(lab, frontend.host), ()))
        frontend.start()
        for kind in ("REQUEST", "RENEW", "RELEASE"):
            exchange(talk, f"{kind} client=1 pd.1=2001:db8:100::/56 server=$server")

        # The renewal reuses the lease, and writes nothing.
        wanted = ["leases6_committed", "lease6_renew", "leases6_committed", "lease6_release", "leases6_committed"]
        for recorder, points in ((local, wanted), (durable, wanted[:1] + wanted[3:])):
            until(lambda one=recorder, count=len(points): len(one.calls()) >= count, PATIENCE, "the calls")
            calls = recorder.calls()
            expect(sorted(call["POINT"] for call in calls) == sorted(points), f"the calls are {calls}")
            expect(calls[0]["LEASES6_AT0_ADDRESS"] == "2001:db8:100::" and calls[0]["QUERY6_REMOTE_ADDR"] == "fe80::c",
                   f"a route cannot be made from {calls[0]}")
            expect("LEASEHOLD_NAME" not in calls[0], "the script has inherited the frontend's variables")
        until(lambda: len(legal_lines(lab.directory)) == 2, PATIENCE, "two entries")
        for line, verb in zip(legal_lines(lab.directory), ("assigned", "released")):
            expect(f"Prefix: 2001:db8:100::/56 has been {verb}" in line, line)


@case("sqlite")
def test_mistakes_impair_the_health_and_lose_no_entry(database: str) -> None:
    with Lab(database) as lab:
        script, folder, control = (os.path.join(lab.directory, name) for name in ("script", "legal", "control"))
        settings = lab.configuration()
        settings["Dhcp4"].update({"control-socket": {"socket-type": "unix", "socket-name": control}, **ONE_THREAD,
                                  "hooks-libraries": [library("run_script", name=script), library("legal_log", path=folder)]})
        frontend = lab.frontend(settings)
        said = run("sh", "-c", '"$0" -t "$1" 2>&1', LEASEHOLD, frontend.file)
        expect(f"there is no file {script}" in said and f"there is no folder {folder}" in said, f"-t says: {said}")
        frontend.start()
        talk = lab.own(Conversation4(*lab.load_host(), frontend, ()))
        exchange(talk, "REQUEST client=1 requested=192.0.2.10 server=$server")
        expect(talk.given == ["192.0.2.10"], "the client got no lease")
        status = str(ask_unix(control, "cluster-status"))
        expect(all(part in status for part in ("Impaired", f"cannot run {script}", f"cannot write to {folder}")), status)

        for key, outside in (("name", "/bin/true"), ("path", "/etc")):
            changed = library("run_script" if key == "name" else "legal_log", **{key: outside})
            answer = ask_unix(control, "config-set", arguments={"Dhcp4": {**settings["Dhcp4"], "hooks-libraries": [changed]}})
            expect(answer["result"] == 1 and outside in answer["text"], f"config-set with the {key} {outside}: {answer}")

        expect(frontend.stop() == 0, "the frontend did not stop cleanly")
        write_program(script, "#!/bin/sh\n")
        os.mkdir(folder)
        frontend.start()
        until(lambda: "192.0.2.10 has been assigned" in "".join(legal_lines(folder)), PATIENCE, "the entry that has waited")
        until(lambda: "Impaired" not in str(ask_unix(control, "cluster-status")), PATIENCE, "the health to recover", pause=0.1)
