"""The exchanges and commands that Kea and Leasehold both get. A step is "label: line", where the line is a message as
lab/differential.py reads it, or a command and its arguments. Clients name their addresses, so both servers give the same."""
from typing import Any

# Subnet 1 writes every renewal, 2 reuses leases, 3 has leases that expire at once, 4 has no legal log, and 5 keeps the
# relay's options in the lease.
SUBNETS: dict[int, dict[str, Any]] = {
    1: {}, 2: {"cache-threshold": 0.5}, 3: {"valid-lifetime": 2}, 4: {"user-context": {"legal-logging": False}},
    5: {"store-extended-info": True},
}


def subnets(family: int) -> list[dict[str, Any]]:
    if family == 4:
        return [{"id": 9, "subnet": "192.0.2.0/24"},  # for the probes of a Conversation
                *({"id": number, "subnet": f"10.0.{number}.0/24", "authoritative": True,
                   "pools": [{"pool": f"10.0.{number}.1 - 10.0.{number}.99"}], **more} for number, more in SUBNETS.items())]
    return [{"id": number, "subnet": f"2001:db8:{number}::/64", "rapid-commit": True,
             "pools": [{"pool": f"2001:db8:{number}::100/120"}],
             "pd-pools": [{"prefix": f"2001:db8:{number}00::", "prefix-len": 48, "delegated-len": 56}],
             "preferred-lifetime": more.get("valid-lifetime", 3000), **({"interface": "clients0"} if number == 1 else {}),
             **more} for number, more in SUBNETS.items()]


def link(number: int) -> str:
    """Option 118 selects the subnet."""
    return f"o.118=0a00{number:02x}00"


# The circuit-id "port1", a binary remote-id, and the subscriber-id "joe".
AGENT = "o.82=0105706f727431" "020300ff01" "06036a6f65"
# The interface-id "port1", a remote-id with its enterprise, and the subscriber-id "joe".
RELAY = "r.18=706f727431 r.37=00007ed90a0b r.38=6a6f65"

