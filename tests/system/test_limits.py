"""Input just past each documented limit is refused quickly, in little memory, by a message that names the limit.

A new limit is a row of REQUESTS or of FILES. All programs run with `ulimit -v 1000000`. The second that a refusal may
take is processor time, so that a busy machine does not fail the test."""
import contextlib
import ctypes
import json
import os
import re
import resource
import socket
import subprocess
import tempfile
from typing import Any, Callable, Iterator, NamedTuple

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.process import LabError
from lab.programs import LEASEHOLD

KIB, MIB = 1 << 10, 1 << 20
LITTLE_MEMORY = ["prlimit", f"--as={1_000_000 * KIB}", "--core=0"]
SECONDS_MAX = 1.0
CLONE_NEWNET = 0x40000000
PORT, READERS_PORT = 8000, 8001
CHUNKED = b"POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"


def command(name: str, arguments: Any = None, **more: Any) -> bytes:
    return json.dumps({"command": name, "arguments": arguments, **more}, separators=(",", ":")).encode()


def padded(request: bytes, size: int) -> bytes:
    return request[:-1].ljust(size - 1) + request[-1:]


def with_values(name: str, count: int) -> bytes:
    """The command, its arguments and the list are three of them."""
    return command(name, {"x": [0] * (count - 3)})


def reservation(**more: Any) -> bytes:
    return command("reservation-add", {"reservation": {"subnet-id": 1, "hw-address": "02:00:00:00:00:01", **more}})


def context(size: int) -> dict[str, str]:
    return {"a": "x" * (size - len('{"a":""}'))}


def post(body: bytes) -> bytes:
    return b"POST / HTTP/1.1\r\nConnection: close\r\nContent-Length: %d\r\n\r\n" % len(body) + body


class Request(NamedTuple):
    limit: str
    make: Callable[[], bytes]
    says: str
    # "command": sent over the unix socket and as the body of a POST. "http" and "read-only": sent as it is, to the HTTP
    # socket of admins or to that of readers. "unix": sent over the unix socket alone.
    way: str = "command"


REQUESTS = [
    Request("request line", lambda: b"GET /".ljust(16 * KIB + 1, b"a"), "longer than 16 KiB", "http"),
    Request("headers", lambda: (b"GET / HTTP/1.1\r\n" + b"A: b\r\n" * 2000 + b"B: ").ljust(16 * KIB - 3, b"b") + b"\r\n\r\n",
            "longer than 16 KiB", "http"),
    Request("chunk line", lambda: CHUNKED + b"1;".ljust(8 * KIB + 1, b"a"), "longer than 8 KiB", "http"),
    Request("trailers", lambda: CHUNKED + b"1\r\nx\r\n0\r\n" + b"A: b\r\n" * 1366, "longer than 8 KiB", "http"),
    Request("body", lambda: post(b" " * (8 * MIB + 1)), "larger than 8 MiB", "read-only"),
    Request("body in chunks", lambda: CHUNKED + (b"100000\r\n" + b" " * MIB + b"\r\n") * 8, "larger than 8 MiB", "read-only"),
    Request("command", lambda: padded(command("version-get"), 8 * MIB + 1), "larger than 8 MiB"),
    Request("configuration", lambda: padded(command("config-set"), 64 * MIB + 1), "64 MiB"),
    Request("depth", lambda: b"[" * 65 + b"]" * 65, "more than 64 levels"),
    Request("values", lambda: with_values("version-get", 500_001), "more than 500000 values"),
    Request("values of a configuration", lambda: with_values("config-test", 4_000_001), "more than 4000000 values"),
    Request("memory", lambda: with_values("config-test", 4_000_000), "too little memory"),
    Request("service", lambda: command("version-get", service=["dhcp4"] * 17), "more than 16 names"),
    Request("arguments", lambda: command("dhcp-enable", {f"x{number}": 0 for number in range(1001)}), "more than 1000 arguments"),
    Request("list", lambda: command("interface-add", {"interfaces": ["eth0"] * 10_001}), "more than 10000 entries"),
    Request("subnets", lambda: command("lease4-get-all", {"subnets": [1] * 100_001}), "more than 100000 entries"),
    Request("bulk", lambda: command("lease6-bulk-apply", {"leases": [{}] * 10_001}), "more than 10000 entries"),
    Request("user-context of a lease", lambda: command("lease4-add", {
        "ip-address": "192.0.2.9", "hw-address": "02:00:00:00:00:01", "user-context": context(65_536)}), "65535"),
    Request("user-context of a reservation", lambda: reservation(**{"user-context": context(65_536)}), "than 65535 octets"),
    Request("reservation", lambda: reservation(hostname="x" * 256 * KIB), "larger than 256 KiB"),
]


