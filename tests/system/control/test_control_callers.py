"""Programs that people use with Kea's control API, and what others of them read in its answers."""
import json
import os
import re
import sys
from typing import Any

from lab import Lab, kea_install
from lab.cases import case
from lab.claims import expect
from lab.control import ask, ask_unix
from lab.programs import SYSTEM_TESTS

# The arguments of commands that need some. kea-shell reads them as a JSON object without its braces.
ARGUMENTS = {
    "config-write": '"filename": "written.json"',
    "lease4-add": '"ip-address": "192.0.2.90", "hw-address": "02:00:00:00:00:90"',
    "lease4-get": '"ip-address": "192.0.2.90"',
    "leases-reclaim": '"remove": false',
    "statistic-get": '"name": "pkt4-received"',
    "subnet4-get": '"id": 1',
    "subnet4-select-test": '"relay": "192.0.2.1"',
}
# They end the test's frontend, or leave it without clients.
LEFT_OUT = ("shutdown", "dhcp-disable", "ha-reset")
SHELL = os.path.join(SYSTEM_TESTS, "lab", "kea_shell.py")


def controlled(lab):
    settings = lab.configuration()
    settings["Dhcp4"]["control-sockets"] = [
        {"socket-type": "unix", "socket-name": os.path.join(lab.directory, "kea4-ctrl-socket")},
        {"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": 8000, "role": "admin"}]
    return settings


def kea_shell(lab: Lab, address: str, lines: str) -> list[Any]:
    """The answer to each line, which has the form "OPTIONS COMMAND|ARGUMENTS"."""
    path = os.path.join(lab.directory, "commands")
    with open(path, "w", encoding="utf-8") as file:
        file.write(lines + "\n")
    said = lab.router.run(sys.executable, SHELL, kea_install.program("kea-shell"), address, path)
    return [json.loads(line)[0] for line in said.splitlines()]


@case("sqlite")
def test_kea_shell_names_a_family_by_its_path(database: str) -> None:
    with Lab(database) as lab:
        frontend = lab.frontend({**controlled(lab), "Dhcp6": {}}).start()
        answers = kea_shell(lab, frontend.address, "--path service/dhcp4 config-get\n--path service/dhcp6 config-get")
        families = [answer["arguments"].keys() & {"Dhcp4", "Dhcp6"} for answer in answers]
        expect(families == [{"Dhcp4"}, {"Dhcp6"}], f"config-get shows {families}")


@case("sqlite")
def test_kea_shell_sends_every_command(database):
    with Lab(database) as lab:
        frontend = lab.frontend(controlled(lab)).start()
        commands = ask(lab.router, f"http://{frontend.address}:8000/", "list-commands")["arguments"]
        names = [name for name in commands if name not in LEFT_OUT]
        listed = "\n".join(f"{'' if '6' in name else '--service dhcp4 '}{name}|{ARGUMENTS.get(name, '')}" for name in names)
        answers = dict(zip(names, kea_shell(lab, frontend.address, listed), strict=True))
        for name, answer in answers.items():
            # Without what they need many commands say so.
            known = not re.search("not supported|error of Leasehold", answer.get("text", ""))
            expect(answer["result"] == 0 if name in ARGUMENTS else known, f"{name}: {answer}")
        # What config-write wrote is the same configuration.
        frontend.configure(json.loads(open(answers["config-write"]["arguments"]["filename"], encoding="utf-8").read()))
        told = ask_unix(os.path.join(lab.directory, "kea4-ctrl-socket"), "config-reload")
        expect(told["arguments"]["hash"] == answers["config-get"]["arguments"]["hash"], f"another configuration: {told}")


@case("sqlite")
def test_exporters_find_subnets_and_statistics(database):
    """kea-exporter, by the unix socket, and Stork's agent read no more than this."""
    with Lab(database) as lab:
        lab.frontend(controlled(lab)).start()
        path = os.path.join(lab.directory, "kea4-ctrl-socket")
        subnets = ask_unix(path, "config-get")["arguments"]["Dhcp4"]["subnet4"]
        expect(all(isinstance(one["id"], int) and one["subnet"] for one in subnets), f"{subnets}")
        statistics = ask_unix(path, "statistic-get-all")["arguments"]
        expect("pkt4-ack-sent" in statistics, f"{sorted(statistics)}")
        expect("assigned-addresses" not in statistics, "kea-exporter 0.7 stops at this sum")
        for name, samples in statistics.items():
            expect(re.fullmatch(r"(subnet\[\d+\]\.(pool\[\d+\]\.)?)?[a-z0-9-]+", name), f"a name of no use: {name}")
            for value, at in samples:
                expect(isinstance(value, int) and re.fullmatch(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6}", at), f"{name}: {at}")
