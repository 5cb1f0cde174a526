// The page's functions that need no browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { asStored, summaryText } from "../src/lib/change_summary";
import { toCsv } from "../src/lib/csv";
import { fieldErrors, GENERAL } from "../src/lib/field_errors";
import { addressOrder, octetsAsText, percent, visible, withComment } from "../src/lib/format";
import { lifetimeIn, lifetimeText } from "../src/lib/lifetime";
import { objectDiff } from "../src/lib/object_diff";
import { limitIn, textsOf } from "../src/lib/subnet_limit";

const cell = (text: string) => toCsv({ name: () => text }, [0]).slice("name\r\n".length, -2);

test("CSV guards every way into a formula", () => {
  assert.equal(cell("=cmd|' /C calc'!A0"), `"'=cmd|' /C calc'!A0"`);
  for (const start of ["+1", "-1", "@SUM", "\uff1d1"]) assert.equal(cell(start), `'${start}`);
  assert.equal(cell(" =1"), `"' =1"`);
  assert.equal(cell("a;=1"), `"a;'=1"`);
  assert.equal(cell("a\n=1"), `"a\n'=1"`);
});

test("CSV keeps other values as they are", () => {
  assert.equal(cell("printer-2"), "printer-2");
  assert.equal(cell('say "hi", שלום'), '"say ""hi"", שלום"');
  assert.equal(toCsv({ a: () => -1, b: () => undefined }, [0]), "a,b\r\n-1,\r\n");
});

test("each error goes to the field with the longest matching path", () => {
  const text =
    "DHCPv4 subnet 2: option-data[0]/data: expects an address, got 'a: b'; " +
    "DHCPv4 subnet 2: option-data[1]/name: there is no option 'x'; did you mean 'y'?; " +
    "DHCPv4 subnet 2: pools[1]/option-data[0]/data: is too long; " +
    "DHCPv4 subnet 2: relay/ip-addresses[0]: is no address";
  const fields = [
    "option-data[0]",
    "option-data[0]/data",
    "option-data[1]",
    "pools[1]",
    "pools[1]/option-data[0]/data",
  ];
  assert.deepEqual(fieldErrors(text, fields), {
    "option-data[0]/data": "expects an address, got 'a: b'",
    "option-data[1]": "there is no option 'x'; did you mean 'y'?",
    "pools[1]/option-data[0]/data": "is too long",
    [GENERAL]: "DHCPv4 subnet 2: relay/ip-addresses[0]: is no address",
  });
});

test("errors of reservations, and Kea's errors without a path, find their fields", () => {
  const fields = ["identifier", "ip-address", "subnet"];
  const placed = (text: string) => Object.keys(fieldErrors(text, fields));
  assert.deepEqual(placed("DHCPv4 reservation 1/hw-address=: hw-address: expected an address"), [
    "identifier",
  ]);
  assert.deepEqual(placed("DHCPv6 reservation 1/duid=00:ab: ip-addresses[1]: is outside"), [
    "ip-address",
  ]);
  assert.deepEqual(placed("subnet with the prefix of '10.1.0.0/24' already exists"), ["subnet"]);
  assert.deepEqual(placed("the database is away"), [GENERAL]);
});

test("a difference ignores the order of keys, and empty lists", () => {
  const lines = objectDiff(
    { pools: [{ pool: "a" }], id: 1, relay: {} },
    { id: 1, pools: [{ pool: "b" }] },
  );
  assert.deepEqual(
    lines.map(({ change, text }) => `${change} ${text}`),
    ["same id: 1", "same pools:", "removed   - pool: a", "added   - pool: b"],
  );
});

test("addresses sort as numbers", () => {
  const sorted = ["10.0.0.9", "10.0.0.10", "::1", "2001:db8::9", "2001:db8::10", "2001:db8:1::/48"];
  assert.deepEqual(
    [...sorted].reverse().sort((a, b) => (addressOrder(a) < addressOrder(b) ? -1 : 1)),
    sorted,
  );
});

test("texts and numbers do not mislead", () => {
  assert.equal(visible("a\u202egpj.exe"), "a\\u202egpj.exe");
  assert.equal(percent(0.999), "99\u00a0%");
  assert.equal(octetsAsText("47:69:30:2f:31"), "Gi0/1");
  assert.equal(octetsAsText("00:04:00:0a"), "00:04:00:0a");
});

test("a new comment keeps the rest of the user-context", () => {
  assert.deepEqual(withComment({ "user-context": { comment: "old", rack: 7 } }, "new"), {
    "user-context": { comment: "new", rack: 7 },
  });
});

test("a form tells a limit without entries from no limit", () => {
  assert.equal(limitIn(textsOf()), undefined);
  assert.equal(textsOf({ subnets: [], "shared-networks": [] }).subnets, "none");
  assert.equal(textsOf({ subnets: [], "shared-networks": ["shop"] }).subnets, "");
});

test("a summary counts many objects, and names a single one", () => {
  const text = summaryText([
    { service: "dhcp4", kind: "class", effect: "deleted", count: 2 },
    { service: "dhcp6", kind: "reservation", effect: "added", count: 1, name: "7/duid=00:01" },
  ]);
  assert.equal(text, "Deletes 2 DHCPv4 classes, and adds DHCPv6 reservation 00:01 in subnet 7.");
});

test("a lease time has units, and survives its form", () => {
  for (const text of ["5400 s", "90 min", "1h30m", "1.5 Hours", "1 hour, 30 minutes"])
    assert.equal(lifetimeIn("", text), 5400);
  for (const text of ["1 month", "1h30", "-5", "1,5 h", "99999 days"])
    assert.throws(() => lifetimeIn("", text), /expected a time/);
  for (const text of ["8", " 5400 ", "1.5"])
    assert.throws(() => lifetimeIn("", text), /add a unit/);
  for (const seconds of [undefined, 0, 1, 4000, 60_060, 691_200, 0xffff_ffff])
    assert.equal(lifetimeIn("", lifetimeText(seconds)), seconds);
});

test("a revision's summary does not claim that an overridden object is new or gone", () => {
  const subnet = { service: "dhcp4", kind: "subnet", count: 1, name: "7" } as const;
  const text = (effect: "added" | "deleted") => summaryText(asStored([{ ...subnet, effect }]));
  assert.equal(text("added"), "Stores DHCPv4 subnet 7.");
  assert.equal(text("deleted"), "Removes DHCPv4 subnet 7 from the database.");
});
