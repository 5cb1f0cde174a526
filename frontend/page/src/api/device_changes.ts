// Turns selected devices into commands. Their rows may be out of date.

import {
  addressIn,
  bareOctets,
  isOwner,
  isReservation,
  labelOf,
  ownerOf,
} from "../lib/device_rows";
import { identifierOf, reservedAddresses } from "../lib/devices";
import { ask, CommandError, send, WRITE_TIMEOUT_MS } from "./client";
import type { Device } from "./devices";
import { familyOf } from "./session";
import type { Found, Lease, Reservation } from "./types";

/** Returns false if the device no longer has the lease, which may be another client's by now. */
export async function release(lease: Device | Lease): Promise<boolean> {
  const family = familyOf(lease.type);
  const key = { "ip-address": lease["ip-address"], type: family === 6 ? lease.type : undefined };
  const current = await send<Lease>({ command: `lease${family}-get`, arguments: key });
  // The list may take a DHCPv6 client's hardware address from its DUID, and the lease may lack it.
  const types = family === 6 ? (["duid"] as const) : (["hw-address", "client-id"] as const);
  const isSame = types.every((type) => (current.arguments[type] ?? "") === (lease[type] ?? ""));
  if (current.result !== 0 || !isSame) return false;
  const answer = await send({ command: `lease${family}-del`, arguments: key }, WRITE_TIMEOUT_MS);
  return answer.result === 0;
}

const ownKeyOf = (row: Device): Reservation => ({ "subnet-id": row["subnet-id"], ...ownerOf(row) });

/** The reservation behind a lease may have no address, or name its client by another identifier. */
async function keyOf(row: Device): Promise<Reservation> {
  if (isReservation(row) || !row.reserved) return ownKeyOf(row);
  const { reservations } = await ask<Found>("device-get", { ...ownerOf(row) });
  const own = reservations.filter(
    (one) =>
      one.service === `dhcp${familyOf(row.type)}` &&
      one["subnet-id"] === row["subnet-id"] &&
      isOwner(row, one),
  );
  const host = own.find((one) => reservedAddresses(one).includes(addressIn(row))) ?? own[0];
  const [type, value] = identifierOf(host ?? {}) ?? [];
  if (host && type) return { "subnet-id": host["subnet-id"], [type]: value };
  throw new CommandError("failed", `no reservation of ${labelOf(row)} names this device`);
}

/** The subnet and the identifier of each row's reservation. Several rows may share one. */
export async function reservationKeys(rows: Device[]): Promise<Reservation[]> {
  const keys = await Promise.all(rows.map(keyOf));
  return [...new Map(keys.map((key) => [bareOctets(JSON.stringify(key)), key])).values()];
}

/** Each client gets one reservation in a subnet, with all its selected addresses and prefixes. */
export function newReservations(rows: Device[]): Reservation[] {
  const hosts = new Map<string, Reservation>();
  for (const row of rows) {
    const key = JSON.stringify(ownKeyOf(row));
    const host = hosts.get(key) ?? ownKeyOf(row);
    if (host["ip-address"]) {
      const both = `${host["ip-address"]} and ${addressIn(row)}`;
      throw new CommandError("failed", `${both} belong to the same device: select only one`);
    }
    const list = row.type === "IA_PD" ? "prefixes" : "ip-addresses";
    if (row.type === "V4") host["ip-address"] = addressIn(row);
    else host[list] = [...(host[list] ?? []), addressIn(row)];
    if (row.hostname) host.hostname = row.hostname;
    hosts.set(key, host);
  }
  return [...hosts.values()];
}
