"""Lets programs of this machine reach a TCP port in the lab, whose networks are otherwise closed."""
import contextlib
import select
import socket
import socketserver
import threading

from lab.network import Namespace


class Doorway(socketserver.ThreadingTCPServer):
    """Listens on a free port of 127.0.0.1, and connects each client to `target` from inside `host`."""
    daemon_threads = True

    def __init__(self, host: Namespace, target: tuple[str, int]) -> None:
        super().__init__(("127.0.0.1", 0), Passage)
        self.host, self.target = host, target
        self.url = f"http://127.0.0.1:{self.server_address[1]}/"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def clean_up(self) -> None:
        self.shutdown()
        self.server_close()


class Passage(socketserver.BaseRequestHandler):
    server: Doorway

    def handle(self) -> None:
        with contextlib.suppress(OSError), self.server.host.open_socket(socket.AF_INET, socket.SOCK_STREAM) as inside:
            inside.connect(self.server.target)
            other = {inside: self.request, self.request: inside}
            while True:
                source = select.select(list(other), [], [])[0][0]
                if not (data := source.recv(65536)):
                    return
                other[source].sendall(data)
