"""A webhook that only counts its events. As a script it is that receiver, and prints the total after each batch."""
import base64
import contextlib
import sys
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

PORT = 8080
SUBSCRIBER = {"name": "bench", "url": f"http://127.0.0.1:{PORT}/", "secret": base64.b64encode(bytes(32)).decode()}


class Counter(BaseHTTPRequestHandler):
    protocol_version, total = "HTTP/1.1", 0

    def do_POST(self) -> None:
        Counter.total += self.rfile.read(int(self.headers["Content-Length"])).count(b'"kind":"assigned"')
        print(Counter.total, flush=True)
        self.send_response_only(204)
        self.end_headers()


@contextlib.contextmanager
def receiving(host: Any) -> Iterator[Any]:
    process = host.start("webhook", [sys.executable, "-I", __file__])
    try:
        process.wait_for("^0$")
        yield process
    finally:
        process.clean_up()


def seconds_behind(receiver: Any, leases: int) -> float:
    """Waits until the receiver has heard of so many new leases."""
    from lab.process import PATIENCE, until  # the script runs without the lab
    begun = time.monotonic()
    until(lambda: int(receiver.output().split()[-1]) >= leases, PATIENCE, "the webhook to get all events")
    return time.monotonic() - begun


if __name__ == "__main__":
    server = ThreadingHTTPServer(("127.0.0.1", PORT), Counter)
    print(0, flush=True)
    server.serve_forever()
