#!/usr/bin/env python3
"""Receives lease events on loopback, checks their signature, and prints them: webhook_receiver.py PORT SECRET_FILE"""
import base64
import hmac
import json
import pathlib
import sys
import threading
import time
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any


def is_signed(secret: bytes, message_id: str, timestamp: str, signatures: str, body: bytes) -> bool:
    mac = hmac.digest(secret, f"{message_id}.{timestamp}.".encode() + body, "sha256")
    matches = any(hmac.compare_digest(b"v1," + base64.b64encode(mac), one.encode()) for one in signatures.split())
    return matches and abs(time.time() - int(timestamp)) < 300  # an old request may be a replay


def serve(port: int, secret_file: str, handle: Callable[[dict[str, Any]], object]) -> None:
    """Calls `handle` for each event, one at a time. It may get an event twice. If it raises, the batch is rejected."""
    secret = base64.b64decode(pathlib.Path(secret_file).read_text().strip().removeprefix("whsec_"))
    lock = threading.Lock()

    class Handler(BaseHTTPRequestHandler):
        protocol_version, timeout = "HTTP/1.1", 600  # keeps connections open

        def do_POST(self) -> None:
            size = int(self.headers.get("Content-Length", 0))
            if not 0 <= size <= 1 << 20:
                return self.send_error(413)
            body = self.rfile.read(size)
            message_id, timestamp, signatures = (self.headers.get(f"webhook-{name}", "")
                                                 for name in ("id", "timestamp", "signature"))
            if not is_signed(secret, message_id, timestamp, signatures, body):
                return self.send_error(401)
            try:
                with lock:
                    for event in json.loads(body)["events"]:
                        handle(event)
            except Exception as error:
                return self.send_error(422, explain=repr(error))
            self.send_response_only(204)
            self.end_headers()

        error_message_format, error_content_type = "%(explain)s", "text/plain"  # the frontend logs this text

    server = ThreadingHTTPServer(("127.0.0.1", port), Handler)
    print(f"listening on port {port}", file=sys.stderr, flush=True)
    server.serve_forever()


if __name__ == "__main__":
    serve(int(sys.argv[1]), sys.argv[2], lambda event: print(json.dumps(event) + "\n", end="", flush=True))
