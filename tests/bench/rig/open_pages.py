"""Stands in for browsers on other machines: repeats the commands that open pages have sent, at the same pace, until
SIGTERM or for SECONDS at most. It ends with an error if a command fails.

    open_pages.py ADDRESS PORT FILE PERIOD SECONDS

FILE has a JSON list with one entry for each page. An entry lists the [second, body] of the page's commands in PERIOD."""
import http.client
import json
import signal
import sys
import time


def main() -> None:
    address, port, file, period, seconds = sys.argv[1], int(sys.argv[2]), sys.argv[3], float(sys.argv[4]), float(sys.argv[5])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    with open(file, encoding="utf-8") as recorded:
        pages = json.load(recorded)
    connections = [http.client.HTTPConnection(address, port, timeout=30) for _ in pages]
    # People do not open their pages in the same second.
    schedule = sorted(((second + period * number / len(pages)) % period, number, body)
                      for number, page in enumerate(pages) for second, body in page)
    start = time.monotonic()
    print("open", flush=True)
    for cycle in range(int(seconds / period) + 1):
        for second, number, body in schedule:
            time.sleep(max(0.0, start + cycle * period + second - time.monotonic()))
            connections[number].request("POST", "/", body, {"Content-Type": "application/json"})
            answer = connections[number].getresponse()
            if json.loads(answer.read())[0]["result"] not in (0, 3):
                sys.exit(f"{body} failed")


if __name__ == "__main__":
    main()
