// Tables that invite a wrong guess give the right reservation, a note or a refusal.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sheetOf } from "../src/lib/import/columns";
import { readSheet } from "../src/lib/import/entries";
import { rowsIn } from "../src/lib/import/rows";

const [A, B, C] = ["02:00:5e:10:00:0a", "02:00:5e:10:00:0b", "02:00:5e:10:00:0c"];
const [OWN, OTHER] = ["192.0.2.20", "192.0.2.21"];
const FIRST = { "hw-address": A, "ip-address": OWN };
const SECOND = { "hw-address": B, "ip-address": OTHER };

const read = (text: string) => readSheet(sheetOf(rowsIn(text)), 4, [4, 6]);
const notesOn = (text: string) => read(text).notes.map((note) => note.text);

function reservationsIn(text: string) {
  const { entries, errors } = read(text);
  assert.deepEqual(errors, [], text);
  return entries.map(({ reservation }) => reservation);
}

test("a hardware address is paired with the address of its own interface", () => {
  for (const text of [
    `bmc_ip,host_mac,host_ip\n${OTHER},${A},${OWN}`,
    `bmc_mac,bmc_ip,mac,ip\n${B},${OTHER},${A},${OWN}`,
    `ip,bmc_mac,bmc_ip\n${OTHER},${A},${OWN}`,
    `bmc_ip,admin_mac,admin_ip\n${OTHER},${A},${OWN}`,
    `MAC (BMC),IP (BMC),MAC,IP\n${B},${OTHER},${A},${OWN}`,
    `MAC,Host IP,Switch IP Address\n${A},${OWN},${OTHER}`,
    `MAC,IP,iLO IP Address\n${A},${OWN},${OTHER}`,
    `MAC,Old IP,New IP\n${A},${OTHER},${OWN}`,
  ]) {
    assert.deepEqual(reservationsIn(text), [FIRST], text);
    assert.match(notesOn(text).join(), /the IP address in column . is left out/, text);
  }
});

test("an unused address gets a note only if it differs from row to row", () => {
  const table = (last: string) => `MAC,IP,Other\n${A},${OWN},192.0.2.1\n${B},${OTHER},${last}`;
  assert.equal(notesOn(table("192.0.2.2")).length, 2);
  assert.deepEqual(notesOn(table("192.0.2.1")), []);
  assert.deepEqual(notesOn(`MAC,IP,Gateway,Seen at\n${A},${OWN},192.0.2.1,${OWN}`), []);
});

test("RouterOS 6 prints the flags on the comment's line", () => {
  const text = `Flags: X - disabled, R - radius, D - dynamic, B - blocked
 #   ADDRESS     MAC-ADDRESS       HOST-NAME SERVER
 0   ;;; was 192.0.2.9
     192.0.2.20  ${A}           lan
 1 X ;;; old cam
     ;;; in the hall
     192.0.2.21  ${B}           lan
 2 D ;;; guest
     192.0.2.22  ${C} phone     lan`;
  for (const end of ["\n", "\r\n"])
    assert.deepEqual(reservationsIn(text.replaceAll("\n", end)), [FIRST]);
  assert.equal(read(text).notes.find((note) => /disabled/.test(note.text))?.row, 7);
});

test("a full or overflowing cell moves no cell into another column", () => {
  const text = `IP Address MAC                Host Name Room
192.0.2.20 ${A}            cellar
192.0.2.21 ${B}  pc2       lab
192.0.2.100 ${C}  pc3       lab`;
  const expected = [FIRST, { ...SECOND, hostname: "pc2" }];
  assert.deepEqual(reservationsIn(text.replace(/\n.*$/, "")), expected);
  assert.deepEqual(reservationsIn(text), [
    ...expected,
    { "hw-address": C, "ip-address": "192.0.2.100", hostname: "pc3" },
  ]);
  assert.equal(reservationsIn(text.replace("pc3", "   "))[2]?.hostname, undefined);
});

test("a title is not taken for the headings of aligned columns", () => {
  assert.deepEqual(reservationsIn(`Printers${" ".repeat(30)}today\n${A} ${OWN}`), [FIRST]);
});

