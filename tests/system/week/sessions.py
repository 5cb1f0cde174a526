"""Replays what FreeRADIUS has recorded, as docs/reference/radius.md advises: the last record of a lease counts."""
import re
from collections.abc import Collection

from week.site import Site

KEA_EPOCH = 1_520_420_400
# Other frontends begin to write a new subscriber's events within a second, or on a busy machine a few.
SUBSCRIBING_SECONDS = 5


class Sessions:
    def __init__(self, site: Site) -> None:
        self.site = site

    def stored(self) -> dict[str, str]:
        """The ids in the leases' contexts, by address."""
        rows = [row for view in ("lease4", "lease6") for row in self.site.rows("address, user_context", view, "state = 0")]
        found = {row[0].partition("/")[0]: re.search(r'"session-id": ?"(.*?)"', " ".join(row[1:])) for row in rows}
        return {address: match[1] for address, match in found.items() if match}

    def differences(self, assigned: Collection[str], lost_at: float) -> list[tuple[str, str]]:
        """Nothing that happened before `lost_at` counts, because events were lost then."""
        records = self.site.radius.accounting()
        if not records:
            has_sessions = self.site.is_upgraded and bool(self.stored())
            return [("", "FreeRADIUS has no record")] if has_sessions else []
        since = max(lost_at, min(float(one["Timestamp"]) for one in records) + SUBSCRIBING_SECONDS)
        last = {one.get("Framed-IP-Address") or one.get("Framed-IPv6-Address") or one["Delegated-IPv6-Prefix"]: one
                for one in records}
        running = {lease: one for lease, one in last.items() if one["Acct-Status-Type"] != "Stop"}
        stored = self.stored()
        wrong = [(lease, f"RADIUS lacks the Stop of {one['Acct-Session-Id']}") for lease, one in running.items()
                 if lease not in assigned and float(one["Timestamp"]) - int(one["Acct-Delay-Time"]) > since + 2]
        for lease in assigned:
            session = stored.get(lease.partition("/")[0], "")
            is_new = session and float(session.partition("@")[2]) + KEA_EPOCH > since
            if is_new and running.get(lease, {}).get("Acct-Session-Id") != session:
                wrong.append((lease, f"the table has the session {session}, and RADIUS has {last.get(lease)}"))
        return wrong
