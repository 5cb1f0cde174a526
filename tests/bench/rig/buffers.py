"""Enlarges the receive buffers of perfdhcp and Kea, which have no option for that. net.core.rmem_default would do the
same, but for the whole machine."""
import contextlib
import ctypes
import os
import socket

from lab.process import PATIENCE, until
from lab.relay_sockets import SO_RCVBUFFORCE

SYS_PIDFD_GETFD = 438
LARGE_BUFFER = 64 << 20


def try_enlarging(pid: int) -> bool:
    process, found = os.pidfd_open(pid), False
    for number in os.listdir(f"/proc/{pid}/fd"):
        with contextlib.suppress(OSError, ValueError):  # it may have closed the descriptor meanwhile
            if not os.readlink(f"/proc/{pid}/fd/{number}").startswith("socket:"):
                continue
            with socket.socket(fileno=ctypes.CDLL(None).syscall(SYS_PIDFD_GETFD, process, int(number), 0)) as one:
                if one.family in (socket.AF_INET, socket.AF_INET6) and one.getsockname()[1] in (67, 547):
                    one.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, LARGE_BUFFER)
                    found = True
    os.close(process)
    return found


def enlarge_buffer(pid: int) -> None:
    until(lambda: try_enlarging(pid), PATIENCE, f"process {pid} to open a DHCP socket")
