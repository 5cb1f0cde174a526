"""What DHCPv6 clients were told, by a capture on their link."""
from typing import Any

from lab.claims import expect
from lab.process import PATIENCE, until
from lab.wire.capture import Dhcp6Capture

SUCCESS, NOT_ON_LINK = 0, 4


def given(capture: Dhcp6Capture, client: Any, *asked_by: str, since: float = 0.0) -> set[str]:
    """The leases in all answers to the client's messages of these types."""
    heard = [one for one in capture.messages(hwaddr=client.hwaddr) if one.time > since]
    asked = {one.transaction for one in heard if one.type in asked_by}
    return {lease for one in heard if one.type == "REPLY" and one.transaction in asked
            for lease, lifetime in one.leases.items() if lifetime}


def extended(capture: Dhcp6Capture, client: Any, asked_by: str, leases: set[str], since: float) -> None:
    """Waits until the client has extended all of its leases by messages of this type, and has got no other. Some
    clients ask for one at a time."""
    def all_of_them() -> bool:
        now = given(capture, client, asked_by, since=since)
        expect(now <= leases, f"{client.name} had {leases} and was given {now}")
        return now == leases

    until(all_of_them, PATIENCE, f"{client.name} ({client.program}) to extend its leases by {asked_by}")


def confirmed(capture: Dhcp6Capture, client: Any, since: float, status: int = SUCCESS) -> None:
    """Waits until the client has heard whether its addresses are of this link."""
    def answered() -> bool:
        heard = [one for one in capture.messages(hwaddr=client.hwaddr) if one.time > since]
        asked = {one.transaction for one in heard if one.type == "CONFIRM"}
        return any(one.type == "REPLY" and one.transaction in asked and one.status == status for one in heard)

    until(answered, PATIENCE, f"{client.name} ({client.program}) to hear {status} to its CONFIRM")
