// Finds a table's header, and guesses what each column means from its heading and its cells.

import {
  isAddress,
  isDestroyed,
  isHostname,
  isIdentifier,
  isValue,
  octetsIn,
  plain,
} from "./cells";
import type { Row } from "./rows";

export const MEANINGS = {
  "": "Not imported",
  "hw-address": "Hardware address (MAC)",
  address: "IP address or prefix",
  hostname: "Host name",
  comment: "Comment",
  "client-classes": "Classes",
  "subnet-id": "Subnet id",
  duid: "DUID",
  "client-id": "Client id",
  "circuit-id": "Circuit id",
  "flex-id": "Flex id",
  identifier: "MAC or other identifier",
  "identifier-type": "Type of the identifier",
  family: "Family (IPv4 or IPv6)",
  state: "Lease or reservation",
  enabled: "Enabled (yes or no)",
  disabled: "Disabled (yes or no)",
};
export type Meaning = keyof typeof MEANINGS;

/** Several columns may have these meanings. */
export const REPEATABLE: Meaning[] = ["", "address", "comment"];

export interface Column {
  index: number;
  heading: string;
  /** Its first cells that are not empty. */
  samples: string[];
  meaning: Meaning;
  /** The user has chosen the meaning. */
  isChosen?: boolean;
}

export interface Sheet {
  header?: Row;
  /** The rows below the header. */
  rows: Row[];
  /** Empty columns are left out. */
  columns: Column[];
}

const KEY_MEANINGS: Meaning[] = ["address", "hw-address", "identifier", "duid"];
const COLUMNS_MAX = 100;
const SAMPLES_MAX = 50;
const INTERFACE = /^(eth|en[ops]|wlan|bond|\w*ethernet)\d/i;

/** Patterns for headings in lower case, without accents and punctuation. The first match wins. */
const HEADINGS: [Meaning, RegExp][] = [
  ["", /^ps[cs]|scope|gateway|router|mask|server|vendor|^(subnet|network)(address)?$/],
  ["identifier-type", /^identifiertype$/],
  ["family", /^family$/],
  ["state", /^(addressstate|leaseexpiration|leaseablauf.*)$/],
  ["enabled", /^(enabled?|active|usefixedip|configurefordhcp)$/],
  ["disabled", /^(disabled?|ignore)$/],
  ["subnet-id", /^(dhcp[46])?subnetid$/],
  ["client-classes", /^(client|dhcp)class(es)?$|^classes$/],
  ["comment", /descr|comment|^notes?$|remark|beschreibung|kommentar|bemerkung/],
  ["hw-address", /^mac(?!hine)|mac$|macad|^hw|^(hardware|ethernet|physical)(ad|$)/],
  ["duid", /^(client)?duid$/],
  ["identifier", /^(client|unique|eindeutige)id|^(identifier|cid)$/],
  ["client-id", /^dhcpclientidentifier$/],
  ["circuit-id", /^circuitid$/],
  ["flex-id", /^flexid$/],
  ["address", /^ip(v?[46])?$|ip(v?[46])?ad|^(fixed|reserved|static)?(ip|add?ress(es?)?)$/],
  ["address", /(adresse|direccion|client)ip|^(delegated)?prefix(es)?$/],
  ["hostname", /hostname|^(host|fqdn|dnsname)$/],
  ["hostname", /^(device|computer|client|machine|reservation|gerate|rechner)?name$/],
  ["hostname", /^(device|computer|machine|gerat|nom|nome|nombre|nomdhote|naam|parent)$/],
];

const keyOf = (heading: string) =>
  heading
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\(.*\)|[^a-z\d]/g, "");
const meaningOf = (cell: string) => HEADINGS.find(([, pattern]) => pattern.test(keyOf(cell)))?.[0];
const isHeading = (cell: string) => meaningOf(cell) !== undefined;
const isOwn = ({ heading }: Column) => !/scope|gateway|mask|^subnet/.test(keyOf(heading));
const filled = ({ cells }: Row) => cells.filter((cell) => cell.trim());

export const hasValues = ({ cells }: Row) => cells.some(isValue);

/** A title may have words such as "Name" and "Notes", but seldom those for addresses. */
function headerScore({ cells }: Row): number {
  const meanings = cells.map(meaningOf).filter((meaning) => meaning !== undefined);
  if (meanings.length < 2 || !meanings.some(Boolean)) return 0;
  const keys = new Set(meanings.filter((meaning) => KEY_MEANINGS.includes(meaning)));
  return keys.size * COLUMNS_MAX + meanings.length;
}

