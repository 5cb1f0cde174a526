"""Run by a DHCP client for each event: sets the interface up as told and appends what was told, as
one line of JSON.

    client_event.py FILE udhcpc|dhclient|dhcpcd [event]

The three clients say the same in different words; a line has the same keys for all: event (bound,
renewed, lost), word (the client's own), interface, address, prefix_length, routers, dns, server,
lifetime."""
import json
import os
import subprocess
import sys
import time

BOUND = {"bound", "BOUND", "REBOOT"}
RENEWED = {"renew", "RENEW", "REBIND"}
LOST = {"deconfig", "EXPIRE", "RELEASE", "STOP", "FAIL", "TIMEOUT"}
BOUND6, RENEWED6 = {"BOUND6", "REBOOT6"}, {"RENEW6", "REBIND6"}
LOST6 = {"EXPIRE6", "RELEASE6", "STOP6", "DEPREF6"}
# By this exit code dhclient hears that it must decline. ISC's own script uses it, Debian's does not.
ADDRESS_TAKEN = 3


def prefix_length(mask):
    return sum(bin(int(part)).count("1") for part in mask.split("."))


def told(client, arguments, environment):
    """What the client tells, in the words of nobody."""
    if client == "udhcpc":
        word, prefix = arguments[0], ""
        names = {
            "address": "ip", "mask": "subnet", "routers": "router", "dns": "dns", "server": "serverid",
            "lifetime": "lease"
        }
    else:
        word, prefix = environment.get("reason", ""), "new_"
        names = {
            "address": "ip_address", "mask": "subnet_mask", "routers": "routers",
            "dns": "domain_name_servers", "server": "dhcp_server_identifier", "lifetime": "dhcp_lease_time"
        }
    value = {name: environment.get(prefix + key, "") for name, key in names.items()}
    event = "bound" if word in BOUND else "renewed" if word in RENEWED else "lost" if word in LOST else None
    return {
        "event": event, "word": word, "time": time.time(), "interface": environment["interface"],
        "address": value["address"],
        "prefix_length": prefix_length(value["mask"]) if value["mask"] else None,
        "routers": value["routers"].split(), "dns": value["dns"].split(), "server": value["server"],
        "lifetime": int(value["lifetime"] or 0)
    }


def told6(environment):
    """The same of DHCPv6, of one address or prefix, or both: dhcpcd tells all at once."""
    word = environment["reason"]
    value = lambda *names: next((environment[name] for name in names if environment.get(name)), "")
    prefix = value("new_ip6_prefix")
    if value("new_dhcp6_ia_pd1_prefix1"):
        prefix = f"{value('new_dhcp6_ia_pd1_prefix1')}/{value('new_dhcp6_ia_pd1_prefix1_length')}"
    event = "bound" if word in BOUND6 else "renewed" if word in RENEWED6 else "lost" if word in LOST6 else None
    return {
        "event": event, "word": word, "time": time.time(), "interface": environment["interface"],
        "address": value("new_ip6_address", "new_dhcp6_ia_na1_ia_addr1"), "prefix": prefix,
        "dns": value("new_dhcp6_name_servers").split()
    }


def apply6(event):
    """dhclient alone leaves that to its script. Whether nobody else on the link has the address."""
    if event["event"] not in ("bound", "renewed") or not event["address"]:
        return True
    address = ("dev", event["interface"], f"{event['address']}/128")
    ip("-6", "address", "replace", *address)
    deadline = time.monotonic() + 30
    while time.monotonic() < deadline:
        shown = subprocess.run(["ip", "-6", "address", "show", "tentative", *address[:2], "to", address[2]],
                               stdout=subprocess.PIPE, text=True, check=False).stdout
        if "dadfailed" in shown:
            ip("-6", "address", "delete", *address)
            return False
        if not shown:
            break
        time.sleep(0.1)
    return True


def ip(*words):
    subprocess.run(["ip", *words], check=False)


def apply(event):
    device = event["interface"]
    if event["event"] == "lost":
        ip("-4", "address", "flush", "dev", device)
        ip("link", "set", device, "up")
    elif event["event"] in ("bound", "renewed"):
        wanted = f"{event['address']}/{event['prefix_length']}"
        # Only the mask and the router that the client was given make a unicast renewal reach the server.
        ip("-4", "address", "replace", wanted, "dev", device)
        for router in event["routers"][:1]:
            ip("-4", "route", "replace", "default", "via", router)


def main():
    file, client, arguments = sys.argv[1], sys.argv[2], sys.argv[3:]
    is_dhcp6 = os.environ.get("reason", "").endswith("6")
    event = told6(os.environ) if is_dhcp6 else told(client, arguments, os.environ)
    if event["event"]:
        if not is_dhcp6:
            apply(event)
        elif client == "dhclient" and not apply6(event):
            sys.exit(ADDRESS_TAKEN)
        with open(file, "a", encoding="utf-8") as lines:
            lines.write(json.dumps(event) + "\n")
    elif event["word"] in ("PREINIT", "PREINIT6", "MEDIUM"):
        ip("link", "set", event["interface"], "up")


if __name__ == "__main__":
    main()
