"""An HTTP balancer without affinity: each request goes to the next frontend that answers, and is printed with it.
It serves the frontends below the path PREFIX.

    balancer.py PORT PREFIX ADDRESS..."""
import contextlib
import http.client
import http.server
import itertools
import sys

TURNS = itertools.count()


class Handler(http.server.BaseHTTPRequestHandler):
    def forward(self) -> None:
        port, prefix, *addresses = sys.argv[1:]
        if not self.path.startswith(f"{prefix}/"):
            return self.send_error(404)
        path, body = self.path.removeprefix(prefix), self.rfile.read(int(self.headers.get("Content-Length", 0)))
        first = next(TURNS) % len(addresses)
        for address in addresses[first:] + addresses[:first]:
            with contextlib.closing(http.client.HTTPConnection(address, int(port))) as frontend:
                try:
                    frontend.request(self.command, path, body or None, dict(self.headers))
                    answer = frontend.getresponse()
                    content = answer.read()
                except (OSError, http.client.HTTPException):
                    continue
            print(f"{address} {self.command} {path} {answer.status}\n", end="", flush=True)
            return self.reply(answer, content)
        self.send_error(502)

    def reply(self, answer: http.client.HTTPResponse, content: bytes) -> None:
        self.send_response_only(answer.status)
        for name, value in answer.getheaders():
            if name.lower() not in ("connection", "transfer-encoding"):
                self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_POST = forward


if __name__ == "__main__":
    with http.server.ThreadingHTTPServer(("", int(sys.argv[1])), Handler) as server:
        print("listening", flush=True)
        server.serve_forever()
