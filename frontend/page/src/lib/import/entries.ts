// Turns a sheet's rows into the entries of reservation-bulk-apply. An empty cell gives no key, so
// it leaves an existing reservation's value alone.

import {
  type Family,
  IDENTIFIER_TYPES,
  type Identifiers,
  type IdentifierType,
  type Reservation,
} from "../../api/types";
import { listIn, unguarded } from "../csv";
import {
  addressesIn,
  isAddress,
  isDestroyed,
  isHostname,
  octetsIn,
  plain,
  withoutLinkLength,
} from "./cells";
import {
  columnLetters,
  hasDeviceAddresses,
  hasValues,
  type Meaning,
  type Sheet,
  saysReserved,
} from "./columns";
import type { Row } from "./rows";

export interface Entry {
  row: number;
  family: Family;
  reservation: Partial<Reservation>;
}

export interface RowRemark {
  row: number;
  text: string;
}

export interface Reading {
  entries: Entry[];
  errors: RowRemark[];
  /** They tell which rows and cells were left out or moved. */
  notes: RowRemark[];
}

type Cells = Partial<Record<Meaning, string>>;

/** A row's first filled column of these identifies its device. */
const IDENTIFYING: Record<Family, (IdentifierType | "identifier")[]> = {
  4: ["hw-address", "identifier", "client-id", "duid", "circuit-id", "flex-id"],
  6: ["duid", "identifier", "hw-address", "flex-id"],
};

/** Ethernet, EUI-64 and InfiniBand. Any other length is far more likely a typing mistake. */
const HARDWARE_LENGTHS = [6, 8, 20];

/** Excel translates TRUE and FALSE when it saves a table. */
const YES = /^(1|x|y|yes|on|true|ja|wahr|oui|vrai|verdadero|disabled)$/i;
const NO = /^(0|n|no|off|false|nein|falsch|non|faux|falso|disabled)$/i;

/** In dnsmasq's lists it stands where other rows have their name. */
const LEASE_TIME = /^(infinite|\d+[smhdw]?)$/;

/** Infoblox holds an address back by giving it a hardware address of zeros. */
const isPlaceholder = (cell = "") => /^(0{12}|f{12})$/.test(octetsIn(cell)?.join("") ?? "");

function refuse(expected: string, cell: string): never {
  throw new Error(`expected ${expected}, got “${cell.trim().slice(0, 100)}”`);
}

function statedType({ "identifier-type": cell }: Cells): IdentifierType | undefined {
  if (!cell) return undefined;
  const type = IDENTIFIER_TYPES.find((each) => each === plain(cell).toLowerCase());
  return type ?? refuse(`one of ${IDENTIFIER_TYPES.join(", ")}`, cell);
}

function identifierIn(cells: Cells, family: Family): Identifiers {
  const filled = IDENTIFYING[family].filter((each) => cells[each]);
  const column = filled.find((each) => !isPlaceholder(cells[each])) ?? filled[0];
  if (!column) throw new Error(`the ${family === 6 ? "DUID or " : ""}hardware address is missing`);
  const cell = plain(cells[column] ?? "");
  const stated = column === "identifier" ? statedType(cells) : undefined;
  // The frontend writes identifiers such as circuit ids without colons, and they may be short.
  const isAsSaved = stated && stated !== "hw-address" && /^(\d\d)+$/.test(cell);
  if (isDestroyed(cell) && !isAsSaved) {
    throw new Error(
      `the spreadsheet has turned this identifier into the number ${cell}, and digits may be lost. Type it again with colons`,
    );
  }
  const octets = octetsIn(cell) ?? [];
  const isText = /^'.+'$/.test(cell);
  const other = family === 4 ? "client-id" : "duid";
  const guessed = isText || octets.length > 6 ? other : "hw-address";
  const type = stated ?? (column === "identifier" ? guessed : column);
  if (type === "hw-address") {
    const isWhole = stated ? octets.length > 0 : HARDWARE_LENGTHS.includes(octets.length);
    if (!isWhole) refuse("one hardware address, such as 02:00:5e:10:00:01", cell);
  } else if (!isText && octets.length === 0) {
    refuse(`a ${type} in hexadecimal, or a text in single quotes`, cell);
  }
  return { [type]: isText ? cell : octets.join(":") };
}

