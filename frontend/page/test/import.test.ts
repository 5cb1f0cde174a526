// Spreadsheets as people save them give the same reservations as a clean one.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Reservation } from "../src/api/types";
import { toCsv } from "../src/lib/csv";
import { sheetOf, withMeaning } from "../src/lib/import/columns";
import { readSheet } from "../src/lib/import/entries";
import { decode, LEGACY_ENCODINGS, rowsIn } from "../src/lib/import/rows";
import { RESERVATION_CSV } from "../src/ui/reservation_table";

const [A, B] = ["02:00:5e:10:00:0a", "02:00:5e:10:00:0b"];
const DUID = `00:03:00:01:${A}`;
const HEADER = "MAC,IP address,Name,Comment\n";
const BODY = `${A},192.0.2.20,printer,Büro – 2€\n${B},192.0.2.21,,hall\n`;
const CLEAN = HEADER + BODY;
const EXPECTED = [
  { "hw-address": A, "ip-address": "192.0.2.20", hostname: "printer", comment: "Büro – 2€" },
  { "hw-address": B, "ip-address": "192.0.2.21", comment: "hall" },
];

const read = (file: string | Buffer) =>
  readSheet(sheetOf(rowsIn(decode(new Uint8Array(Buffer.from(file))).text)), 4, [4, 6]);

function reservationsIn(file: string | Buffer) {
  const { entries, errors } = read(file);
  assert.deepEqual(errors, []);
  return entries.map(({ reservation }) => reservation);
}

const FORMS = {
  "a clean table": CLEAN,
  semicolons: CLEAN.replaceAll(",", ";"),
  tabs: CLEAN.replaceAll(",", "\t"),
  "bars and padding": CLEAN.replaceAll(",", " | "),
  "a named separator": `sep=~\r\n${CLEAN.replaceAll(",", "~")}`,
  "spaces before quotes": CLEAN.replace(/[^,\n]+/g, ' "$&"'),
  "aligned text": CLEAN.replace(/([^,\n]*),/g, (_, cell) => cell.padEnd(20)),
  "mixed line ends": CLEAN.replace("\n", "\r").replace("\n", "\r\n"),
  "UTF-8 with a byte order mark": `\ufeff${CLEAN}`,
  "UTF-16": Buffer.from(`\ufeff${CLEAN}`, "utf16le"),
  "big-endian UTF-16 without a mark": Buffer.from(CLEAN, "utf16le").swap16(),
  "Windows-1252": Buffer.from(CLEAN.replace("–", "\x96").replace("€", "\x80"), "latin1"),
  "a title and a total": `Printers; a; b; c; d\nNetwork,192.0.2.0/24\n\n${CLEAN}Total: 2\n`,
  "a title with words of headings": `Server, router, gateway, mask, scope\n${CLEAN}`,
  "a row that groups the columns": `Device,Network,Name,Notes,Remarks\n${CLEAN}`,
  "a title with a hardware address": `Router MAC,02:00:5e:10:00:0c\n${CLEAN}`,
  "a title with a time": `Exported,20240501123000\n${CLEAN}`,
  "no header": BODY,
  "a title without a header": `Our printers\n${BODY}`,
  "empty rows and columns": CLEAN.replace(/^.+$/gm, ",$&,\n,,,,,\n"),
  "a repeated header": CLEAN.replace(B, HEADER + B),
  "padded addresses": CLEAN.replaceAll(".0.2.", ".000.002.0"),
  "German headings": `MAC-Adresse,IP-Adresse,Gerätename,Bemerkung\n${BODY}`,
  "Windows' Export-Csv": `#TYPE Microsoft.Management.Infrastructure.CimInstance#root/Microsoft/Windows/DHCP/DhcpServerv4Reservation
"IPAddress","ScopeId","AddressState","ClientId","Description","Name","Type","PSComputerName"
"192.0.2.20","192.0.2.0","ActiveReservation","02-00-5e-10-00-0a","Büro – 2€","printer","Both","dc"
"192.0.2.21","192.0.2.0","InactiveReservation","02-00-5e-10-00-0b","hall",,"Dhcp","dc"
"192.0.2.22","192.0.2.0","Active","02-00-5e-10-00-0c",,"lease","Dhcp","dc"`,
  "OPNsense's export from Kea": `ip_address,hw_address,hostname,description,option_data
192.0.2.20,${A},printer,Büro – 2€,\n192.0.2.21,${B},,hall,`,
  "OPNsense's export from dnsmasq": `host,domain,local,ip,client_id,hwaddr,lease_time,ignore,descr
printer,lan,0,192.0.2.20,,${A},,0,Büro – 2€\n,lan,0,192.0.2.21,,${B},,0,hall`,
  "a table copied from pfSense": `Static ARP,${HEADER}${BODY.replace(/^./gm, ",$&")}`.replaceAll(
    ",",
    "\t",
  ),
  Markdown: CLEAN.replaceAll(",", " | ").replace(A, "`$&`").replace(B, "**`$&`**"),
  "cells padded with NUL": CLEAN.replace(/printer|hall/g, "$&\0"),
  "PowerShell's table with full cells": `IPAddress  ClientId          Name    Type Description
---------  --------          ----    ---- -----------
192.0.2.20 ${A} printer Both Büro – 2€
192.0.2.21 ${B}         Both hall`,
  "NetBox's interfaces": `Name,MAC Address,IP Addresses,Device,Description
${BODY.replace(/^./gm, "eth0,$&")}`,
  "Infoblox's host addresses": `header-hostaddress,mac_address,address*,parent*,comment
${BODY.replace(/^./gm, "hostaddress,$&")}`,
  "a pfSense backup": `<?xml version="1.0"?><pfsense><dhcpd><lan>
<staticmap><mac>${A}</mac><cid></cid><ipaddr>192.0.2.20</ipaddr><hostname>printer</hostname>
<descr><![CDATA[B&#xFC;ro – 2€]]></descr></staticmap>
<staticmap><mac>${B}</mac><ipaddr>192.0.2.21</ipaddr><hostname/><descr>hall</descr></staticmap>
</lan></dhcpd><system><hostname>firewall</hostname></system></pfsense>`,
};

