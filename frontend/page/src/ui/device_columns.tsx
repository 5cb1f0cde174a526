// The columns of the list of devices.

import type { Device } from "../api/devices";
import { familyOf } from "../api/session";
import {
  addressIn,
  isReservable,
  isReservation,
  labelOf,
  ownerOf,
  reserveLink,
} from "../lib/device_rows";
import { deviceLink, identifierOf } from "../lib/devices";
import { now, octetsAsText } from "../lib/format";
import { link } from "../lib/route";
import { Badge, Text, Time, type Tone } from "./basics";
import { NameLink } from "./lease_table";
import type { Column } from "./table";

const TONES: Record<Device["state"], Tone> = {
  leased: "good",
  ended: "plain",
  declined: "warn",
  reserved: "plain",
  blocked: "bad",
};

function Remark({ of }: { of?: string }) {
  return of ? (
    <p class="remark">
      <Text of={of} />
    </p>
  ) : null;
}

function Identifier({ row }: { row: Device }) {
  const [type, value] = identifierOf(row) ?? [];
  if (!type) return <Text />;
  return (
    <>
      <a href={deviceLink(row)} class={type === "hw-address" ? undefined : "long"}>
        <Text of={value} mono />
      </a>
      <Remark of={octetsAsText(row["circuit-id"] ?? "")} />
    </>
  );
}

function Maker({ row }: { row: Device }) {
  if (!row.private || row.maker) return <Text of={row.maker} />;
  return (
    <span title="No maker has assigned this hardware address, and the device may change it.">
      <Badge tone="plain">private MAC</Badge>
    </span>
  );
}

function State({ row }: { row: Device }) {
  return (
    <>
      <Badge tone={TONES[row.state]}>{row.released ? "released" : row.state}</Badge>{" "}
      {row.reserved && !isReservation(row) && <Badge tone="plain">reserved</Badge>}
      {row.state === "leased" && (
        <p class="remark">
          ends <Time at={row.expire ?? Infinity} />
        </p>
      )}
    </>
  );
}

function Since({ row }: { row: Device }) {
  if (row.since === undefined) return <Text />;
  const lastUse = row.since > now() ? "its lease ends" : "last used";
  return (
    <>
      {isReservation(row) && <p class="remark">{row.used ? lastUse : "not used since listed"}</p>}
      <Time at={row.since} />
    </>
  );
}

function Action({ row }: { row: Device }) {
  if (isReservable(row)) {
    return (
      <a class="button" href={reserveLink(row)} aria-label={`Reserve ${labelOf(row)}`}>
        Reserve
      </a>
    );
  }
  if (!isReservation(row)) return null;
  const key = { family: familyOf(row.type), subnet: row["subnet-id"], ...ownerOf(row) };
  return (
    <a
      class="button"
      href={link("reservation", { edit: 1, ...key })}
      aria-label={`Edit the reservation of ${labelOf(row)}`}
    >
      Edit
    </a>
  );
}

function SubnetLink({ row: { type, "subnet-id": id } }: { row: Device }) {
  return (
    <p class="remark">
      {id === 0 ? "any subnet" : <a href={link("subnet", { type, id })}>subnet {id}</a>}
    </p>
  );
}

export function deviceColumns(showsSubnet: boolean): Column<Device>[] {
  return [
    {
      title: "Address",
      sort: "address",
      cell: (row) => (
        <>
          <Text of={addressIn(row)} mono />
          {showsSubnet && <SubnetLink row={row} />}
        </>
      ),
    },
    {
      title: "Name",
      sort: "name",
      cell: (row) => (
        <>
          <NameLink of={row.hostname} device={row} />
          <Remark of={row.comment} />
        </>
      ),
    },
    { title: "Device", sort: "hw-address", cell: (row) => <Identifier row={row} /> },
    { title: "Maker", sort: "maker", cell: (row) => <Maker row={row} /> },
    {
      title: "Kind",
      sort: "kind",
      cell: (row) => (
        <>
          <Text of={row.kind} />
          <Remark of={row["vendor-class"]} />
        </>
      ),
    },
    { title: "State", cell: (row) => <State row={row} /> },
    { title: "Since", sort: "since", cell: (row) => <Since row={row} /> },
    { title: "Actions", kind: "actions", needs: "operator", cell: (row) => <Action row={row} /> },
  ];
}
