"""A lab whose frontends serve both families and have subscribers."""
import base64
import json
import os
import sys
from typing import Any

from lab.dns.site import DnsLab, Settings
from lab.network import Namespace
from lab.process import Process, text_of
from lab.programs import ROOT

EXAMPLES = os.path.join(ROOT, "docs", "examples")
Event = dict[str, Any]


class EventsLab(DnsLab):
    def subscribed(self, *subscribers: Settings) -> Settings:
        settings = self.settings(None)
        for section in settings.values():
            section.update({"dhcp-ddns": {}, "relay-sends-to": "one", "event-subscribers": subscribers})
        return settings

    def secret_file(self, name: str = "secret") -> str:
        path = os.path.join(self.directory, name)
        if not os.path.exists(path):
            with open(path, "w", encoding="ascii") as file:
                file.write(f"whsec_{base64.b64encode(os.urandom(32)).decode()}\n")
        return path

    def receiver(self, host: Namespace, address: str = "127.0.0.1", secret: str = "secret") -> Process:
        """The example receiver, on port 8080."""
        text = text_of(os.path.join(EXAMPLES, "webhook_receiver.py")).replace("127.0.0.1", address)
        process = self.own(host.start("receiver", [sys.executable, "-I", "-c", text, 8080, self.secret_file(secret)]))
        process.wait_for("listening")
        return process

    def subscriber_status(self, name: str, family: int = 4) -> Settings:
        """According to the first frontend."""
        listed = self.command("events-status")["subscribers"]
        return next(one for one in listed if (one["name"], one["family"]) == (name, family))


def events_in(path: str) -> list[Event]:
    """The events of a receiver's log, over all its runs."""
    return [json.loads(line) for line in text_of(path).splitlines() if line.startswith("{") and line.endswith("}")]