class File(NamedTuple):
    limit: str
    make: Callable[[], dict[str, str]]  # the text of each file, by name; the one that is loaded is "main"
    says: str


def aliases(anchored: str, count: int) -> dict[str, str]:
    return {"main": f"Dhcp4:\n  user-context:\n    a: &a {anchored}\n    b:\n" + "    - *a\n" * count}


def including(*names: str) -> str:
    return "{" + "".join(f'<?include "{name}"?>\n' for name in names) + "}"


FILES = [
    File("size", lambda: {"main": "{}".ljust(64 * MIB + 1)}, "larger than 64 MiB"),
    File("size with includes", lambda: {"main": including(*["part"] * 64), "part": " " * MIB}, "larger than 64 MiB"),
    File("depth of JSON", lambda: {"main": "[" * 65 + "]" * 65}, "more than 64 brackets"),
    File("depth of YAML", lambda: {"main": "- " * 65 + "a"}, "more than 64 levels"),
    File("depth by an alias", lambda: aliases("[" * 61 + "]" * 61, 1), "more than 64 levels"),
    File("depth of includes", lambda: {"main": including("1"), **{f"{n}": including(f"{n + 1}") for n in range(1, 11)}},
         "more than 10 files"),
    File("includes", lambda: {"main": including(*["part"] * 1001), "part": ""}, "more than 1000 included files"),
    File("values of aliases", lambda: aliases(str([0] * 999), 1001), "more than 1000000 values"),
    File("text of aliases", lambda: aliases("x" * 64 * KIB, 1025), "more than 64 MiB"),
]


@contextlib.contextmanager
def controlled(database: str) -> Iterator[tuple[Any, str]]:
    """A frontend with little memory, and its unix socket. This process joins its network for that time."""
    def join(namespace: int) -> None:
        if ctypes.CDLL(None, use_errno=True).setns(namespace, CLONE_NEWNET) != 0:
            raise LabError(f"cannot join a network namespace: {os.strerror(ctypes.get_errno())}")

    with Lab(database) as lab:
        path, settings = os.path.join(lab.directory, "socket"), lab.configuration()
        settings["Dhcp4"] |= {
            "hosts-databases": [lab.database.configuration()], "multi-threading": {"thread-pool-size": 2},
            "control-sockets": [{"socket-type": "unix", "socket-name": path}, {"socket-type": "http", "socket-port": PORT},
                                {"socket-type": "http", "socket-port": READERS_PORT, "role": "read-only"}]}
        frontend = lab.frontend(settings)
        frontend.prefix = LITTLE_MEMORY
        frontend.start()
        with open("/proc/self/ns/net", "rb") as own, open(frontend.host.path, "rb") as its:
            join(its.fileno())
            try:
                yield frontend, path
            finally:
                join(own.fileno())


def connect(where: str | int) -> socket.socket:
    """To the path of a unix socket, or to a port."""
    connection = socket.socket(socket.AF_UNIX if isinstance(where, str) else socket.AF_INET)
    connection.settimeout(PATIENCE)
    connection.connect(where if isinstance(where, str) else ("127.0.0.1", where))
    return connection


def hear(connection: socket.socket) -> str:
    heard = b""
    with contextlib.suppress(ConnectionResetError):
        while piece := connection.recv(MIB):
            heard += piece
    return heard.decode()


def exchange(where: str | int, request: bytes) -> str:
    with connect(where) as connection:
        with contextlib.suppress(BrokenPipeError, ConnectionResetError):
            connection.sendall(request)
        return hear(connection)


