"""A TCP proxy in front of a primary. After SIGUSR1, it holds back the primary's data for SECONDS. It runs on the
primary's host, so that the data is lost with that host.

    lagging_proxy.py ADDRESS PORT SERVER_PORT SECONDS"""
import asyncio
import contextlib
import signal
import sys
import time
from collections.abc import Callable

# Reading a delayed stream in larger pieces saves processor time.
PAUSE = 0.05


async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, delay: Callable[[], float]) -> None:
    held: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()

    async def send() -> None:
        with contextlib.suppress(OSError), contextlib.closing(writer):
            while (piece := await held.get())[1]:
                await asyncio.sleep(piece[0] - time.monotonic())
                writer.write(piece[1])
                await writer.drain()

    sender = asyncio.create_task(send())
    with contextlib.suppress(OSError):
        while data := await reader.read(1 << 20):
            held.put_nowait((time.monotonic() + delay(), data))
            await asyncio.sleep(PAUSE if delay() else 0)
    held.put_nowait((0, b""))
    await sender


async def main(address: str, port: str, server_port: str, seconds: str) -> None:
    lagging = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGUSR1, lagging.set)

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError), contextlib.closing(writer):
            from_server, to_server = await asyncio.open_connection(address, int(server_port), limit=1 << 20)
            await asyncio.gather(forward(reader, to_server, lambda: 0),
                                 forward(from_server, writer, lambda: float(seconds) * lagging.is_set()))

    server = await asyncio.start_server(serve, address, int(port))
    print("listening", flush=True)
    await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
