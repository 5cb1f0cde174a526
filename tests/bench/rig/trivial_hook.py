"""The packet-hook of `./dev bench leases --hook`. As a program, it parses each question and lets its client through.

    trivial_hook.py CACHE_SECONDS"""
import argparse
import json
import sys
from typing import Any, Optional


def add_option(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--hook", type=int, nargs="?", const=0, metavar="S",
                        help="ours asks a trivial Python hook, whose verdicts it may cache for S seconds (0)")


def settings(cache_seconds: Optional[int], who: str) -> dict[str, Any]:
    """The keywords for Bench.serving(). With on-failure drop, no lease bypasses the hook."""
    if cache_seconds is None or who != "ours":
        return {}
    return {"packet_hook": {"program": sys.executable, "arguments": ["-I", "-S", __file__, str(cache_seconds)],
                            "on-failure": "drop"}}


def main() -> None:
    cache_seconds = int(sys.argv[1])
    sys.stdin.buffer.readline()
    print('{"version": 1}', flush=True)
    rest = b""
    while chunk := sys.stdin.buffer.read1(65536):
        *lines, rest = (rest + chunk).split(b"\n")
        sys.stdout.write("".join(f'{{"id": {json.loads(line)["id"]}, "cache": {cache_seconds}}}\n' for line in lines))
        sys.stdout.flush()


if __name__ == "__main__":
    main()
