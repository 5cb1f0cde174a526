// Typed values and sub-options as octets in hexadecimal, and back.
//
//   sub-options = *(code length value)      RFC 2132 §8.4; code and length have one octet each

import { addressIn } from "./address_range";
import { FieldError } from "./field_errors";

export const OCTET_TYPES = {
  hex: "Hexadecimal",
  text: "Text",
  addresses: "IPv4 addresses",
  uint8: "Number, 8 bits",
  uint16: "Number, 16 bits",
  uint32: "Number, 32 bits",
};
export type OctetType = keyof typeof OCTET_TYPES;

export interface SubOption {
  code: string;
  type: OctetType;
  data: string;
}

const hexOf = (octets: Iterable<number>) =>
  [...octets].map((octet) => octet.toString(16).padStart(2, "0")).join("");

/** Cisco writes f104.c000.020b. Shorter groups would let 10.20.30.40 pass for hexadecimal. */
export const withoutDots = (hex: string) =>
  hex.replace(/^(\w{4}\.)+(\w\w){1,2}$/, (dotted) => dotted.replaceAll(".", ""));

/** Returns undefined unless the text consists of pairs of digits. */
function octetsIn(hex: string): number[] | undefined {
  const digits = withoutDots(hex.trim().replace(/^0x/i, ""));
  if (!/^([\da-f]{2}[ :]?)*$/i.test(digits)) return undefined;
  return (digits.match(/\w\w/g) ?? []).map((pair) => parseInt(pair, 16));
}

/** Returns undefined unless the octets are one or more IPv4 addresses. */
export function addressesIn(hex: string): string | undefined {
  const octets = octetsIn(hex);
  if (!octets?.length || octets.length % 4 !== 0) return undefined;
  return octets.join(".").replace(/((?:\d+\.){3}\d+)\./g, "$1, ");
}

function numberAsHex(text: string, bits: number): string | undefined {
  if (!/^\d+$/.test(text) || Number(text) >= 2 ** bits) return undefined;
  return Number(text)
    .toString(16)
    .padStart(bits / 4, "0");
}

export const isAddress = (text: string) => addressIn(text, 4) !== undefined;

/** A wrong value is reported at `field`. */
export function valueAsHex(type: OctetType, text: string, field: string): string {
  if (type === "text") return hexOf(new TextEncoder().encode(text));
  if (type === "hex") {
    const octets = octetsIn(text);
    if (octets) return hexOf(octets);
    throw new FieldError(field, "expected pairs of hexadecimal digits, such as 0a ff");
  }
  if (type === "addresses") {
    const addresses = text.trim().split(/[\s,;]+/);
    if (addresses.every(isAddress)) return hexOf(addresses.join(".").split(".").map(Number));
    throw new FieldError(field, "expected IPv4 addresses, such as 192.0.2.5, 192.0.2.6");
  }
  const bits = { uint8: 8, uint16: 16, uint32: 32 }[type];
  const hex = numberAsHex(text.trim(), bits);
  if (!hex) throw new FieldError(field, `expected a whole number from 0 to ${2 ** bits - 1}`);
  return hex;
}

/** 0 and 255 are pad and end, which have no length. */
const isCode = (code: number) => Number.isInteger(code) && code > 0 && code < 255;

/** A wrong value is reported at `field`, and a wrong code at `field`/code. */
export function subOptionAsHex({ code, type, data }: SubOption, field: string): string {
  if (!isCode(Number(code))) throw new FieldError(`${field}/code`, "expected a code from 1 to 254");
  const value = valueAsHex(type, data, field);
  if (value.length / 2 > 255) throw new FieldError(field, "a sub-option holds at most 255 octets");
  return hexOf([Number(code), value.length / 2]) + value;
}

/** The octets do not tell their type, but each guess encodes to the same octets again. */
function guessedValue(octets: number[]): Omit<SubOption, "code"> {
  const [text, hex] = [String.fromCharCode(...octets), hexOf(octets)];
  if (octets.length === 1) return { type: "uint8", data: `${octets[0]}` };
  if (/^[ -~]+$/.test(text)) return { type: "text", data: text };
  const addresses = addressesIn(hex);
  return addresses ? { type: "addresses", data: addresses } : { type: "hex", data: hex };
}

/** Returns undefined unless all the octets belong to sub-options. */
export function subOptionsIn(hex: string): SubOption[] | undefined {
  const rest = octetsIn(hex);
  const found: SubOption[] = [];
  while (rest?.length) {
    const [code = 0, length = Infinity] = rest.splice(0, 2);
    if (!isCode(code) || length > rest.length) return undefined;
    found.push({ code: `${code}`, ...guessedValue(rest.splice(0, length)) });
  }
  return rest && found;
}
