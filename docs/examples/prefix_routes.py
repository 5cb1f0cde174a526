#!/usr/bin/env python3
"""Keeps a route on this host for each delegated prefix: prefix_routes.py PORT SECRET_FILE

It needs CAP_NET_ADMIN, and webhook_receiver.py in the same folder."""
import subprocess
import sys
from typing import Any

from webhook_receiver import serve


def ip_route(*words: str) -> None:
    done = subprocess.run(["ip", "-6", "route", *words, "proto", "dhcp"], capture_output=True, text=True, timeout=10)
    if done.returncode != 0:
        raise RuntimeError(f"ip -6 route {' '.join(words)}: {done.stderr.strip()}")


def follow(event: dict[str, Any]) -> None:
    """An event may come twice, so both commands can be repeated."""
    lease, message = event["lease"], event.get("message")
    if lease.get("type") != "IA_PD":
        return
    prefix = f"{lease['ip-address']}/{lease['prefix-len']}"
    if event["kind"] in ("released", "expired"):
        ip_route("flush", "exact", prefix)
    elif event["kind"] in ("assigned", "renewed") and message:  # a command does not say where the client is
        # The message came from the relay, or else from the client's own link-local address.
        ip_route("replace", prefix, "via", message["source"], "dev", message["interface"])


if __name__ == "__main__":
    serve(int(sys.argv[1]), sys.argv[2], follow)