for (const [name, file] of Object.entries(FORMS)) {
  test(`the import reads ${name}`, () => assert.deepEqual(reservationsIn(file), EXPECTED));
}

test("a hardware address may have any spelling", () => {
  for (const spelling of [
    "02-00-5E-10-00-0A",
    "2:0:5e:10:0:a",
    "0200.5e10.000a",
    "02005e-10000a",
    "02005E10000A",
    "0x02005e10000a",
    "02 00 5e 10 00 0a",
    "'02005e10000a",
    '="02005e10000a"',
    `\u200e${A}\u00a0`,
  ]) {
    for (const text of [CLEAN, BODY])
      assert.deepEqual(reservationsIn(text.replace(A, spelling)), EXPECTED, spelling);
  }
});

test("a hardware address that became a number is an error", () => {
  for (const number of [
    "1.12233E+11",
    '"1,12E+11"',
    "1E+45",
    "1122334455",
    "11223344556",
    "112233000000",
  ]) {
    for (const text of [CLEAN, BODY])
      assert.match(read(text.replace(A, number)).errors[0]?.text ?? "", /into the number/, number);
  }
  assert.deepEqual(read(CLEAN.replace(A, "001122334455").replace(B, "0011223344E5")).errors, []);
});

test("errors have the spreadsheet's row numbers", () => {
  const text = `sep=,\nTitle\n\n${HEADER}${A},192.0.2.20,a,"two\nlines"\n\n02:00:5e:10:00,192.0.2.21
${B},192.0.2.256\n,192.0.2.23,nas\n${B}\nnone,none\n${B};192.0.2.24\n`;
  assert.deepEqual(
    read(text).errors.map(({ row }) => row),
    [6, 7, 8, 9, 10, 11],
  );
  assert.equal(read(`02:00:5e:1O:00:01,192.0.2\n${BODY}`).errors[0]?.row, 1);
  assert.throws(() => read(CLEAN.replace("printer", '"printer')), /Row 2 .* quote/);
});

