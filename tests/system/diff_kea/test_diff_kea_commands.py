"""Kea 3 and Leasehold get the same subnet, network, class and reservation commands. Their answers are compared, and so
are their answers to clients in between.

diff_kea/accepted_commands.txt explains each difference. An unlisted one fails, and so does a listed one that is not seen."""
import json
import os
from typing import Any

from diff_kea import accepted
from diff_kea.commands import Command, Script
from lab import Lab, kea_install
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.conversation4 import Conversation4
from lab.conversation6 import SERVER, SERVER_DUID, Conversation6
from lab.differential import ONE_THREAD, Conversation, differences
from lab.kea import IN_MEMORY, Kea
from lab.lab6 import configuration6
from lab.process import text_of
from lab.programs import SYSTEM_TESTS
from lab.speaker import speaker

ACCEPTED = os.path.join(SYSTEM_TESTS, "diff_kea", "accepted_commands.txt")
ANSWERED_MIN = 20

# The control socket of a server, and the clients that talk to it.
Side = tuple[str, Conversation]


def start_both(lab: Lab, script: Script) -> list[Side]:
    """Kea comes first."""
    settings = lab.configuration() if script.v4 else configuration6(lab.database, ["clients0"])
    (section, dhcp), = settings.items()
    own_socket = os.path.join(lab.directory, "control")
    dhcp.update({"lease-database": IN_MEMORY, "control-socket": {"socket-type": "unix", "socket-name": own_socket},
                 "hooks-libraries": [{"library": kea_install.hook(f"{name}_cmds")} for name in ("subnet", "class", "host")],
                 **ONE_THREAD, **script.settings(), **({} if script.v4 else {"server-id": SERVER_DUID})})
    interfaces = {} if script.v4 else {"interfaces-config": {"interfaces": ["clients0", f"clients0/{SERVER}"]}}
    frontend = lab.frontend(settings)
    address = "198.51.100.30" if script.v4 else SERVER
    kea = lab.own(Kea(lab.host("kea", 30), address, {section: {**dhcp, **interfaces}}, IN_MEMORY))
    talks: list[Conversation] = []
    for server in (kea, frontend):
        if script.v4:
            server.start()
            talks.append(lab.own(Conversation4(*lab.load_host(), server, script.pools)))
        else:
            host = speaker(lab, server.host)
            server.start()
            talks.append(lab.own(Conversation6(host, script.pools)))
    return list(zip((os.path.join(kea.directory, "control"), own_socket), talks))


def answer_to(command: Command, path: str, family: int) -> dict[str, str]:
    """The fields of an answer. The text of an error is a field of its own, since it explains rather than reports."""
    words: dict[str, Any] = {} if command.arguments is None else {"arguments": command.arguments}
    answer = ask_unix(path, command.name.replace("#", str(family)), **words)
    if answer.get("arguments", {}).pop("likely-mistakes", None) and not answer["arguments"]:
        del answer["arguments"]
    return {"result": str(answer["result"]), "error" if answer["result"] == 1 else "text": answer.get("text", ""),
            "arguments": json.dumps(answer.get("arguments"), sort_keys=True)}


def compare(family: int) -> list[str]:
    script = Script(family)
    found, answered, last = [], 0, "start"
    with Lab("sqlite") as lab:
        sides = start_both(lab, script)
        for step in script.steps():
            if isinstance(step, Command):
                place = last = f"{step.name.replace('#', str(family))} ({step.about})"
                answers = [answer_to(step, path, family) for path, _ in sides]
            else:
                place = f"client after {last}"
                for _, talk in sides:
                    talk.say(step)
                answers = [talk.hear() for _, talk in sides]
                answered += bool(answers[0])
            found += [f"v{family} {place}: {what}" for what in differences(*answers)]
    print(f"DHCPv{family}: {len(script.steps())} steps, {answered} answers to clients, {len(found)} differences")
    expect(answered >= ANSWERED_MIN, f"Kea answered only {answered} clients")
    return found


@case(suite="kea3")
def test_commands_and_then_clients_are_answered_as_by_kea() -> None:
    expect(kea_install.series() >= (3, 0), "this case needs Kea 3: set LEASEHOLD_KEA, or run ./dev soak kea3")
    news, gone = accepted.compare(compare(4) + compare(6), accepted.patterns(text_of(ACCEPTED), kea_install.series()))
    for line in (*(f"new: {one}" for one in news), *(f"not seen: {one}" for one in gone)):
        print(line)
    expect(not news and not gone, f"{len(news)} differences are not accepted, and {len(gone)} patterns match none")
