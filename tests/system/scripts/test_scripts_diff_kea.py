"""Kea 3 and Leasehold get the same exchanges and commands. The calls of a script are compared, with all variables, and
so are the entries of two legal logs: one in the standard format, and one in a custom format.

accepted.txt explains each difference. An unlisted difference fails, and so does a listed one that is not seen."""
import dataclasses
import difflib
import ipaddress
import json
import os
import re
import struct
import time
from typing import Any

from diff_kea import accepted
from lab import PATIENCE, Lab, kea_install, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.conversation4 import Conversation4
from lab.conversation6 import CLIENT_ID, RELAY_FORWARD, RELAY_MESSAGE, SERVER, SERVER_DUID, Conversation6, leased, option
from lab.differential import ONE_THREAD, Conversation, differences, keys_of
from lab.kea import IN_MEMORY, Kea
from lab.lab6 import configuration6
from lab.network import Namespace
from lab.process import text_of
from lab.speaker import speaker
from scripts.exchanges import FORMATS, LAST, STEPS, subnets
from scripts.recording import Call, Recorder, exchange, legal_lines

ACCEPTED = os.path.join(os.path.dirname(os.path.abspath(__file__)), "accepted.txt")
ADDR_REG_INFORM = 36
SHORT = {4: "10.0.3.7", 6: "2001:db8:300:700::"}
DECLINED = {4: "10.0.1.5", 6: "2001:db8:1::105"}
LAST_ADDRESS = {4: "10.0.1.99", 6: "2001:db8:1::199"}


class Registering(Conversation6):
    """Also sends ADDR-REG-INFORM, through a relay, for the key `address`."""

    def datagram(self, line: str) -> str:
        if not line.startswith("ADDR-REG-INFORM"):
            return super().datagram(line)
        keys, transaction = keys_of(line), b"\x5a" + self.count.to_bytes(2, "big")
        duid = struct.pack("!HHHI", 3, 1, 0x200, int(keys["client"]))
        message = bytes([ADDR_REG_INFORM]) + transaction + option(CLIENT_ID, duid) + leased(keys["address"], 600, 900)
        # RFC 9686 wants the address as the peer-address. Kea 3.0 looks for it in the link-address.
        relayed = bytes([RELAY_FORWARD, 0]) + 2 * ipaddress.IPv6Address(keys["address"]).packed + option(RELAY_MESSAGE, message)
        return f"1 {SERVER},547 {transaction.hex()} {relayed.hex()}"


@dataclasses.dataclass
class Side:
    """One server, and what it has recorded. Its control socket and its legal logs are in `folder`."""
    family: int
    host: Namespace
    talk: Conversation
    recorder: Recorder
    folder: str
    labels: dict[int, str] = dataclasses.field(default_factory=dict)  # of the exchanges, by their number

    def play(self, step: str) -> None:
        label, line = step.split(": ", 1)
        if line.startswith("lease"):
            command, arguments = line.split(" ", 1)
            answer = ask_unix(os.path.join(self.folder, "control"), command, arguments=json.loads(arguments))
            expect(answer["result"] == 0, f"{label}: {answer}")
            return
        if label == "registered":
            # Kea 3.0's memfile refuses the next step, which repeats this one, unless both fall into the same second.
            # Its clock, time(), begins each second a few milliseconds late.
            until(lambda: 0.05 < time.time() % 1 < 0.15, PATIENCE, "the start of a second", pause=0.01)
        exchange(self.talk, line)
        self.labels[self.talk.count] = label

    def wait_for(self, point: str, address: str) -> None:
        until(lambda: self.recorder.has(point, address), PATIENCE, f"{point} of {address} in {self.host.name}", pause=0.2)

    def play_all(self) -> None:
        for step in STEPS[self.family].strip().splitlines():
            self.play(step)

    def finish(self) -> None:
        family = self.family
        self.wait_for(f"lease{family}_expire", SHORT[family])
        self.wait_for(f"lease{family}_recover", DECLINED[family])
        self.play(LAST[family])
        self.wait_for(f"leases{family}_committed", LAST_ADDRESS[family])
        for name in ("kea-legal", "custom"):
            until(lambda name=name: LAST_ADDRESS[family] in "".join(self.entries(name)), PATIENCE, f"the last entry of {name}")

    def neutral(self, text: str) -> str:
        """With names for the addresses in which the two sides differ."""
        return re.sub(r"\d+\.\d+\.\d+\.\d+", lambda found: self.talk.of_somebody(found[0]), text)

    def calls(self) -> dict[str, Call]:
        """By the exchange's label, the hook point, and the lease if the call is about one."""
        device = "eth0" if self.family == 4 else "clients0"
        index = str(json.loads(self.host.run("ip", "-json", "link", "show", device))[0]["ifindex"])
        found: dict[str, Call] = {}
        for call in self.recorder.calls():
            transaction = call.get(f"QUERY{self.family}_TXID")
            label = self.labels[int(transaction) & 0xffff] if transaction else "later"
            key = f"{label}: {call['POINT']} {call.get(f'LEASE{self.family}_ADDRESS', '')}".strip()
            for name, value in call.items():
                if name.endswith("_CLTT") and 0 <= time.time() - int(value) < 300:
                    call[name] = "recent"
                if name.endswith("_IFACE_INDEX") and value == index:
                    call[name] = f"that of {device}"
            expect(key not in found, f"{self.host.name} called the script twice: {key}")
            found[key] = {name: self.neutral(value) for name, value in call.items()}
        return found

    def entries(self, base_name: str) -> list[str]:
        return [self.neutral(re.sub(r"^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d \w+ |^\d\d:\d\d:\d\d\.\d{3}\.\d{3} ", "TIME ", line))
                for line in legal_lines(self.folder, base_name)]


