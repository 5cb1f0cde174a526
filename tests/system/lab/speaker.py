"""The host from which a Conversation6 talks."""
from lab.conversation6 import CLIENT, RELAY, SERVER
from lab.lab import Lab
from lab.lab6 import give_ipv6
from lab.network import Link, Namespace


def speaker(lab: Lab, server: Namespace) -> Namespace:
    """A host beside this server, on a link that nobody else is on."""
    link = lab.own(Link(f"{server.name}-link", lab.directory))
    host = lab.own(Namespace(f"by-{server.name}", lab.directory))
    for one, device, addresses in ((server, "clients0", [SERVER]), (host, "eth0", [RELAY, CLIENT])):
        link.plug_in(one, device)
        give_ipv6(one, device)
        for address in addresses:
            one.address(device, f"{address}/64")
    return host