test("a dump of netsh is refused with advice", () => {
  const line = `Dhcp Server \\\\dc Scope 192.0.2.0 Add reservedip ${OWN} 02005e10000a "pc" "" "BOTH"`;
  assert.throws(() => read(line), /leasehold-admin convert/);
});

test("Windows' leases are left out in any language", () => {
  for (const [reserved, expiry] of [
    ["Prenotazione (attiva)", "03/01/2027 13:00:00"],
    ["Резервирование (активное)", "03.01.2027 13:00:00"],
    ["予約 (アクティブ)", "2027/01/03 13:00:00"],
  ]) {
    const text = `IP,MAC,Scadenza\n${OWN},${A},${reserved}\n${OTHER},${B},${expiry}`;
    assert.deepEqual(reservationsIn(text), [FIRST], reserved);
  }
  assert.equal(reservationsIn(`IP,MAC,Owner\n${OWN},${A},Kim (IT)\n${OTHER},${B},Lee`).length, 2);
  const kinds = `IP,MAC,Address State\n${OWN},${A},Reserved\n${OTHER},${B},Dynamic (active)`;
  assert.deepEqual(reservationsIn(kinds), [FIRST]);
});

test("dnsmasq's lease times are no host names", () => {
  const text = `${A},${OWN},infinite\n${B},${OTHER},12h`;
  assert.deepEqual(reservationsIn(text), [FIRST, SECOND]);
  assert.match(notesOn(text).join(), /lease time/);
  assert.equal(reservationsIn(`MAC,IP,Name\n${A},${OWN},3d`)[0]?.hostname, "3d");
});

test("Cisco's manual bindings are reservations, and its automatic ones are not", () => {
  const manual = `IP address      Client-ID/           Lease expiration        Type
                Hardware address/
192.0.2.20      0200.5e10.000a       Infinite                Manual`;
  const automatic = `
192.0.2.21      0200.5e10.000b       Infinite                Automatic
192.0.2.22      0200.5e10.000c       Jan 03 2027 01:00 PM    Automatic`;
  for (const text of [manual, manual + automatic]) assert.deepEqual(reservationsIn(text), [FIRST]);
});

test("a fragment of pfSense's backup is enough", () => {
  const text = `  <staticmap><mac>${A}</mac><ipaddr>${OWN}</ipaddr></staticmap>`;
  assert.deepEqual(reservationsIn(text), [FIRST]);
});

test("Infoblox's client identifier counts where the hardware address is empty or zero", () => {
  for (const hardware of ["", "00:00:00:00:00:00"]) {
    const text = `ip_address*,dhcp_client_identifier,mac_address\n${OWN},01:${A},${hardware}`;
    assert.deepEqual(reservationsIn(text), [{ "client-id": `01:${A}`, "ip-address": OWN }]);
  }
});

test("inactive and dynamic rows of a hand-made table are left out", () => {
  for (const [heading, on, off] of [
    ["Active", "yes", "no"],
    ["Type", "Static", "DHCP"],
  ]) {
    const text = `MAC,IP,${heading}\n${A},${OWN},${on}\n${B},${OTHER},${off}`;
    assert.deepEqual(reservationsIn(text), [FIRST], heading);
    assert.match(notesOn(text).join(), /left out/);
  }
  assert.match(notesOn(`MAC,IP,Active\n${A},${OWN},x\n${B},${OTHER},`).join(), /counts as yes/);
});

test("slips in an edited copy of the page's own CSV get a note", () => {
  const table = (name: string, mac: string) =>
    `address,hostname,identifier-type,identifier\n${OWN},${name},hw-address,${mac}`;
  assert.deepEqual(notesOn(table("pc", A)), []);
  assert.match(notesOn(table("pc ", A)).join(), /not a valid host name/);
  assert.match(notesOn(table("pc", A.slice(3))).join(), /unusual length/);
  assert.deepEqual(reservationsIn(table(" ", A)), [FIRST]);
});
