"""An HTTP proxy that only opens tunnels, to one port of its own host."""
import contextlib
import select
import socket
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from events.site import EventsLab
from lab import PATIENCE
from lab.network import Namespace


def serve_proxy(lab: EventsLab, host: Namespace, port: int, allowed_port: int) -> list[int]:
    """Returns a list that gets the port from which each tunnel reaches the server."""
    tunnels = []

    class Handler(BaseHTTPRequestHandler):
        def do_CONNECT(self) -> None:
            is_allowed = self.path == f"localhost:{allowed_port}"
            self.send_response_only(200 if is_allowed else 403)
            self.end_headers()
            if not is_allowed:
                return
            with host.open_socket(socket.AF_INET, socket.SOCK_STREAM) as target, contextlib.suppress(ConnectionError):
                target.connect(("127.0.0.1", allowed_port))
                tunnels.append(target.getsockname()[1])
                other_end = {target: self.connection, self.connection: target}
                while (ready := select.select(other_end, [], [], PATIENCE)[0]) and (data := ready[0].recv(65536)):
                    other_end[ready[0]].sendall(data)

    server = ThreadingHTTPServer(("", 0), Handler, bind_and_activate=False)
    server.socket = host.open_socket(socket.AF_INET, socket.SOCK_STREAM)
    server.socket.bind(("127.0.0.1", port))
    server.socket.listen()
    threading.Thread(target=server.serve_forever, daemon=True).start()
    lab.stack.callback(server.shutdown)
    return tunnels