const familyOfAddress = (address: string): Family => (address.includes(":") ? 6 : 4);

function addressKeys(addresses: string[], family: Family): Partial<Reservation> {
  const own = addresses.filter((address) => familyOfAddress(address) === family);
  if (family === 4) {
    return own.length > 1 ? refuse("one IPv4 address", own.join(", ")) : { "ip-address": own[0] };
  }
  return {
    "ip-addresses": own.filter((one) => !one.includes("/")),
    prefixes: own.filter((one) => one.includes("/")),
  };
}

function subnetIn({ "subnet-id": cell }: Cells): number | undefined {
  if (!cell) return undefined;
  const [, digits] = /^(\d{1,10})([.,]00?)?$/.exec(plain(cell)) ?? [];
  return digits ? Number(digits) : refuse("a whole number as the subnet id", cell);
}

function familiesIn(cells: Cells, addresses: string[], usual: Family): Family[] {
  if (addresses.length > 0) return [...new Set(addresses.map(familyOfAddress))];
  if (!cells["subnet-id"]) throw new Error("the IP address is missing");
  if (!cells.family) return [usual];
  const [digit] = /[46]$/.exec(plain(cells.family)) ?? refuse("IPv4 or IPv6", cells.family);
  return [digit === "4" ? 4 : 6];
}

function entriesIn(row: number, cells: Cells, usual: Family, isExact: boolean): Entry[] {
  const { address = "" } = cells;
  const written = addressesIn(address) ?? refuse("an IP address", address);
  const addresses = isExact ? written : written.map(withoutLinkLength);
  return familiesIn(cells, addresses, usual).map((family) => {
    const keys = Object.entries({
      ...identifierIn(cells, family),
      ...addressKeys(addresses, family),
      "subnet-id": subnetIn(cells),
      hostname: cells.hostname,
      "client-classes": listIn(cells["client-classes"] ?? ""),
      comment: cells.comment,
    }).filter(([, value]) => (Array.isArray(value) ? value.length > 0 : value !== undefined));
    return { row, family, reservation: Object.fromEntries(keys) };
  });
}

