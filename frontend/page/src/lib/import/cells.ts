// Reads addresses and identifiers as people write them in a spreadsheet's cells.

import { addressIn, addressText, prefixIn } from "../address_range";

/** Removes padding, invisible characters, Markdown, and the two ways to mark a number as text. */
export function plain(cell: string): string {
  return cell
    .normalize("NFKC")
    .replace(/[\p{Cf}\0]/gu, "")
    .replace(/[\p{Pd}\u2212]/gu, "-")
    .trim()
    .replace(/^(\*\*|)(`?)([^`*]+)\2\1$/, "$3")
    .replace(/^="(.*)"$|^'([^']*)$/, "$1$2");
}

function addressOrPrefixIn(word: string): string | undefined {
  const v4 = addressIn(word.replace(/\/\d\d?$/, ""), 4);
  if (v4 !== undefined) return addressText(v4, 4);
  const v6 = word.replace(/^\[(.*)\]$/, "$1").toLowerCase();
  // Eight pairs of digits are a hardware address.
  if (!/::|:\w{3}|\w{3}:/.test(v6)) return undefined;
  return (prefixIn(v6, 6) ?? addressIn(v6, 6)) === undefined ? undefined : v6;
}

/** Inventories write an interface's address as 2001:db8::5/64, which is no prefix to delegate. */
export function withoutLinkLength(text: string): string {
  const [address = "", length] = text.split("/");
  const isHost = Number(length) >= 64 && prefixIn(text, 6)?.first !== addressIn(address, 6);
  return isHost || length === "128" ? address : text;
}

/** The addresses and prefixes in a cell, or undefined if it has anything else. */
export function addressesIn(cell: string): string[] | undefined {
  const addresses = (plain(cell).match(/[^\s,;]+/g) ?? []).map(addressOrPrefixIn);
  return addresses.every((one) => one !== undefined) ? addresses : undefined;
}

/** Reads 02:00:5e…, 2:0:5e…, 02-00-5E…, 02 00 5e…, 0200.5e10…, 02005e-10…, and 0x02005e…. */
export function octetsIn(cell: string): string[] | undefined {
  const groups = plain(cell)
    .toLowerCase()
    .replace(/^0x/, "")
    .split(/ ?[:.-] ?| /);
  if (!groups.every((group) => /^[\da-f]+$/.test(group))) return undefined;
  if (groups.every(({ length }) => length <= 2)) return groups.map((one) => one.padStart(2, "0"));
  const isRegular = groups.every(
    ({ length }, at) =>
      length % 2 === 0 && (length === groups[0]?.length || at === groups.length - 1),
  );
  return (isRegular && groups.join("").match(/../g)) || undefined;
}

/**
 * A spreadsheet takes 001122334455 or 0011223344E5 for a number. It drops leading zeros, and saves
 * long numbers with six digits: 1.12233E+11, which becomes 112233000000 in another format.
 */
export function isDestroyed(cell: string): boolean {
  return /^(\d([.,]\d+)?E\+\d+|\d[.,]\d+E\d+|\d{1,11}|[1-9]\d{5,}0{6}|\d+[.,]0+)$/i.test(
    plain(cell),
  );
}

export const isAddress = (cell: string) => Boolean(addressesIn(cell)?.length);

export function isIdentifier(cell: string): boolean {
  if (isDestroyed(cell)) return /E|\d{8}/i.test(cell);
  const isTime = /\d \d\d?:\d\d:\d\d$/.test(cell);
  return (octetsIn(cell)?.length ?? 0) >= 6 && !isAddress(cell) && !isTime;
}

export const isValue = (cell: string) => isAddress(cell) || isIdentifier(cell);

/** Consoles end a name with dots when they have cut it short. */
export const isHostname = (text: string) => /^[\w.-]{1,253}$/.test(text) && !text.includes("..");