/** Looks for known headings above the first row that passes the test. */
function headerAbove(rows: Row[], isData: (row: Row) => boolean): Row | undefined {
  const first = rows.findIndex(isData);
  const above = rows.slice(0, first < 0 ? SAMPLES_MAX : first).filter((row) => !hasValues(row));
  const scores = above.map(headerScore);
  const best = scores.reduce((a, b) => Math.max(a, b), 0);
  return best > 0 ? above[scores.indexOf(best)] : undefined;
}

function headerOf(rows: Row[]): Row | undefined {
  const hasDevice = ({ cells }: Row) =>
    cells.some((cell) => isIdentifier(cell) && !isDestroyed(cell));
  // A title may have a router's hardware address, or a time that looks like one.
  const known =
    headerAbove(rows, hasDevice) ??
    headerAbove(rows, (row) => hasDevice(row) && row.cells.some(isAddress));
  if (known) return known;
  // The headings are in another language. A row with digits may be a mistyped reservation.
  return rows
    .slice(0, Math.max(rows.findIndex(hasValues), 0))
    .findLast((row) => filled(row).length > 1 && !/\d.*\d.*\d/s.test(row.cells.join()));
}

/** Windows' column "Prefix" has the scope, and a column "Address" may have streets. */
function fits({ heading, samples }: Column, meaning: Meaning): boolean {
  if (meaning === "subnet-id") return !samples.some(isAddress);
  if (meaning === "hw-address") return !samples.every(isAddress);
  // NetBox's list of interfaces has the host's name under "Device".
  if (meaning === "hostname" && keyOf(heading) === "name") {
    return 2 * samples.filter((cell) => INTERFACE.test(cell)).length <= samples.length;
  }
  if (meaning !== "address") return true;
  if (keyOf(heading).includes("prefix")) return samples.some((cell) => /:.*\//.test(cell));
  return samples.some(isAddress) || (/ip/i.test(heading) && !samples.every(isIdentifier));
}

function matchHeadings(columns: Column[]): void {
  const open = new Set(columns);
  for (const [meaning, pattern] of HEADINGS) {
    for (const column of open) {
      if (!pattern.test(keyOf(column.heading))) continue;
      open.delete(column);
      const isFree =
        REPEATABLE.includes(meaning) || !columns.some((one) => one.meaning === meaning);
      if (isFree && fits(column, meaning)) column.meaning = meaning;
      // Windows' "ClientId" is usually a hardware address, but our keyword never is.
      if (column.heading === "client-id") column.meaning = "client-id";
    }
  }
}

/** Returns the interface that a heading names: "bmc" for "BMC IP", and nothing for "Host IP". */
const qualifierOf = ({ heading }: Column) =>
  heading
    .toLowerCase()
    .replace(/ip[46]?|v[46]|mac|hw|hardware|ethernet|physical|add?r(ess)?(es?)?/g, "")
    .replace(/host|client|device|reserv(ed|ation)|fixed|static|new|[^\p{L}\d]/gu, "");

/** If a row has several interfaces, prefers the plain hardware address and its IP address. */
function matchInterface(columns: Column[]): void {
  const hardware = columns.filter(
    (column) => meaningOf(column.heading) === "hw-address" && fits(column, "hw-address"),
  );
  const chosen = hardware.find((column) => !qualifierOf(column)) ?? hardware[0];
  for (const column of hardware) column.meaning = column === chosen ? "hw-address" : "";
  const addresses = columns.filter(({ heading, meaning, samples }) =>
    meaning === "address"
      ? !/prefix/i.test(heading)
      : !isHeading(heading) && /ip/i.test(heading) && samples.some(isAddress),
  );
  const matching = [chosen ? qualifierOf(chosen) : "", ""]
    .map((wanted) => addresses.filter((column) => qualifierOf(column) === wanted))
    .find(({ length }) => length > 0);
  if (!matching) return;
  const known = matching.filter(({ meaning }) => meaning);
  const taken = known.length > 0 ? known : matching.slice(0, 1);
  for (const column of addresses) column.meaning = taken.includes(column) ? "address" : "";
}

/** The address of a gateway or a scope repeats from row to row, but that of a device does not. */
export function hasDeviceAddresses(column: Column): boolean {
  const addresses = column.samples.filter(isAddress);
  return isOwn(column) && 2 * new Set(addresses).size > addresses.length;
}

function matchCells(columns: Column[]): void {
  const lacks = (...meanings: Meaning[]) => !columns.some((one) => meanings.includes(one.meaning));
  const mostly = (test: (cell: string) => boolean) =>
    columns.filter(
      ({ meaning, samples }) => !meaning && 2 * samples.filter(test).length >= samples.length,
    );
  // The column with the most distinct values is the likeliest to belong to the devices.
  const assign = (meaning: Meaning, candidates: Column[]) => {
    const [best] = candidates.sort((a, b) => new Set(b.samples).size - new Set(a.samples).size);
    if (best) best.meaning = meaning;
  };
  if (lacks("hw-address", "identifier", "duid")) {
    const hardware = mostly((cell) => isIdentifier(cell) && octetsIn(cell)?.length === 6);
    assign("identifier", hardware.length > 0 ? hardware : mostly(isIdentifier));
  }
  if (lacks("address")) assign("address", mostly(isAddress).filter(isOwn));
  if (columns.some(({ heading }) => heading)) return;
  const isText = (cell: string) => /\p{L}/u.test(cell) && !isAddress(cell) && !isIdentifier(cell);
  const isName = (cell: string) => isText(cell) && isHostname(plain(cell));
  // Names differ from row to row, unlike the words for a type or a room.
  const names = mostly(isName).find(
    ({ samples }) => 2 * new Set(samples.filter(isName)).size > samples.length,
  );
  if (names) names.meaning = "hostname";
  for (const column of mostly(isText)) column.meaning = "comment";
}

/** Windows writes "Reservation (active)" in the column of expiry times, in the user's language. */
const isWindowsMark = (cell: string) => /^(?!dynami|lease)[^\d()]+\([^\d()]+\)$/i.test(plain(cell));
const isDate = (cell: string) => /^\d+([./-] ?\d+){2}\.?( |$)/.test(cell);
const namesReservation = (cell: string) => /r[eé]serv|static|fixed|manual/i.test(cell);

export const saysReserved = (cell: string) => namesReservation(cell) || isWindowsMark(cell);

/** Finds the column that tells leases from reservations. Either kind may begin far down. */
function matchState(columns: Column[], rows: Row[]): void {
  const named = columns.find(({ meaning }) => meaning === "state");
  const state = columns.find(({ index, meaning }) => {
    if (meaning) return false;
    const has = (test: (cell: string) => boolean) =>
      rows.some(({ cells }) => test(cells[index]?.trim() ?? ""));
    // Cisco's expiry is "Infinite" for either kind, so its column "Type" takes over.
    if (named) return !named.samples.some(saysReserved) && has((cell) => cell === "Manual");
    const hasMark = has((cell) => /^(dynamic|dhcp)$|^r\S+ \((in)?a[ck]tiv.?\)$/i.test(cell));
    return (hasMark && has(namesReservation)) || (has(isDate) && has(isWindowsMark));
  });
  if (!state) return;
  if (named) named.meaning = "";
  state.meaning = "state";
}

/** Throws for Infoblox's export of several kinds of object, which each have their own columns. */
export function sheetOf(all: Row[]): Sheet {
  const [, second] = all.filter(({ cells }) => /^header-[a-z\d]+$/i.test(cells[0] ?? ""));
  if (second && !hasValues(second)) {
    throw new Error(`Row ${second.number} is a second header. Export one kind of object at a time`);
  }
  const header = headerOf(all);
  const rows = all.filter(({ number }) => !header || number > header.number);
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), 0);
  const telling = header ? rows : rows.filter(hasValues);
  const columns = Array.from({ length: Math.min(width, COLUMNS_MAX) }, (_, index): Column => {
    const samples = telling.map(({ cells }) => cells[index]?.trim() ?? "").filter(Boolean);
    const heading = header?.cells[index]?.trim() ?? "";
    return { index, heading, samples: samples.slice(0, SAMPLES_MAX), meaning: "" };
  }).filter(({ samples }) => samples.length > 0);
  matchHeadings(columns);
  matchInterface(columns);
  matchState(columns, rows);
  matchCells(columns);
  return { header, rows, columns };
}

/** Gives a column a meaning, and takes that from any other column unless both can have it. */
export function withMeaning(sheet: Sheet, index: number, meaning: Meaning): Sheet {
  const columns = sheet.columns.map((column): Column => {
    if (column.index === index) return { ...column, meaning, isChosen: true };
    const loses = column.meaning === meaning && !REPEATABLE.includes(meaning);
    return loses ? { ...column, meaning: "" } : column;
  });
  return { ...sheet, columns };
}

/** Keeps the user's choices when a corrected table with the same columns replaces `earlier`. */
export function withChoicesOf(earlier: Sheet, sheet: Sheet): Sheet {
  const layout = ({ columns }: Sheet) =>
    columns.map(({ index, heading }) => [index, heading]).join();
  if (layout(earlier) !== layout(sheet)) return sheet;
  return earlier.columns
    .filter(({ isChosen }) => isChosen)
    .reduce((result, { index, meaning }) => withMeaning(result, index, meaning), sheet);
}

/** A, B, … Z, AA, AB, … */
export function columnLetters(index: number): string {
  const last = String.fromCharCode(65 + (index % 26));
  return index < 26 ? last : columnLetters(Math.floor(index / 26) - 1) + last;
}
