"""ISC's perfdhcp in its scenario `avalanche`: it sends the first message of all clients, and repeats each message after
1, 2, 4 … seconds until it is answered. It ignores a NAK, so a storm with one never ends."""
import re
import signal
from typing import Any

from lab import kea_install
from lab.process import PATIENCE, LabError
from rig.bench import Bench
from rig.buffers import enlarge_buffer


def figures_in(output: str) -> dict[str, Any]:
    took = re.search(r"It took (\d+):(\d+):([\d.]+) to provision", output)
    resent, received = re.search(r"Requests resent: (\d+)", output), re.findall(r"received packets: (\d+)", output)
    if not took or not resent or len(received) != 2:
        raise LabError(f"perfdhcp's report is incomplete: {output[-2000:]}")
    hours, minutes, seconds = map(float, took.groups())
    return {"elapsed_s": 3600 * hours + 60 * minutes + seconds, "repeats": int(resent[1]), "done": int(received[1])}


def avalanche(bench: Bench, server: Any, clients: int, seconds: float, has_large_buffer: bool) -> dict[str, Any]:
    """Interrupts perfdhcp after so many seconds."""
    family = bench.family
    relay = ["-4", "-l", family.relay] if family.number == 4 else ["-6", "-A", "1", "-l", family.relay, "-L", "547"]
    process = bench.wire.client.start("perfdhcp", [kea_install.program("perfdhcp"), *relay, "--scenario", "avalanche",
                                                   "-R", clients, server.address])
    try:
        if has_large_buffer:
            enlarge_buffer(process.pid)
        try:
            process.wait(seconds)
        except LabError:
            process.stop(signal.SIGINT, PATIENCE)
        return figures_in(process.output())
    finally:
        process.clean_up()