function cellsOf({ columns }: Sheet, row: Row, isExact: boolean): Cells {
  const cells: Cells = {};
  for (const { index, meaning } of columns) {
    const cell = unguarded(row.cells[index] ?? "");
    const tidy = meaning === "comment" ? cell.replaceAll("\0", "").trim() : plain(cell);
    const isKept =
      isExact && (meaning === "comment" || meaning === "hostname" || meaning === "client-classes");
    const text = isKept && tidy ? cell : tidy.replace(/^(-+|#?n\/a|null)$/i, "");
    if (meaning && text) cells[meaning] = cells[meaning] ? `${cells[meaning]} ${text}` : text;
  }
  return cells;
}

/** Says why a row is not meant as a reservation. A doubtful row is kept, and gets an error. */
function reasonToSkip(sheet: Sheet, row: Row, cells: Cells): string | undefined {
  if (row.cells.join() === sheet.header?.cells.join()) return "the header is repeated";
  const isRemark = /^#(\s|[\da-f]+[.:-])/i.test(row.cells[0] ?? "");
  if (isRemark && !cells.comment?.startsWith("#")) return "the text begins with #";
  const device = IDENTIFYING[4].map((each) => cells[each] ?? "").join("");
  const isTitle =
    !(device && cells.address) &&
    !cells["subnet-id"] &&
    !hasValues(row) &&
    !/(\w+[.:-]){3}|[\da-f]{8}/i.test(device + (cells.address ?? ""));
  const isFree = Object.keys(cells).join() === "address" && addressesIn(cells.address ?? "");
  if (isTitle || isFree) return "no device is named";
  if (isPlaceholder(device) && !cells["identifier-type"]) {
    return "the hardware address is a placeholder";
  }
  // RouterOS prints flags after a row's number: D is dynamic, X disabled, and B blocked.
  const isNumbered = sheet.header?.cells[0] === "#";
  const flags = (isNumbered && /^\d+ ([XRDB ]+)$/.exec(row.cells[0] ?? "")?.[1]) || "";
  const isLease = flags.includes("D") || (cells.state && !saysReserved(cells.state));
  if (isLease) return "leases are not reservations";
  const isOff =
    /[XB]/.test(flags) || YES.test(cells.disabled ?? "") || NO.test(cells.enabled ?? "");
  return isOff ? "the reservation is disabled or blocked" : undefined;
}

/** Notes on cells that the user probably expects to be imported. */
function lossesIn({ header, rows, columns }: Sheet): RowRemark[] {
  const width = header?.cells.length ?? Infinity;
  const unused = columns.filter(({ meaning, isChosen }) => !meaning && !isChosen);
  const rivals = unused.filter(hasDeviceAddresses);
  const used = columns.filter(({ meaning }) => meaning === "address");
  // Windows' console does not quote commas, and the last cell that they push out may be empty.
  const isWidthKnown =
    rows.some(({ cells }) => cells.length === width) && columns.every(({ index }) => index < width);
  return rows.flatMap(({ number, cells }) => {
    const filled = unused.map(({ index }) => index).filter((index) => cells[index]?.trim());
    const texts = filled
      .filter((index) => /^(\w\w[:-]){5}\w\w$/.test(plain(cells[index] ?? "")))
      .map((index) => `the hardware address in column ${columnLetters(index)} is left out`);
    for (const { index } of rivals) {
      const cell = cells[index] ?? "";
      if (!isAddress(cell) || used.some((column) => cells[column.index] === cell)) continue;
      texts.push(`the IP address in column ${columnLetters(index)} is left out`);
    }
    if (filled.some((index) => index >= width) || (isWidthKnown && cells.length > width)) {
      texts.push("there are more cells than headings, so a text may be cut at a separator");
    }
    return texts.map((text) => ({ row: number, text }));
  });
}

export function namesDevices({ columns }: Sheet): boolean {
  return columns.some(({ meaning }) => IDENTIFYING[4].some((each) => each === meaning));
}

/** The page's own CSV is imported as it is, but somebody may have mistyped a cell in it. */
function doubtsAbout(cells: Cells): string[] {
  const { hostname, identifier = "", "identifier-type": type } = cells;
  const doubts = [];
  if (hostname && !isHostname(hostname)) doubts.push("the name is not a valid host name");
  const octets = type === "hw-address" && octetsIn(identifier);
  if (octets && !HARDWARE_LENGTHS.includes(octets.length)) {
    doubts.push("the hardware address has an unusual length");
  }
  return doubts.map((doubt) => `${doubt}, but is imported as it is`);
}

/** A row that shows its family neither by an address nor in a column belongs to `usual`. */
export function readSheet(sheet: Sheet, usual: Family, served: Family[]): Reading {
  const reading: Reading = { entries: [], errors: [], notes: lossesIn(sheet) };
  // The page's own CSV has the stored texts, which must come back exactly as they are.
  const isExact = sheet.columns.some(({ meaning }) => meaning === "identifier-type");
  const hasEnabled = sheet.columns.some(({ meaning }) => meaning === "enabled");
  for (const row of sheet.rows) {
    const note = (text: string) => reading.notes.push({ row: row.number, text });
    const cells = cellsOf(sheet, row, isExact);
    const reason = reasonToSkip(sheet, row, cells);
    if (reason) {
      note(`left out, because ${reason}`);
      continue;
    }
    if (!sheet.header && LEASE_TIME.test(cells.hostname ?? "")) {
      note("the name is left out, because it looks like a lease time");
      cells.hostname = undefined;
    }
    if (hasEnabled && !cells.enabled) note("the cell for “Enabled” is empty, which counts as yes");
    if (isExact) doubtsAbout(cells).forEach(note);
    if (!isExact && cells.hostname && !isHostname(cells.hostname)) {
      note("the name is not a valid host name, so it goes into the comment");
      cells.comment = [cells.hostname, cells.comment].filter(Boolean).join(": ");
      cells.hostname = undefined;
    }
    try {
      for (const entry of entriesIn(row.number, cells, usual, isExact)) {
        if (served.includes(entry.family)) reading.entries.push(entry);
        else note(`IPv${entry.family} is left out, because this frontend does not serve it`);
      }
    } catch (error) {
      reading.errors.push({ row: row.number, text: (error as Error).message });
    }
  }
  return reading;
}
