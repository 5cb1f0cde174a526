"""A lab whose frontends serve both families with FreeRADIUS."""
from typing import Any

from events.site import EventsLab
from lab.control import ask_unix
from lab.freeradius import EVERYBODY, FreeRadius
from lab.lab import SERVER_NETWORK, Lab

Settings = dict[str, Any]
NAS = {"name": "NAS-IP-Address", "data": "192.0.2.67"}


def with_radius(settings: Settings, parameters: Settings) -> Settings:
    """Adds the library to each family of a configuration."""
    for name in ("Dhcp4", "Dhcp6"):
        if name in settings:
            settings[name].setdefault("hooks-libraries", []).append({"library": "libdhcp_radius.so", "parameters": parameters})
    return settings


class RadiusLab(EventsLab):
    def radius(self, users: str = EVERYBODY, number: int = 18) -> FreeRadius:
        """A further server, not started yet."""
        return self.own(FreeRadius(Lab.host(self, f"radius{number}", number), str(SERVER_NETWORK[number]), users))

    def health(self, frontend: int = 1) -> str:
        status = ask_unix(self.socket_of(frontend), "cluster-status")["arguments"]
        return f"{status['health']} {status.get('health-reason', '')}"
