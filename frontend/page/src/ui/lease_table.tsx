// The columns of every list of leases.

import type { Identifiers, Lease } from "../api/types";
import { deviceLink, endOf, identifierOf, stateOf } from "../lib/devices";
import { addressOf, addressOrder } from "../lib/format";
import { link } from "../lib/route";
import { Badge, Text, Time } from "./basics";
import type { Column } from "./table";

function StateBadge({ lease }: { lease: Lease }) {
  const state = stateOf(lease);
  return (
    <Badge tone={state === "declined" ? "warn" : state === "active" ? "good" : "plain"}>
      {state}
    </Badge>
  );
}

export function NameLink({ of, device }: { of?: string; device: Identifiers }) {
  const href = of && deviceLink(device);
  return href ? (
    <a href={href}>
      <Text of={of} />
    </a>
  ) : (
    <Text of={of} />
  );
}

export const LEASE_COLUMNS = {
  address: {
    title: "Address",
    cell: (lease) => <Text of={addressOf(lease)} mono />,
    order: (lease) => addressOrder(lease["ip-address"]),
  },
  name: {
    title: "Name",
    cell: (lease) => <NameLink of={lease.hostname} device={lease} />,
    order: (lease) => lease.hostname,
  },
  device: {
    title: "Device",
    cell: (lease) => {
      const text = <Text of={identifierOf(lease)?.[1]} mono />;
      return deviceLink(lease) ? <a href={deviceLink(lease)}>{text}</a> : text;
    },
    order: (lease) => identifierOf(lease)?.[1] ?? "",
  },
  subnet: {
    title: "Subnet",
    cell: (lease) => (
      <a href={link("subnet", { type: lease.type, id: lease["subnet-id"] })}>
        id {lease["subnet-id"]}
      </a>
    ),
    order: (lease) => lease["subnet-id"],
  },
  state: { title: "State", cell: (lease) => <StateBadge lease={lease} />, order: stateOf },
  end: { title: "Ends", cell: (lease) => <Time at={endOf(lease)} />, order: endOf },
} satisfies Record<string, Column<Lease>>;
