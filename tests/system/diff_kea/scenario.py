"""What Kea and Leasehold are both told: a configuration that every Kea since 2.2 accepts, and exchanges with it."""
import dataclasses
from typing import Any


@dataclasses.dataclass(frozen=True)
class Scenario:
    """`settings` stand in Dhcp4 or Dhcp6 beside the usual ones; `exchanges` are as lab/differential.py reads them."""
    name: str
    settings: dict[str, Any]
    exchanges: str


def data(**options: str) -> list[dict[str, Any]]:
    """option-data by name, with _ for -."""
    return [{"name": name.replace("_", "-"), "data": value} for name, value in options.items()]