test("what is left out or moved gets a note", () => {
  const text = `${HEADER}Floor 2\n,192.0.2.9\n# ${B},192.0.2.8\n${A},192.0.2.20,Kim's PC,old\n${B},2001:db8::1`;
  const { entries, notes } = readSheet(sheetOf(rowsIn(text)), 4, [4]);
  assert.deepEqual(
    notes.map(({ row }) => row),
    [2, 3, 4, 5, 6],
  );
  assert.deepEqual(
    entries.map(({ reservation }) => reservation.comment),
    ["Kim's PC: old"],
  );
});

const FIRST = { "hw-address": A, "ip-address": "192.0.2.20" };

test("leases and disabled reservations are left out, however many come first", () => {
  for (const [heading, kept, other] of [
    ["Expiration du bail", "Réservation (inactive)", "04/03/2026 09:00:00"],
    ["", "Reserved", "Dynamic"],
    ["disabled", "False", "True"],
    ["ignore", "0", "1"],
    ["use_fixedip", "WAHR", "FALSCH"],
  ]) {
    const others = `${B},192.0.2.21,${other}\n`.repeat(60);
    const text = `MAC,IP,${heading}\n${others}${A},192.0.2.20,${kept}`;
    assert.deepEqual(reservationsIn(text), [FIRST], heading);
    assert.equal(read(text).notes.length, 60);
  }
});

test("RouterOS's printed table has flags and empty cells", () => {
  const text = `Flags: X - disabled, D - dynamic
 #   ADDRESS     MAC-ADDRESS       HOST-NAME SERVER
 0   192.0.2.20  ${A}           lan
 1 D 192.0.2.21  ${B} phone     lan
 2 X 192.0.2.22  ${B} old       lan`;
  assert.deepEqual(reservationsIn(text), [FIRST]);
});

test("RouterOS's export yields only its enabled leases", () => {
  const text = String.raw`/ip dhcp-server lease
add address=192.0.2.20 client-id=1:${A} comment="B\C3\BCro \"address=2\"" mac-address=\
    ${A} server=lan
add address=192.0.2.21 disabled=yes mac-address=${B}
/ip dhcp-server lease add block-access=yes mac-address=${B}
/ip arp
add address=192.0.2.22 mac-address=${B}`;
  assert.deepEqual(reservationsIn(text), [{ ...FIRST, comment: 'Büro "address=2"' }]);
  assert.deepEqual(
    read(text).notes.map(({ row }) => row),
    [4, 5],
  );
});

test("an IPv6 address with its link's length is no prefix", () => {
  assert.deepEqual(
    reservationsIn(`DUID,IP\n${DUID},2001:db8::5/64 2001:db8::6/128 2001:db8:1::/64`),
    [{ duid: DUID, "ip-addresses": ["2001:db8::5", "2001:db8::6"], prefixes: ["2001:db8:1::/64"] }],
  );
});

test("doubtful cells get a note", () => {
  const noteOn = (text: string) => read(text).notes[0]?.text ?? "";
  assert.match(noteOn(CLEAN.replace(A, "00:00:00:00:00:00")), /placeholder/);
  assert.match(noteOn(CLEAN.replace(A, "FF-FF-FF-FF-FF-FF")), /placeholder/);
  assert.match(noteOn(CLEAN.replace("printer", "prin...")), /not a valid host name/);
  assert.match(noteOn(`MAC,IP,BMC MAC\n${A},192.0.2.20,${B}`), /column C is left out/);
  assert.match(noteOn(CLEAN.replace("hall", "a, b")), /more cells/);
  assert.match(noteOn(CLEAN.replaceAll("\n", ",\n").replace("hall", "a, b")), /more cells/);
});

