"""Frontends in Kea's high availability: their configuration, and what they say of each other."""
import os

from lab.control import ask_unix
from lab.process import PATIENCE, LabError, until

# max-ack-delay in seconds, and max-unacked-clients.
MAX_ACK_DELAY, MAX_UNACKED = 5, 10
# Seconds; longer than a busy machine keeps a frontend waiting.
MAX_RESPONSE_DELAY = 4
ROLES = {"load-balancing": ("primary", "secondary"), "hot-standby": ("primary", "standby")}
HOOKS = "/usr/lib/kea/hooks/libdhcp_"


def socket_of(frontend):
    return os.path.join(frontend.host.directory, f"{frontend.name}.socket")


def command(frontend, name, **arguments):
    """The answer: a map with "result"; keywords have _ for -."""
    given = {key.replace("_", "-"): value for key, value in arguments.items()}
    return ask_unix(socket_of(frontend), name, **({"arguments": given} if given else {}))


def relationship(frontend, number=0):
    """status-get's high-availability of one relationship: "local", and "remote" if there is one."""
    answer = command(frontend, "status-get")
    if answer["result"] != 0 or "high-availability" not in answer["arguments"]:
        raise LabError(f"{frontend.name} says nothing of high availability: {answer}")
    return answer["arguments"]["high-availability"][number]["ha-servers"]


def address_of(name):
    """Of frontend1, frontend2 …, on the server link."""
    return f"198.51.100.{10 + int(name[-1])}"


def pair(mode, first, second, name, **keywords):
    """One entry of `high-availability`, as samples for Kea have them; `name` is this server's."""
    delays = {"heartbeat-delay": 500, "max-response-delay": 1000 * MAX_RESPONSE_DELAY,
              "max-ack-delay": 1000 * MAX_ACK_DELAY, "max-unacked-clients": MAX_UNACKED}
    delays.update({key.replace("_", "-"): value for key, value in keywords.items()})
    return {"this-server-name": name, "mode": mode, **delays,
            "peers": [{"name": server, "url": f"http://{address_of(server)}:8000/", "role": role, "auto-failover": True}
                      for server, role in zip((first, second), ROLES[mode])]}


def with_backup(relationship, name):
    """The same with a third peer, as both samples have one."""
    backup = {"name": name, "url": f"http://{address_of(name)}:8000/", "role": "backup", "auto-failover": False}
    return {**relationship, "peers": [*relationship["peers"], backup]}


def in_relationships(frontend, settings, *relationships):
    """The settings with these relationships, and a unix socket for commands."""
    settings["Dhcp4"]["hooks-libraries"] = [
        {"library": HOOKS + "lease_cmds.so", "parameters": {}},
        {"library": HOOKS + "ha.so", "parameters": {"high-availability": list(relationships)}}]
    settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": socket_of(frontend)}]
    return settings


def start_pair(lab, mode, backup=None, **keywords):
    """frontend1 is the primary, frontend2 the other; `backup`: the name of a third."""
    for name in ("frontend1", "frontend2", *([backup] if backup else [])):
        frontend = lab.frontend()
        one = pair(mode, "frontend1", "frontend2", name, **keywords)
        if backup:
            one = with_backup(one, backup)
        frontend.configure(in_relationships(frontend, lab.configuration(), one))
        frontend.launch()
    for frontend in lab.frontends:
        frontend.serves()
    for frontend in lab.frontends[:2]:
        state_is(frontend, mode)
    return lab.frontends[:2]


def state_is(frontend, state, seconds=PATIENCE):
    until(lambda: relationship(frontend)["local"]["state"] == state, seconds, f"{frontend.name} to be in the state {state}")
