"""The sequences of exchanges that test_dns_diff_kea.py plays. Each has its own subnet, and its own domain in place of @.

A sequence is a list of steps, separated by ";". A step is a verb, a client from 1 to 3, and keys:

    ASK                 DISCOVER or SOLICIT
    GET                 REQUEST for the client's address
    RENEW, REBIND, RELEASE, DECLINE, INFORM
    EXPIRE              waits until both servers have removed the client's PTR record
    STATIC              an administrator adds an address record for `name`

    host=NAME           option 12
    fqdn=FLAGS:NAME     option 81 or 39, with the flags S, O and N. The flag A (ASCII) clears the E bit of option 81
    address=N           the Nth address of the subnet, instead of the client's own
    subnet=2            the sequence's second subnet
    cid=HEX             option 61, or the DUID"""
import dataclasses
from typing import Any


@dataclasses.dataclass(frozen=True)
class Sequence:
    """`settings` are those of the subnet. `reserved` is the host name that is reserved for client 1."""
    name: str
    steps: str
    settings: dict[str, Any] = dataclasses.field(default_factory=dict)
    reserved: str = ""


def ddns(**settings: Any) -> dict[str, Any]:
    return {"ddns-" + name.replace("_", "-"): value for name, value in settings.items()}


def tuned(expression: str) -> dict[str, Any]:
    return {"user-context": {"ddns-tuning": {"hostname-expr": expression}}}


GET = "GET 1 fqdn=S:pc.@."


def conflicts(mode: str) -> list[Sequence]:
    settings, second = ddns(conflict_resolution_mode=mode), "GET 2 fqdn=S:pc.@."
    return [Sequence(f"{mode}, {name}", steps, settings) for name, steps in (
        ("get", GET),
        ("release", f"{GET}; RELEASE 1"),
        ("two clients", f"{GET}; {second}"),
        ("two clients, the first leaves", f"{GET}; {second}; RELEASE 1"),
        ("two clients, the second leaves", f"{GET}; {second}; RELEASE 2"),
        ("static name", f"STATIC 1 name=pc.@; {GET}"),
        ("static name, release", f"STATIC 1 name=pc.@; {GET}; RELEASE 1"),
    )]