test("a gateway is not taken for the device's address", () => {
  assert.match(read(`MAC,Gateway\n${A},192.0.2.1`).errors[0]?.text ?? "", /address is missing/);
});

test("pfSense's entities become letters", () => {
  const [, row] = rowsIn("<dhcpd><staticmap><descr>&Eacute;&uuml;&amp;uuml;</descr></staticmap>");
  assert.equal(row?.cells.at(-1), "Éü&uuml;");
});

test("a file that is not one table is refused with advice", () => {
  assert.throws(() => read(`dhcp-host=${A},192.0.2.20`), /leasehold-admin convert/);
  assert.throws(() => read("header-network,address*\nheader-fixedaddress,ip_address*"), /Row 2/);
});

test("a workbook is refused with advice", () => {
  assert.throws(() => read("PK\x03\x04"), /Save the sheet as CSV/);
});

test("a row may have both families, and Windows' scope is no prefix", () => {
  const v6 = { duid: DUID, "ip-addresses": ["2001:db8::5"] };
  assert.deepEqual(reservationsIn(`MAC,DUID,IPv4,IPv6\n${A},${DUID},192.0.2.5,2001:DB8::5`), [
    { "hw-address": A, "ip-address": "192.0.2.5" },
    v6,
  ]);
  assert.deepEqual(
    reservationsIn(`Prefix,IPAddress,ClientDuid,Iaid\n2001:db8::,2001:db8::5,${DUID},234890455`),
    [v6],
  );
});

test("a corrected column takes its meaning from the other", () => {
  const { columns } = withMeaning(sheetOf(rowsIn(CLEAN)), 3, "hostname");
  assert.deepEqual(
    columns.map(({ meaning }) => meaning),
    ["hw-address", "address", "", "hostname"],
  );
});

test("the page's own CSV comes back exactly", () => {
  const texts = [
    "=1+1",
    "'=1",
    "'tis",
    "a;-b\t'@c",
    " x ",
    "-",
    'a, "b"\r\n+c',
    "# 1",
    '="1"',
    "\n\n=",
    "a|b",
  ];
  const hosts: Reservation[] = [
    ...texts.map((text) => ({
      "subnet-id": 0,
      "client-id": A,
      hostname: text,
      comment: text,
      "client-classes": [text, "b"],
    })),
    { "subnet-id": 1, "circuit-id": "00" },
    { "subnet-id": 1, "flex-id": "31:32" },
    {
      "subnet-id": 2,
      duid: DUID,
      "ip-addresses": ["2001:db8::1", "2001:db8::2"],
      prefixes: ["2001:db8:1::/56"],
    },
  ];
  for (const some of [hosts, ...hosts.map((host) => [host])]) {
    const csv = toCsv(
      RESERVATION_CSV,
      some.map((host): Reservation => ({ ...host, service: "dhcp6" })),
    );
    assert.deepEqual(reservationsIn(csv), some);
    assert.ok(read(csv).entries.every(({ family }) => family === 6));
  }
});

test("a file that is not in Unicode is read in the chosen encoding", () => {
  const octets = new Uint8Array([0xcf, 0xca]);
  assert.deepEqual(decode(octets), { text: "ÏÊ", isUnicode: false });
  assert.equal(decode(octets, "windows-1251").text, "ПК");
  assert.deepEqual(decode(new TextEncoder().encode("ПК"), "gbk"), { text: "ПК", isUnicode: true });
  for (const encoding of Object.keys(LEGACY_ENCODINGS)) decode(octets, encoding);
  assert.throws(() => decode(new Uint8Array([0xef, 0xbb, 0xbf, 0xfc])), /mixes UTF-8/);
});
