#!/usr/bin/env python3
"""A client gets a lease from a frontend on PostgreSQL, and on MariaDB; ends with "N passed, N failed".

This needs only udhcpc and the two servers, so it also runs on Debian testing, which lacks ISC's client and relay."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
sys.dont_write_bytecode = True

from lab import Lab, LabError  # noqa: E402 (the path comes first)
from lab.claims import expect  # noqa: E402
from lab.programs import missing  # noqa: E402


def gives_a_lease(database: str) -> bool:
    try:
        with Lab(database, direct=True) as lab:
            lab.frontend().start()
            address = lab.client("udhcpc", "alice").start().wait_for("bound")["address"]
            stored = [lease.address for lease in lab.database.leases()]
            expect(stored == [address], f"the client has {address}, the database {stored}")
            print(f"PASS  {address} is in {lab.database.describe()}")
        return True
    except (LabError, AssertionError) as error:
        print(f"FAIL  {database}: {error}")
        return False


def main() -> int:
    if lacks := missing(programs=("ip", "nsenter", "setpriv", "unshare", "pgrep", "udhcpc", "mariadbd")):
        print(*lacks, "0 passed, 1 failed", sep="\n")
        return 1
    results = [gives_a_lease(database) for database in ("postgres", "mariadb")]
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
