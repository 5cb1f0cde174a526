// MikroTik's RouterOS exports its reservations as a script. A backslash continues a line.
//
//   /ip dhcp-server lease
//   add address=192.0.2.20 comment="B\C3\BCro" mac-address=02:00:5E:10:00:0A

import type { Row } from "./rows";

const KEYS = ["mac-address", "client-id", "address", "comment", "disabled"];

/** The router keeps a text's octets as they came, in UTF-8 or in the code page of a PC. */
function escapedText(escapes: string): string {
  try {
    return decodeURIComponent(escapes.replaceAll("\\", "%"));
  } catch {
    return escapes;
  }
}

function cellsIn(command: string): string[] {
  const values = new Map<string, string>();
  for (const [, key = "", quoted, bare] of command.matchAll(
    / ([\w-]+)=(?:"((?:\\.|[^"\\])*)"|(\S*))/g,
  )) {
    const text = quoted?.replace(/(?:\\[\dA-F]{2})+|\\(.)/g, (escapes, letter) =>
      letter ? letter.replace(/[_nrt]/, " ") : escapedText(escapes),
    );
    values.set(key, text ?? bare ?? "");
  }
  if (values.get("block-access") === "yes") values.set("disabled", "yes");
  return KEYS.map((key) => values.get(key) ?? "");
}

/** RouterOS 6 prints a lease's number and flags before its comment. This moves them to its line. */
export function withFlagsBesideLeases(printed: string): string {
  return printed.replace(
    /^( *\d+ [XRDB ]*)(;;;.*\r?\n(?: *;;;.*\r?\n)*)( *)/gm,
    (_, flags, comment, indent) => comment + flags + indent.slice(flags.length),
  );
}

/** A header, and a row for each static lease, numbered by the line on which it begins. */
export function routerOsLeasesIn(script: string): Row[] {
  const rows = [{ number: 0, cells: KEYS }];
  let number = 1;
  let isInLeases = false;
  for (const lines of script.replaceAll("\r", "").split(/(?<!\\)\n/)) {
    const line = lines.replace(/\\\n */g, "").trim();
    const command = line.replace(/^\/ip[ /]dhcp-server[ /]lease */, "");
    if (line.startsWith("/")) isInLeases = command !== line;
    if (isInLeases && command.startsWith("add ")) rows.push({ number, cells: cellsIn(command) });
    number += lines.split("\n").length;
  }
  return rows;
}