def processor_seconds(pid: int) -> float:
    with open(f"/proc/{pid}/stat", encoding="ascii") as status:
        return sum(map(int, status.read().rpartition(")")[2].split()[11:13])) / os.sysconf("SC_CLK_TCK")


def faults_of(limit: str, says: str, said: str, seconds: float) -> list[str]:
    print(f"{limit}: {seconds:.2f} s")
    return ([f"{limit}: expected {says!r}, got {said[-300:]!r}"] * (says not in said)
            + [f"{limit}: the refusal took {seconds:.1f} s"] * (seconds > SECONDS_MAX))


def faults_of_request(row: Request, pid: int, path: str) -> list[str]:
    request, faults = row.make(), []
    ways: dict[str, list[str | int]] = {"command": [path, PORT], "unix": [path], "http": [PORT], "read-only": [READERS_PORT]}
    for where in ways[row.way]:
        before = processor_seconds(pid)
        said = exchange(where, post(request) if row.way == "command" and where == PORT else request)
        faults += faults_of(f"{row.limit} ({'unix' if where == path else 'HTTP'})", row.says, said,
                            processor_seconds(pid) - before)
    return faults


def faults_of_file(row: File) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        for name, text in row.make().items():
            with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
                file.write(text)
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        done = subprocess.run([*LITTLE_MEMORY, LEASEHOLD, "-t", os.path.join(folder, "main")], capture_output=True, text=True,
                              timeout=PATIENCE, check=False)
        seconds = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
    said = done.stderr if done.returncode == 1 else f"exit {done.returncode}"
    return faults_of(f"{row.limit} (file)", row.says, said, seconds)


@case("sqlite")
def test_input_past_a_limit_is_refused_quickly_and_by_name(database: str) -> None:
    faults = [fault for file in FILES for fault in faults_of_file(file)]
    try:
        with controlled(database) as (frontend, path):
            for request in REQUESTS:
                faults += faults_of_request(request, frontend.process.pid, path)
            expect('"result":0' in exchange(path, command("status-get")), "the frontend takes no more commands")
    finally:
        print("\n".join(faults))
    expect(not faults, f"{len(faults)} refusals are wrong")


def unread(port: int) -> int:
    """The octets that wait in the TCP connections to this port, in both directions."""
    with open("/proc/thread-self/net/tcp", encoding="ascii") as table:
        rows = [line.split() for line in table][1:]
    return sum(int(queue, 16) for row in rows if f":{port:04X}" in row[1] + row[2] for queue in row[4].split(":"))


@case("sqlite")
def test_a_malformed_header_in_pieces_is_refused_with_a_date(database: str) -> None:
    with controlled(database):
        for pieces in ([b"POST / HTTP/1.1\r\nHo", b"st a\r\n"], [b"POST / HT", b"TP/1.1\nHost: a\n\n"]):
            with connect(PORT) as connection:
                for piece in pieces:
                    until(lambda: unread(PORT) == 0, PATIENCE, "the frontend to read the piece before")
                    connection.sendall(piece)
                heard = hear(connection)
            expect(heard.startswith("HTTP/1.1 400 "), f"{pieces} got {heard!r}")
            expect(re.search(r"\r\nDate: \w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d GMT\r\n", heard), f"no Date in {heard!r}")


@case("sqlite")
def test_healthz_answers_while_a_command_hangs(database: str) -> None:
    with controlled(database) as (frontend, path), connect(path) as reload:
        with open(frontend.file, encoding="utf-8") as file:
            text = file.read()
        os.remove(frontend.file)
        os.mkfifo(frontend.file)
        reload.sendall(command("config-reload"))
        # This returns when the frontend has opened the pipe. It then waits for the text.
        with open(frontend.file, "w", encoding="utf-8") as pipe:
            heard = exchange(PORT, b"GET /healthz HTTP/1.0\r\n\r\n")
            expect(heard.endswith("\r\n\r\nok\n"), f"/healthz: {heard!r}")
            pipe.write(text)
        expect('"result":0' in hear(reload), "the reload fails")