BOTH_FAMILIES = [
    Sequence("offer", "ASK 1 fqdn=S:pc.@."),
    Sequence("offer and get", f"ASK 1 fqdn=S:pc.@.; {GET}"),
    Sequence("no name", "GET 1"),
    Sequence("partial name", "GET 1 fqdn=S:pc"),
    Sequence("partial name of two labels", "GET 1 fqdn=S:pc.floor"),
    Sequence("suffix with a dot", "GET 1 fqdn=S:pc", ddns(qualifying_suffix="@.")),
    Sequence("no suffix", "GET 1 fqdn=S:pc", ddns(qualifying_suffix="")),
    Sequence("upper case", "GET 1 fqdn=S:My-PC.@."),
    Sequence("empty name", "ASK 1 fqdn=S:; GET 1 fqdn=S:"),
    Sequence("foreign domain", "GET 1 fqdn=S:pc.example.net."),
    Sequence("client updates", "GET 1 fqdn=:pc.@."),
    Sequence("client updates, overridden", "GET 1 fqdn=:pc.@.", ddns(override_client_update=True)),
    Sequence("no update", "GET 1 fqdn=N:pc.@."),
    Sequence("no update, overridden", "GET 1 fqdn=N:pc.@.", ddns(override_no_update=True)),
    Sequence("flag O from the client", "GET 1 fqdn=SO:pc.@."),
    Sequence("updates off", GET, ddns(send_updates=False)),
    Sequence("replace always", "GET 1 fqdn=S:pc.@.; GET 2", ddns(replace_client_name="always")),
    Sequence("replace when present", "GET 1 fqdn=S:pc.@.; GET 2", ddns(replace_client_name="when-present")),
    Sequence("replace when not present", "GET 1 fqdn=S:pc.@.; GET 2", ddns(replace_client_name="when-not-present")),
    Sequence("generated prefix", "GET 1; RENEW 1", ddns(replace_client_name="always", generated_prefix="dyn")),
    Sequence("odd characters dropped", "GET 1 fqdn=S:my_pc!"),
    Sequence("odd characters replaced", "GET 1 fqdn=S:my_pc", {"hostname-char-replacement": "-"}),
    Sequence("reserved name", "GET 1 fqdn=S:pc.@.", reserved="printer"),
    Sequence("reserved name, none sent", "GET 1", reserved="printer"),
    Sequence("reserved full name", "GET 1 fqdn=S:pc", reserved="printer.@."),
    Sequence("computed name", GET, tuned("'desk'")),
    Sequence("computed name, none sent", "GET 1", tuned("'desk'")),
    Sequence("computed and reserved name", GET, tuned("'desk'"), reserved="printer"),
    Sequence("class SKIP_DDNS", "GET 1 fqdn=S:skip.@."),
    Sequence("renew", f"{GET}; RENEW 1 fqdn=S:pc.@."),
    Sequence("rebind", f"{GET}; REBIND 1 fqdn=S:pc.@."),
    Sequence("renew without a name", f"{GET}; RENEW 1"),
    Sequence("name at the renewal", "GET 1; RENEW 1 fqdn=S:pc.@."),
    Sequence("rename", f"{GET}; RENEW 1 fqdn=S:laptop.@."),
    Sequence("rename a cached lease", f"{GET}; RENEW 1 fqdn=S:laptop.@.", {"cache-threshold": 0.25}),
    Sequence("client takes over the update", f"{GET}; RENEW 1 fqdn=:pc.@."),
    Sequence("client ends the updates", f"{GET}; RENEW 1 fqdn=N:pc.@."),
    Sequence("update on renew", f"{GET}; RENEW 1 fqdn=S:pc.@.", ddns(update_on_renew=True)),
    Sequence("release and return", f"{GET}; RELEASE 1; {GET}"),
    Sequence("address passes on", f"{GET}; RELEASE 1; GET 2 address=1 fqdn=S:laptop.@."),
    Sequence("name passes on", f"{GET}; RELEASE 1; GET 2 fqdn=S:pc.@."),
    Sequence("decline", f"{GET}; DECLINE 1"),
    Sequence("expire", f"{GET}; EXPIRE 1", {"valid-lifetime": 8}),
    Sequence("move", f"{GET}; {GET} subnet=2"),
    Sequence("move, the old lease ends", f"{GET}; {GET} subnet=2; RELEASE 1"),
    Sequence("move, the new lease ends", f"{GET}; {GET} subnet=2; RELEASE 1 subnet=2"),
    Sequence("inform", "INFORM 1 fqdn=S:pc.@."),
    Sequence("short lifetime", GET, {"valid-lifetime": 300}),
    Sequence("long lifetime", GET, {"valid-lifetime": 86400}),
    Sequence("fixed TTL", GET, ddns(ttl=45)),
    Sequence("TTL in percent", GET, ddns(ttl_percent=0.5)),
    Sequence("TTL in percent, below 600 s", GET, ddns(ttl_percent=0.05)),
    Sequence("least TTL", GET, ddns(ttl_min=2000)),
    Sequence("greatest TTL", GET, ddns(ttl_max=900)),
    *(one for mode in ("check-with-dhcid", "no-check-with-dhcid", "check-exists-with-dhcid", "no-check-without-dhcid")
      for one in conflicts(mode)),
]

SEQUENCES = {
    4: [
        *BOTH_FAMILIES,
        Sequence("host name", "ASK 1 host=pc; GET 1 host=pc"),
        Sequence("host name in upper case", "GET 1 host=My-PC"),
        Sequence("host name with its domain", "GET 1 host=pc.@"),
        Sequence("host name with a dot at its end", "GET 1 host=pc.@."),
        Sequence("host name with odd characters", "GET 1 host=my_pc!"),
        Sequence("host name replaced", "GET 1 host=pc", ddns(replace_client_name="when-present")),
        Sequence("host name, updates off", "GET 1 host=pc", ddns(send_updates=False)),
        Sequence("host name changes", "GET 1 host=pc; RENEW 1 host=laptop"),
        Sequence("host name and a reserved name", "GET 1 host=pc", reserved="printer"),
        Sequence("both options", "GET 1 host=laptop fqdn=S:pc.@."),
        Sequence("ASCII", "GET 1 fqdn=SA:pc.@."),
        Sequence("ASCII, partial", "GET 1 fqdn=SA:pc"),
        Sequence("client identifier", f"{GET} cid=0102000000aa01"),
        Sequence("client identifier with a DUID", f"{GET} cid=ff000000010003000102000000aa02"),
        Sequence("client identifier ignored", f"{GET} cid=0102000000aa03", {"match-client-id": False}),
    ],
    6: [
        *BOTH_FAMILIES,
        Sequence("DUID of an enterprise", f"{GET} cid=000200007ed9aabbccdd"),
    ],
}
