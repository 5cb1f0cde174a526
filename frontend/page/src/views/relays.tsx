// The relays that the cluster has heard.

import { useState } from "preact/hooks";
import { ask } from "../api/client";
import { useFeatures } from "../api/session";
import type { Relay } from "../api/types";
import { useQuery } from "../api/use_query";
import { addressOrder, counted, number } from "../lib/format";
import { link } from "../lib/route";
import { Card, Empty, Heading, Loaded, Text, Time } from "../ui/basics";
import { Field } from "../ui/form";
import { type Column, Table } from "../ui/table";

const ROWS_MAX = 500;
const SUBNETS_MAX = 8;

const loadRelays = () => ask<{ relays?: Relay[] }>("relay-list");

function Subnets({ service, subnets }: Relay) {
  if (subnets.length === 0) return <span class="muted">none of its clients has a subnet</span>;
  const type = service === "dhcp4" ? "V4" : "IA_NA";
  return (
    <>
      {subnets.slice(0, SUBNETS_MAX).map(({ subnet, "subnet-id": id }) => (
        <div key={id}>
          {subnet ? (
            <a class="mono" href={link("subnet", { type, id })}>
              {subnet}
            </a>
          ) : (
            <span class="muted">deleted subnet {id}</span>
          )}
        </div>
      ))}
      {subnets.length > SUBNETS_MAX && (
        <p class="remark">and {counted(subnets.length - SUBNETS_MAX, "other")}</p>
      )}
    </>
  );
}

const COLUMNS: Column<Relay>[] = [
  {
    title: "Relay",
    order: ({ relay }) => addressOrder(relay),
    cell: ({ relay }) => <Text of={relay} mono />,
  },
  { title: "Subnets", cell: (relay) => <Subnets {...relay} /> },
  {
    title: "Messages a minute",
    kind: "number",
    order: (one) => one["messages-per-minute"],
    cell: (one) => number(one["messages-per-minute"]),
  },
  {
    title: "Last message",
    order: (one) => one["last-message"],
    cell: (one) => <Time at={one["last-message"]} />,
  },
  {
    title: "Heard by",
    cell: ({ frontends }) => <Text of={frontends.map(({ name }) => name).join(", ")} />,
  },
];

function Relays({ relays = [] }: { relays?: Relay[] }) {
  const [typed, setTyped] = useState("");
  const isInMemory = useFeatures()["lease-database"].type === "memory";
  const wanted = typed.trim().toLowerCase();
  const found = relays.filter(({ relay, subnets, frontends }) =>
    [relay, ...subnets.map((one) => one.subnet ?? ""), ...frontends.map((one) => one.name)].some(
      (text) => text.toLowerCase().includes(wanted),
    ),
  );
  let empty = relays.length > 0 ? "No relay matches." : "No relay has sent a message this week.";
  if (isInMemory) empty = "This frontend keeps its leases in memory, so it records no relays.";
  return (
    <Card title="Heard in the last week">
      {relays.length > 10 && (
        <Field name="relay" label="Relay, subnet or frontend" value={typed} onValue={setTyped} />
      )}
      <Table
        columns={COLUMNS}
        rows={found.slice(0, ROWS_MAX)}
        keyOf={({ relay }) => relay}
        empty={empty}
      />
      {found.length > ROWS_MAX && (
        <Empty>
          These are the first {ROWS_MAX} of {number(found.length)}. Search to find the others.
        </Empty>
      )}
    </Card>
  );
}

export function RelaysView() {
  return (
    <>
      <Heading
        title="Relays"
        about="The routers that pass on their clients' messages. This list is up to a minute behind."
      />
      <Loaded query={useQuery("relays", 10, loadRelays)}>{(data) => <Relays {...data} />}</Loaded>
    </>
  );
}