STEPS = {4: f"""
offer: DISCOVER client=1 requested=10.0.1.1 {link(1)}
new: REQUEST client=1 requested=10.0.1.1 server=$server {link(1)}
renewed: REQUEST client=1 ciaddr=10.0.1.1 giaddr=0.0.0.0 hops=0
rebound: REQUEST client=1 ciaddr=10.0.1.1 flags=8000 secs=7 {link(1)}
rebooted: REQUEST client=1 requested=10.0.1.1 {link(1)}
offered again: DISCOVER client=1 {link(1)}
refused: REQUEST client=2 requested=10.0.1.1 server=$server {link(1)}
informed: INFORM client=2 ciaddr=$host
moved: REQUEST client=1 requested=10.0.1.9 server=$server {link(1)}
released: RELEASE client=1 ciaddr=10.0.1.9 server=$server {link(1)}
stranger's release: RELEASE client=2 ciaddr=10.0.1.50 server=$server {link(1)}
named: REQUEST client=3 requested=10.0.1.3 server=$server cid=01020000000003 o.12={b"laptop".hex()} {link(1)}
fqdn: REQUEST client=4 requested=10.0.1.4 server=$server o.81=010000{b"pc.example.org.".hex()} {link(1)}
option 82: REQUEST client=5 requested=10.0.1.5 server=$server cid={b"modem".hex()} {link(1)} {AGENT}
declined: DECLINE client=5 requested=10.0.1.5 server=$server cid={b"modem".hex()} {link(1)} {AGENT}
cached: REQUEST client=6 requested=10.0.2.6 server=$server {link(2)}
reused: REQUEST client=6 ciaddr=10.0.2.6 {link(2)}
short: REQUEST client=7 requested=10.0.3.7 server=$server o.12={b"brief".hex()} {link(3)}
not logged: REQUEST client=8 requested=10.0.4.8 server=$server {link(4)}
context: REQUEST client=9 requested=10.0.5.9 server=$server {link(5)} {AGENT}
added: lease4-add {{"ip-address": "10.0.1.20", "hw-address": "02:00:00:00:00:14", "valid-lft": 90061}}
updated: lease4-update {{"ip-address": "10.0.1.20", "hw-address": "02:00:00:00:00:14", "client-id": "61:62:63", \
"valid-lft": 600, "user-context": {{"rack": [1, "a, b"]}}}}
deleted: lease4-del {{"ip-address": "10.0.1.20"}}
added without lifetime: lease4-add {{"ip-address": "10.0.1.21", "hw-address": "02:00:00:00:00:15"}}
deleted by identifier: lease4-del {{"identifier-type": "hw-address", "identifier": "02:00:00:00:00:15", "subnet-id": 1}}
""", 6: f"""
offer: SOLICIT client=1 na.1=2001:db8:1::101
new: REQUEST client=1 na.1=2001:db8:1::101 server=$server
renewed: RENEW client=1 na.1=2001:db8:1::101 server=$server
rebound: REBIND client=1 na.1=2001:db8:1::101
requested again: REQUEST client=1 na.1=2001:db8:1::101 server=$server
confirmed: CONFIRM client=1 na.1=2001:db8:1::101
informed: INFORMATION-REQUEST client=1
released: RELEASE client=1 na.1=2001:db8:1::101 server=$server
stranger's release: RELEASE client=2 na.1=2001:db8:1::150 server=$server
router: REQUEST client=3 pd.2=2001:db8:100:300::/56 na.1=2001:db8:1::103 server=$server relay=2001:db8:1::2 {RELAY}
router renewed: RENEW client=3 na.1=2001:db8:1::103 pd.2=2001:db8:100:300::/56 server=$server relay=2001:db8:1::2 {RELAY}
router rebound: REBIND client=3 pd.2=2001:db8:100:300::/56 relay=2001:db8:1::2 relay2=:: {RELAY}
router released: RELEASE client=3 na.1=2001:db8:1::103 pd.2=2001:db8:100:300::/56 server=$server relay=2001:db8:1::2
fqdn: REQUEST client=4 na.1=2001:db8:1::104 server=$server o.39=01027063076578616d706c65036f726700
rapid: SOLICIT client=5 na.1=2001:db8:1::105 o.14=
declined: DECLINE client=5 na.1=2001:db8:1::105 server=$server
cached: REQUEST client=6 na.1=2001:db8:2::106 server=$server relay=2001:db8:2::2
reused: RENEW client=6 na.1=2001:db8:2::106 server=$server relay=2001:db8:2::2
half reused: RENEW client=6 na.1=2001:db8:2::106 pd.2=2001:db8:200:600::/56 server=$server relay=2001:db8:2::2
short: REQUEST client=7 pd.2=2001:db8:300:700::/56 server=$server relay=2001:db8:3::2
not logged: REQUEST client=8 na.1=2001:db8:4::108 server=$server relay=2001:db8:4::2
context: REQUEST client=9 na.1=2001:db8:5::109 server=$server relay=2001:db8:5::2 r.79=00010200000000aa
no hardware: REQUEST client=10 cid=000200007ed90102 na.1=2001:db8:1::10a server=$server
registered: ADDR-REG-INFORM client=11 address=2001:db8:1::abcd
registered again: ADDR-REG-INFORM client=11 address=2001:db8:1::abcd
added: lease6-add {{"ip-address": "2001:db8:100:2000::", "type": "IA_PD", "prefix-len": 56, "subnet-id": 1, \
"duid": "00:03:00:01:02:00:00:00:00:14", "iaid": 1, "valid-lft": 600}}
updated: lease6-update {{"ip-address": "2001:db8:100:2000::", "type": "IA_PD", "prefix-len": 56, "subnet-id": 1, \
"duid": "00:03:00:01:02:00:00:00:00:14", "iaid": 1, "valid-lft": 900, "hw-address": "02:00:00:00:00:14"}}
deleted: lease6-del {{"ip-address": "2001:db8:100:2000::", "type": "IA_PD"}}
"""}

# The last step. Once its call and its entry are there, so are all others.
LAST = {4: f"last: REQUEST client=99 requested=10.0.1.99 server=$server {link(1)}",
        6: "last: REQUEST client=99 na.1=2001:db8:1::199 server=$server"}

# A second legal log has these formats, with two lines for each entry.
FORMATS = {
    4: {"request-parser-format": "'type ' + uint32totext(pkt4.msgtype) + ' of ' + hexstring(pkt4.mac, ':') + "
                                 "ifelse(option[82].option[1].exists, ' at ' + option[82].option[1].hex, '')",
        "response-parser-format": "0x0a + 'gets ' + addrtotext(pkt4.yiaddr) + ' for ' + uint32totext(option[51].hex)"},
    6: {"request-parser-format": "'type ' + uint32totext(pkt6.msgtype) + ' of ' + hexstring(option[1].hex, ':') + "
                                 "ifelse(option[3].option[5].exists, ' address', '') + ifelse(option[25].exists, ' prefix', '')",
        "response-parser-format": "0x0a + 'gets ' + addrtotext(substring(option[3].option[5].hex, 0, 16)) + "
                                  "addrtotext(substring(option[25].option[26].hex, 9, 16)) + ' in ' + "
                                  "hexstring(substring(option[3].hex, 0, 12), '')"},
}
