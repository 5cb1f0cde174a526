// pfSense exports its reservations only in its XML backup. The page's Trusted Types policy rules
// out DOMParser, but the elements are flat:
//
//   <staticmap><mac>…</mac><ipaddr>…</ipaddr><descr><![CDATA[…]]></descr></staticmap>

import type { Row } from "./rows";

const ELEMENTS = ["mac", "cid", "duid", "ipaddr", "ipaddrv6", "hostname", "descr"];
const ENTITIES = new Map(
  Object.entries({ amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", szlig: "ß" }),
);
const ACCENTS: Record<string, string> = {
  grave: "\u0300",
  acute: "\u0301",
  circ: "\u0302",
  tilde: "\u0303",
  uml: "\u0308",
  ring: "\u030a",
  cedil: "\u0327",
};
const ACCENTED = new RegExp(`&([A-Za-z])(${Object.keys(ACCENTS).join("|")});`, "g");

/** pfSense writes entities even inside CDATA. */
function textOf(mapping: string, element: string): string {
  const [, content = ""] = new RegExp(`<${element}>(.*?)</${element}>`, "s").exec(mapping) ?? [];
  return content
    .replace(/^<!\[CDATA\[(.*)\]\]>$/s, "$1")
    .replace(ACCENTED, (_, letter, accent) => `${letter}${ACCENTS[accent]}`.normalize())
    .replace(/&(?:#(\d{1,6}|x[\da-f]{1,5})|(\w+));/gi, (entity, code, name) =>
      code ? String.fromCodePoint(Number(`0${code}`)) : (ENTITIES.get(name) ?? entity),
    );
}

/** A header, and a row for each mapping, numbered by the line on which it begins. */
export function staticMappingsIn(xml: string): Row[] {
  const rows = [{ number: 0, cells: ELEMENTS }];
  let number = 1;
  for (const part of xml.split(/(?=<\/?staticmap[\s>])/)) {
    if (part.startsWith("<staticmap")) {
      rows.push({ number, cells: ELEMENTS.map((element) => textOf(part, element)) });
    }
    number += part.split("\n").length - 1;
  }
  if (rows.length > 1) return rows;
  throw new Error("This XML has no static mappings of pfSense or OPNsense. Export a CSV instead");
}
