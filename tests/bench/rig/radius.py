"""The FreeRADIUS of `./dev bench leases --radius`. It runs on the DHCP server's host, and accepts every client."""
import contextlib
import shutil
from collections.abc import Iterator
from typing import Any

from lab import kea_install
from lab.freeradius import SECRET, FreeRadius
from lab.network import Namespace


@contextlib.contextmanager
def serving(host: Namespace) -> Iterator[FreeRadius]:
    server = FreeRadius(host, "127.0.0.1")
    try:
        yield server.start(is_strict=False)
    finally:
        server.clean_up()
        shutil.rmtree(server.folder)


def settings(who: str) -> dict[str, Any]:
    """The keywords for Bench.serving(). Kea has the library since 3.0."""
    servers = {"servers": [{"name": "127.0.0.1", "secret": SECRET}]}
    parameters = {"identifier-type4": "hw-address", "access": servers, "accounting": servers}
    if who == "ours":
        return {"hooks_libraries": [{"library": "libdhcp_radius.so", "parameters": parameters}]}
    dictionary = kea_install.radius_dictionary()
    return {"hooks_libraries": [{"library": kea_install.hook("host_cache")},
                                {"library": kea_install.hook("radius"), "parameters": {**parameters, "dictionary": dictionary}}]}
