"""Clients whose addresses change hands, and who can be asked whether they still get what they have."""
import socket
import time
from typing import Any

from lab import PATIENCE, until
from lab.claims import expect
from lab.conversation6 import ASSOCIATIONS, CLIENT_ID, RELAY_MESSAGE, SERVER_ID, TYPES, options_of
from lab.wire import dhcp
from replicas.clients import ACK, DISCOVER, LEASE_OPTIONS, REQUEST, Clients, leases_in

DECLINE = bytes([4])
NEWCOMER = 1_000_000  # is added to the number of the client whose leases a newcomer asks for


class RestlessClients(Clients):
    def __init__(self, *arguments: Any, **keywords: Any) -> None:
        self.answers: dict[int, tuple[list[str], Any]] = {}
        self.confirmed: dict[int, list[str]] = {}
        self.declined: list[str] = []
        super().__init__(*arguments, **keywords)

    def record(self, family: int, client: int, leases: list[str], answer: Any, now: float) -> None:
        self.answers[client] = (leases, answer)
        super().record(family, client, leases, answer, now)

    def settled(self) -> list[int]:
        """The clients that have leases and do not mean to release them."""
        with self.lock:
            return sorted({heard.client for heard in self.held.values()} - self.leaving.keys())

    def change_hands(self, clients: list[int]) -> None:
        """Of each family, every other of these clients declines its address. The others release their leases, and
        newcomers get them."""
        for parity in (0, 1):
            family = [client for client in clients if client % 2 == parity]
            expect(len(family) >= 2, f"too few clients of one family: {clients}")
            with self.lock:
                for client in family[::2]:
                    self.decline(client)
                for client in family[1::2]:
                    self.leaving[client] = (0, *self.answers[client])
                    self.release(client)
        # A server with several threads may still be at a release when the newcomer asks, so further ones come.
        waiting = {client: 0 for client in clients if self.answers[client][0][0] not in self.declined}

        def all_taken() -> bool:
            with self.lock:
                for client in [one for one in waiting if self.answers[one][0][0] not in self.held]:
                    waiting[client] += 1
                    self.ask_for(client + waiting[client] * NEWCOMER, *self.answers[client])
                return all(self.answers[client][0][0] in self.held for client in waiting)

        until(all_taken, PATIENCE, "newcomers to get the released addresses", pause=0.3)

    def decline(self, client: int) -> None:
        (address, *_), answer = self.answers[client]
        del self.held[address]
        self.declined.append(address)
        if client % 2:
            self.send4(client, DECLINE, (dhcp.REQUESTED, socket.inet_aton(address)), answer)
        else:
            addresses = ASSOCIATIONS["na"][0]
            self.send6(client, "DECLINE", {code: answer[code] for code in (SERVER_ID, addresses)})
            del answer[addresses]  # it keeps its prefix

    def ask_for(self, client: int, leases: list[str], answer: Any) -> None:
        if client % 2:
            self.send4(client, DISCOVER, (dhcp.REQUESTED, socket.inet_aton(leases[0])))
        else:
            self.send6(client, "SOLICIT", {code: answer[code] for code in LEASE_OPTIONS})

    def hear4(self, message: bytes, now: float) -> None:
        client = int.from_bytes(message[30:34], "big")
        if client not in self.confirmed:
            super().hear4(message, now)
        elif dhcp.options(message[240:])[dhcp.TYPE] == ACK:
            self.confirmed[client] = [socket.inet_ntoa(message[16:20])]

    def hear6(self, relayed: bytes, now: float) -> None:
        message = dict(options_of(relayed[34:]))[RELAY_MESSAGE]
        if message[1] != TYPES["RENEW"]:
            super().hear6(relayed, now)
            return
        options = dict(options_of(message[4:]))
        self.confirmed[int.from_bytes(options[CLIENT_ID][-4:], "big")] = leases_in(options)

    def keep_their_addresses(self) -> int:
        """Each settled client renews, and must get exactly what it has. Returns how many did."""
        clients = self.settled()
        with self.lock:
            has = {client: [lease for lease in self.answers[client][0] if lease in self.held
                            and self.held[lease].client == client] for client in clients}
            self.confirmed = {client: [] for client in clients}
        deadline, others = time.time() + PATIENCE, clients
        while others and time.time() < deadline:
            with self.lock:
                for client in others[:50]:
                    if client % 2:
                        self.send4(client, REQUEST, ciaddr=has[client][0])
                    else:
                        self.send6(client, "RENEW", self.answers[client][1])
            time.sleep(0.1)
            others = [client for client in others if self.confirmed[client] != has[client]]
        expect(not others, f"{len(others)} of {len(clients)} clients cannot renew. They have and heard: "
                           f"{[(has[client], self.confirmed[client]) for client in others[:5]]}")
        return len(clients)
