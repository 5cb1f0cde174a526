"""The control API as operators and their tools use it: curl, and a unix socket."""
import json
import os
import socket

from lab.process import PATIENCE, PYTHON

CROWD_SCRIPT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "tools", "crowd.py")
ATTACK_SCRIPT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "tools", "web_attack.py")
LARGE_SCRIPT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "tools", "large_commands.py")


def curl(host, url, *arguments):
    """What curl prints in that host, as a value; and the HTTP status."""
    said = host.run("curl", "--silent", "--max-time", PATIENCE, "--write-out", "\n%{http_code}", *arguments, url)
    body, _, status = said.rpartition("\n")
    return json.loads(body), int(status)


def ask(host, url, command, *arguments, **words):
    """The one answer to a command over HTTP; `words`: what it says besides, such as service."""
    answers, status = curl(host, url, *arguments, "-d", json.dumps({"command": command, **words}))
    assert status == 200 and len(answers) == 1, f"{command}: {status}, {answers}"
    return answers[0]


def ask_unix(path, command, **words):
    """The same over a unix socket."""
    with socket.socket(socket.AF_UNIX) as one:
        one.settimeout(PATIENCE)
        one.connect(path)
        one.sendall(json.dumps({"command": command, **words}).encode())
        heard = b"".join(iter(lambda: one.recv(65536), b""))
    return json.loads(heard)


def crowd(host, address, port):
    """Starts a program in that host that opens connections to a control socket until it is stopped, and says half a
    request or garbage on each. Returns it once the socket is crowded."""
    process = host.start("crowd", [*PYTHON, CROWD_SCRIPT, address, port, 3 * PATIENCE])
    process.wait_for("crowded")
    return process


def web_attack(host, port, url):
    """What a page at that port of the host hears when it sends commands to the URL, in a browser there."""
    return host.run(*PYTHON, ATTACK_SCRIPT, port, url, seconds=2 * PATIENCE)


def large_commands(host, address, port, count):
    """A program in that host that sends so many commands of 8 MiB at once, all but their last octet, and
    says how many were refused."""
    return host.start("large-commands", [*PYTHON, LARGE_SCRIPT, address, port, count])
