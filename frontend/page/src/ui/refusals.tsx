// The clients that got no lease, each with the latest reason.

import type { ComponentChildren } from "preact";
import type { LogLine } from "../api/types";
import { clientOf, deviceLink, identifierOf } from "../lib/devices";
import { sentence } from "../lib/format";
import { link } from "../lib/route";
import { Only, Text, Time } from "./basics";
import { NameLink } from "./lease_table";
import { type Column, Table } from "./table";

/** `lines` are the newest first. Omits the clients that have got a lease since. */
export function latestOfEachClient(lines: LogLine[]): LogLine[] {
  const seen = new Set<string>();
  const latest = lines.filter((line) => !seen.has(keyOf(line)) && seen.add(keyOf(line)));
  return latest.filter(
    (line) => line.severity !== "INFO" && !line["leased-since"]?.includes(familyOfLine(line)),
  );
}

const keyOf = (line: LogLine) => `${line.client} ${familyOfLine(line)}`;

/** A class or a hook has the frontends ignore this client, so that is no fault. */
export const isDeliberate = (line: LogLine) => line.id.includes("_DROP");

/** DHCPv6 has its own ids, except for the limits, whose texts name the subnet. */
export const familyOfLine = (line: LogLine) =>
  /^DHCP6|_V6_/.test(line.id) || / in subnet [\da-f]*:/.test(line.text) ? 6 : 4;

/** The reason, and a link to where it can be mended. */
export function Reason({ line }: { line: LogLine }) {
  const subnet = / in subnet ([\d.:a-f]+\/\d+)/.exec(line.text)?.[1];
  const isUnselected = line.id.endsWith("_SUBNET_SELECTION_FAILED");
  return (
    <>
      <Text of={sentence(line.text)} />{" "}
      {subnet && (
        <a href={link("subnet", { prefix: subnet })}>Show the {isUnselected ? "subnet" : "pool"}</a>
      )}
      {isUnselected && !subnet && (
        <Only for="admin">
          <a href={link("subnet/edit", { family: familyOfLine(line) })}>Add a subnet</a>
        </Only>
      )}
    </>
  );
}

const COLUMNS: Column<LogLine>[] = [
  { title: "Name", cell: (line) => <NameLink of={line.hostname} device={clientOf(line)} /> },
  {
    title: "Device",
    cell: (line) => (
      <a href={deviceLink(clientOf(line))}>
        <Text of={identifierOf(clientOf(line))?.[1]} mono />
      </a>
    ),
  },
  { title: "Reason", cell: (line) => <Reason line={line} /> },
  { title: "When", cell: (line) => <Time at={line.time} /> },
];

export function RefusalTable({ lines, empty }: { lines: LogLine[]; empty?: ComponentChildren }) {
  return <Table columns={COLUMNS} rows={latestOfEachClient(lines)} keyOf={keyOf} empty={empty} />;
}
