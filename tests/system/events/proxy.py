"""An HTTP proxy for one port of its own host."""
import contextlib
import http.client
import select
import socket
import threading
import urllib.parse
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from events.site import EventsLab
from lab import PATIENCE
from lab.network import Namespace


def serve_proxy(lab: EventsLab, host: Namespace, port: int, allowed_port: int, address: str = "127.0.0.1") -> list[int]:
    """Returns a list that gets the port from which each tunnel or forwarded request reaches the server."""
    sources = []

    def connect() -> socket.socket:
        target = host.open_socket(socket.AF_INET, socket.SOCK_STREAM)
        target.settimeout(PATIENCE)
        target.connect((address, allowed_port))
        sources.append(target.getsockname()[1])
        return target

    class Handler(BaseHTTPRequestHandler):
        def do_CONNECT(self) -> None:
            is_allowed = self.path == f"localhost:{allowed_port}"
            self.send_response_only(200 if is_allowed else 403)
            self.end_headers()
            if not is_allowed:
                return
            with contextlib.suppress(ConnectionError), connect() as target:
                other_end = {target: self.connection, self.connection: target}
                while (ready := select.select(other_end, [], [], PATIENCE)[0]) and (data := ready[0].recv(65536)):
                    other_end[ready[0]].sendall(data)

        def do_POST(self) -> None:
            body, status = self.rfile.read(int(self.headers["Content-Length"])), 502
            with contextlib.closing(http.client.HTTPConnection(address)) as server:
                with contextlib.suppress(OSError, http.client.HTTPException):
                    server.sock = connect()
                    server.request("POST", urllib.parse.urlsplit(self.path).path, body, dict(self.headers))
                    status = server.getresponse().status
            with contextlib.suppress(ConnectionError):  # the frontend may have been killed
                self.send_response_only(status)
                self.end_headers()

    server = ThreadingHTTPServer(("", 0), Handler, bind_and_activate=False)
    server.socket = host.open_socket(socket.AF_INET, socket.SOCK_STREAM)
    server.socket.bind((address, port))
    server.socket.listen()
    threading.Thread(target=server.serve_forever, daemon=True).start()
    lab.stack.callback(server.shutdown)
    return sources
