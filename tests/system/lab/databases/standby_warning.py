"""What `leasehold-admin check` and a frontend's log say of the database's standbys."""
from typing import Any

from lab.programs import LEASEHOLD_ADMIN

WARNING = "LEASEHOLD_DB_STANDBY_ASYNCHRONOUS"
RELIEF = "LEASEHOLD_DB_STANDBY_SYNCHRONOUS"


def checked_standbys(frontend: Any, database: Any) -> str:
    """The line of `check` about standbys, or "". It runs as the frontends' user, which has no right to monitor."""
    settings = database.configuration()
    backend = {"postgresql": "pgsql"}.get(settings["type"], settings["type"])
    output = frontend.host.run(LEASEHOLD_ADMIN, "check", backend, "-h", settings["host"], "-u", settings["user"],
                               "-p", settings["password"], "-n", settings["name"], "--ssl-mode", "disable", check=False)
    return next((line for line in output.splitlines() if " standbys  " in line), "")
