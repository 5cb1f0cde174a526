"""What read-only users and the log may see of a subscriber's or a hook's secrets."""
import json
import os
import socket
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import quote, unquote

from events.site import EventsLab
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.dns.site import wait_for_both
from scripts.recording import write_program


@case("sqlite")
def test_only_an_admin_sees_the_arguments_of_programs(database: str) -> None:
    with EventsLab(database) as lab:
        program = write_program(os.path.join(lab.directory, "program"), '#!/bin/sh\necho "cannot use $*" >&2\nexit 2\n')
        arguments = ["--password=private1", "--api-token", "private2", "postgresql://user:private3@db/x", "/etc/list.csv"]
        settings, watcher = lab.subscribed({"name": "a", "program": program, "arguments": arguments}), lab.socket_of(2)
        settings["Dhcp6"]["packet-hook"] = {"program": program, "arguments": arguments, "on-failure": "continue"}
        settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": lab.socket_of(1)},
                                                {"socket-type": "unix", "socket-name": watcher, "role": "read-only"}]
        frontend = wait_for_both(lab.frontend(settings).launch())
        lab.command("events-test", {"name": "a"})
        until(lambda: "/etc/list.csv" in str(ask_unix(watcher, "events-status")), PATIENCE, "the program's error")
        frontend.process.wait_for("LEASEHOLD_HOOK_STDERR.*/etc/list.csv")
        for command in ("config-get", "events-status", "cluster-status", "cluster-log"):
            answer = ask_unix(watcher, command)
            expect(answer["result"] != 1 and "private" not in str(answer), f"{command} shows {answer}")
        shown = lab.command("config-get")
        expect(shown["Dhcp6"]["packet-hook"]["arguments"] == arguments, "an admin does not see the arguments")
        ask_unix(lab.socket_of(1), "config-test", arguments=shown)
        frontend.process.wait_for("config-test")
        expect("private" not in frontend.output(), "the log shows a password")


class Echo(BaseHTTPRequestHandler):
    """Repeats the request in its error, as some frameworks do."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        token = self.headers["Authorization"].split()[1]
        body = json.dumps(["no route", self.path, unquote(self.path), quote(self.path), token[:12], self.headers["X-Pin"]])
        self.send_response_only(404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


@case("sqlite")
def test_a_webhooks_error_hides_its_query_and_headers(database: str) -> None:
    with EventsLab(database) as lab:
        headers = [{"name": "Authorization", "value": "Bearer private2-and-more"}, {"name": "X-Pin", "value": "zq47"}]
        frontend = lab.serve(lab.subscribed(
            {"name": "a", "url": "http://127.0.0.1:8080/hook/private3-in-the-path?v=2&token=private1%2Bx",
             "http-headers": headers}))
        server = HTTPServer(("", 0), Echo, bind_and_activate=False)
        server.socket = frontend.host.open_socket(socket.AF_INET, socket.SOCK_STREAM)
        server.socket.bind(("127.0.0.1", 8080))
        server.socket.listen()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        lab.stack.callback(server.shutdown)
        lab.command("events-test", {"name": "a"})
        frontend.process.wait_for("LEASEHOLD_EVENTS_FAILED.*no route.*/hook")
        error = until(lambda: lab.subscriber_status("a").get("last-error"), PATIENCE, "the error")
        for secret in ("private", "zq47"):
            expect(secret not in error + frontend.output(), f"the error is {error}")
