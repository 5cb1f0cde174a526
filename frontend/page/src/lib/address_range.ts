// Addresses of both families as numbers, and ranges of them.
//
// range = address | address "-" address | address "/" length

import type { Family } from "../api/types";

/** Both ends belong to it. */
export interface AddressRange {
  first: bigint;
  last: bigint;
}

/** URLs write an IPv6 address as RFC 5952 §4 does, so the browser can check and shorten one. */
function canonical6(text: string): string | undefined {
  try {
    return /^[\da-f:.]+$/i.test(text) ? new URL(`ws://[${text}]`).host.slice(1, -1) : undefined;
  } catch {
    return undefined;
  }
}

/** People add leading zeros so that a column sorts well. They never mean octal. */
export function addressIn(text: string, family: Family): bigint | undefined {
  if (family === 4) {
    const octets = text.split(".").map(Number);
    if (!/^\d+(\.\d+){3}$/.test(text) || octets.some((octet) => octet > 255)) return undefined;
    return octets.reduce((sum, octet) => (sum << 8n) + BigInt(octet), 0n);
  }
  const halves = canonical6(text)?.split("::");
  if (!halves) return undefined;
  const [head = [], tail = []] = halves.map((half) => half.split(":"));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill(""), ...tail];
  return groups.reduce((sum, group) => (sum << 16n) + BigInt(`0x0${group}`), 0n);
}

export function addressText(address: bigint, family: Family): string {
  if (family === 4) return [24n, 16n, 8n, 0n].map((shift) => (address >> shift) & 255n).join(".");
  const digits = address.toString(16).padStart(32, "0");
  return canonical6(digits.replace(/.{4}\B/g, "$&:")) ?? "";
}

/** A prefix may have host bits, as an interface's address has. */
export function prefixIn(text: string, family: Family): AddressRange | undefined {
  const [, start = "", length] = /^\s*(\S+)\s*\/\s*(\d+)\s*$/.exec(text) ?? [];
  const address = addressIn(start, family);
  const hostBits = (family === 4 ? 32 : 128) - Number(length);
  if (address === undefined || hostBits < 0) return undefined;
  const mask = (1n << BigInt(hostBits)) - 1n;
  return { first: address & ~mask, last: address | mask };
}

export function rangeIn(text: string, family: Family): AddressRange | undefined {
  if (text.includes("/")) return prefixIn(text, family);
  const ends = text.split(/[-–]/).map((end) => addressIn(end.trim(), family));
  const [first, last] = [ends[0], ends.at(-1)];
  if (ends.length > 2 || first === undefined || last === undefined) return undefined;
  return first <= last ? { first, last } : undefined;
}

export function rangeText({ first, last }: AddressRange, family: Family): string {
  return `${addressText(first, family)} - ${addressText(last, family)}`;
}

/** A range that could not be read overlaps nothing. */
export function overlap(a: AddressRange | undefined, b: AddressRange | undefined): boolean {
  return !!a && !!b && a.first <= b.last && b.first <= a.last;
}

/** The parts of `range` that are in none of the gaps, in ascending order. */
export function without(range: AddressRange, gaps: AddressRange[]): AddressRange[] {
  const gap = gaps.find((one) => overlap(range, one));
  if (!gap) return [range];
  return [
    { first: range.first, last: gap.first - 1n },
    { first: gap.last + 1n, last: range.last },
  ].flatMap((part) => (part.first <= part.last ? without(part, gaps) : []));
}