def settings_of(lab: Lab, family: int, recorder: Recorder, legal_log: dict[str, str]) -> dict[str, Any]:
    """Kea ignores max-processes, which keeps our calls in order."""
    settings = lab.configuration() if family == 4 else configuration6(lab.database, ["clients0"])
    custom = {**legal_log, "base-name": "custom", "timestamp-format": "%H:%M:%S.%Q", **FORMATS[family]}
    libraries = (("lease_cmds", {}), ("run_script", {"name": recorder.script, "sync": False, "max-processes": 1}),
                 ("legal_log", legal_log), ("legal_log", custom))
    settings[f"Dhcp{family}"].update({
        f"subnet{family}": subnets(family), "decline-probation-period": 2, **ONE_THREAD,
        "expired-leases-processing": {"reclaim-timer-wait-time": 1}, **({"server-id": SERVER_DUID} if family == 6 else {}),
        "hooks-libraries": [{"library": kea_install.hook(name), "parameters": parameters} for name, parameters in libraries]})
    return settings


def conversation(lab: Lab, family: int, server: Any) -> Conversation:
    talk = Conversation4(*lab.load_host(), server, ()) if family == 4 else Registering(speaker(lab, server.host), ())
    return lab.own(talk)


def start_kea(lab: Lab, family: int) -> Side:
    recorder = Recorder(os.path.join(lab.directory, f"kea.kea-dhcp{family}"))  # Kea runs only scripts in its own folder
    settings = settings_of(lab, family, recorder, {})
    if family == 6:
        settings["Dhcp6"]["interfaces-config"]["interfaces"].append(f"clients0/{SERVER}")
    kea = lab.own(Kea(lab.host("kea", 30), "198.51.100.30", settings, IN_MEMORY))
    side = Side(family, kea.host, conversation(lab, family, kea), recorder, kea.directory)
    kea.start()
    return side


def start_leasehold(lab: Lab, family: int) -> Side:
    recorder = Recorder(os.path.join(lab.directory, "calls"))
    settings = settings_of(lab, family, recorder, {"path": lab.directory})
    settings[f"Dhcp{family}"]["control-socket"] = {"socket-type": "unix", "socket-name": os.path.join(lab.directory, "control")}
    frontend = lab.frontend(settings)
    side = Side(family, frontend.host, conversation(lab, family, frontend), recorder, lab.directory)
    frontend.start()
    return side


def compare(family: int) -> list[str]:
    with Lab("sqlite") as lab:
        sides = (start_kea(lab, family), start_leasehold(lab, family))
        for side in sides:
            side.play_all()
        for side in sides:
            side.finish()
        theirs, ours = (side.calls() for side in sides)
        found = [f"{key}: {what.replace('answer: ', 'call: ')}" for key in {**theirs, **ours}
                 for what in differences(theirs.get(key, {}), ours.get(key, {}))]
        for name in ("kea-legal", "custom"):
            found += [f"{name}: only {'Kea' if line[0] == '-' else 'Leasehold'}: {line[1:]}"
                      for line in list(difflib.unified_diff(*(side.entries(name) for side in sides), n=0))[2:] if line[0] in "+-"]
        print(f"DHCPv{family}: {len(sides[0].labels)} exchanges; Kea made {len(theirs)} calls with "
              f"{sum(map(len, theirs.values()))} variables, and {len(sides[0].entries('kea-legal'))} entries; "
              f"{len(found)} differences")
    return [f"v{family} {one}" for one in found]


@case(suite="kea3")
def test_calls_and_entries_are_those_of_kea_except_for_the_accepted_differences() -> None:
    expect(kea_install.series() >= (3, 0), "this case needs Kea 3: set LEASEHOLD_KEA, or run ./dev soak kea3")
    news, gone = accepted.compare(compare(4) + compare(6), accepted.patterns(text_of(ACCEPTED), kea_install.series()))
    for line in (*(f"new: {one}" for one in news), *(f"not seen: {one}" for one in gone)):
        print(line)
    expect(not news and not gone, f"{len(news)} differences are not in accepted.txt, and {len(gone)} of its patterns match none")
