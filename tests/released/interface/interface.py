#!/usr/bin/env python3
"""Uses everything that earlier releases promised, as README.md beside this file says. Ends with "N passed, N failed"."""
import json
import os
import pathlib
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent.parent
BIN = pathlib.Path(os.environ.get("LEASEHOLD_BIN", ROOT / "build" / "bin")).resolve()
SECONDS_MAX = 20

# What the command lines work on.
FILES = {
    "one.yaml": """\
Dhcp4:
  interfaces-config: {interfaces: [lo/127.0.0.1], dhcp-socket-type: udp}
  lease-database: {type: memfile, name: FOLDER/served.sqlite}
  control-socket: {socket-type: unix, socket-name: FOLDER/socket}
  cluster: {address: 127.0.0.1, port: GOSSIP}
  subnet4: [{id: 1, subnet: 192.0.2.0/24, pools: [{pool: 192.0.2.10 - 192.0.2.99}]}]
""",
    "server.yaml": "Dhcp4: {lease-database: {type: postgresql, name: leases, user: someone}}\n",
    "password": "secret\n",
    "kea-dhcp6-serverid": "00:01:00:01:2c:5e:9a:01:02:00:00:00:00:0a",
    "kea-leases4.csv": """\
address,hwaddr,client_id,valid_lifetime,expire,subnet_id,fqdn_fwd,fqdn_rev,hostname,state,user_context,pool_id
192.0.2.77,02:00:00:00:00:77,,3600,4000000000,1,0,0,,0,,0
""",
    "dhcpd.leases": """\
lease 192.0.2.78 {
  starts never;
  ends never;
  binding state active;
  hardware ethernet 02:00:00:00:00:78;
}
""",
}

Check = Callable[[], str | None]  # what is wrong


def lines(name: str) -> list[str]:
    return (HERE / name).read_text(encoding="utf-8").splitlines()


def free_ports(count: int) -> list[int]:
    """UDP ports of the loopback that nobody has."""
    sockets = [socket.socket(socket.AF_INET, socket.SOCK_DGRAM) for _ in range(count)]
    for one in sockets:
        one.bind(("127.0.0.1", 0))
    ports = [one.getsockname()[1] for one in sockets]
    for one in sockets:
        one.close()
    return ports


def run(command: str, folder: pathlib.Path) -> tuple[int, str]:
    """The exit code and everything that a line of shell says."""
    done = subprocess.run(["sh", "-c", command], cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=SECONDS_MAX, check=False,
                          env={**os.environ, "PATH": f"{BIN}:{os.environ['PATH']}"})
    return done.returncode, done.stdout


def command_lines(folder: pathlib.Path) -> Iterator[tuple[str, Check]]:
    """A line "$ COMMAND", then one with the exit code and some words of the answer."""
    all_lines = lines("commands.txt")
    for command, wanted in zip(all_lines[::2], all_lines[1::2], strict=True):
        def check(command: str = command[2:], wanted: str = wanted) -> str | None:
            code, said = run(command, folder)
            wanted_code, _, words = wanted.partition(" ")
            good = code == int(wanted_code) and words in said
            return None if good else f"expected {wanted}; exit code {code}: {said[-600:]}"

        yield command, check


def configurations(folder: pathlib.Path) -> Iterator[tuple[str, Check]]:
    for file in sorted(HERE.glob("keywords-*.json")):
        def check(file: pathlib.Path = file) -> str | None:
            code, said = run(f"leasehold -t {file}", folder)
            return None if code == 0 and "unknown keyword" not in said else said

        yield f"the keywords of {file.name}", check


def ask(folder: pathlib.Path, command: str) -> dict[str, object]:
    """The answer of the frontend that serves in this folder."""
    with socket.socket(socket.AF_UNIX) as one:
        one.settimeout(SECONDS_MAX)
        one.connect(str(folder / "socket"))
        one.sendall(json.dumps({"command": command}).encode())
        return json.loads(b"".join(iter(lambda: one.recv(65536), b"")))


def control_commands(folder: pathlib.Path) -> Iterator[tuple[str, Check]]:
    """Many want arguments, or the other family, and say so."""
    for command in sorted(lines("control-commands.txt"), key=lambda name: name == "shutdown"):
        def check(command: str = command) -> str | None:
            answer = ask(folder, command)
            return str(answer) if "command not supported" in answer.get("text", "") else None

        yield f"the command {command}", check


def views(folder: pathlib.Path) -> Iterator[tuple[str, Check]]:
    for line in lines("views.txt"):
        def check(line: str = line) -> str | None:
            view, column = line.split()
            with sqlite3.connect(folder / "served.sqlite") as database:
                found = [row[1] for row in database.execute(f"PRAGMA table_info({view})")]
            return None if column in found else f"{view} has {found}"

        yield f"the column {line}", check


def names_in_source() -> Iterator[tuple[str, Check]]:
    source = "\n".join(file.read_text(encoding="utf-8") for folder in ("frontend", "admin")
                       for pattern in ("*.cpp", "log_rows.h") for file in (ROOT / folder).rglob(pattern))
    for what, file in (("log line", "log-ids.txt"), ("metric", "metrics.txt")):
        for name in lines(file):
            yield f"the {what} {name}", lambda name=name: None if f'"{name}"' in source else "no program has it"


def serve(folder: pathlib.Path) -> subprocess.Popen[bytes]:
    """A frontend that was started with the options for serving. Needs no root: its ports are above 1024."""
    server_port, client_port = free_ports(2)
    with open(folder / "frontend.log", "wb") as log:
        frontend = subprocess.Popen([BIN / "leasehold", "-d", "--name", "released", "-p", str(server_port),
                                     "-P", str(client_port), "-c", "one.yaml"],
                                    cwd=folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    deadline = time.monotonic() + SECONDS_MAX
    while b"DHCP4_STARTED" not in (folder / "frontend.log").read_bytes():
        if frontend.poll() is not None or time.monotonic() > deadline:
            frontend.kill()
            sys.exit("the frontend does not start:\n" + (folder / "frontend.log").read_text())
        time.sleep(0.05)
    return frontend


def main() -> int:
    counts = {True: 0, False: 0}

    def count(checks: Iterator[tuple[str, Check]]) -> None:
        for name, check in checks:
            wrong = check()
            counts[wrong is None] += 1
            if wrong is not None:
                print(f"FAIL {name}\n     {wrong}")

    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for file, text in FILES.items():
            text = text.replace("FOLDER", name).replace("GOSSIP", str(free_ports(1)[0]))
            (folder / file).write_text(text, encoding="utf-8")
        frontend = serve(folder)
        try:
            count(command_lines(folder))
            count(configurations(folder))
            count(views(folder))
            count(control_commands(folder))
        finally:
            frontend.terminate()
            frontend.wait(SECONDS_MAX)
    count(names_in_source())
    print(f"{counts[True]} passed, {counts[False]} failed")
    return 1 if counts[False] else 0


if __name__ == "__main__":
    sys.exit(main())
