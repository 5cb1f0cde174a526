// How the forms show and write the values of options.

import assert from "node:assert/strict";
import { test } from "node:test";
import { CLASS_TEMPLATES } from "../src/lib/class_templates";
import { subOptionAsHex, subOptionsIn } from "../src/lib/octets";
import { definitionOf, hintOf, shownValue, writtenOption } from "../src/lib/option_value";
import { withFields } from "../src/ui/common_options";
import { filledOptions } from "../src/ui/option_rows";

const VENDOR = { name: "vendor-encapsulated-options", code: 43, type: "empty" };

test("a typed option is stored as octets, and shown again as it was typed", () => {
  const tftp = { type: "addresses", data: "10.0.0.5, 10.0.0.6" } as const;
  const stored = writtenOption({ code: 150, ...tftp }, "");
  assert.deepEqual(stored, { code: 150, "csv-format": false, data: "0a0000050a000006" });
  assert.deepEqual(shownValue(stored, 4), tftp);
  const text = { type: "text", data: "it's a, b" } as const;
  assert.deepEqual(shownValue(writtenOption({ code: 43, ...text }, ""), 4, VENDOR), text);
  assert.equal(writtenOption({ type: "uint16", data: "300" }, "").data, "012c");
  assert.throws(() => writtenOption({ type: "uint8", data: "256" }, ""), /0 to 255/);
  assert.throws(() => writtenOption({ type: "addresses", data: "10.0.5" }, ""), /IPv4/);
});

test("an option with a definition of the user's keeps its type, even while it is empty", () => {
  for (const code of [43, 150]) {
    const own = { name: "own", code, type: "string", custom: true };
    const definition = definitionOf({ code }, 4, [VENDOR, own]);
    for (const data of ["", "x"])
      assert.equal(shownValue({ code, data }, 4, definition).type, "defined");
  }
  assert.equal(shownValue({ name: VENDOR.name }, 4, VENDOR).type, "sub-options");
});

test("an empty text is stored as no octets, not as two quotes", () => {
  for (const data of ["", " ", undefined])
    assert.equal(writtenOption({ code: 252, type: "text", data }, "").data, "");
});

test("of two routers entries the field shows the last, and both are saved", () => {
  const written = [
    { name: "routers", data: "10.0.0.1" },
    { code: 3, data: "10.0.0.2" },
  ];
  const edited = withFields(written, 4);
  assert.deepEqual(
    edited.map(({ hasField }) => hasField),
    [false, true],
  );
  assert.deepEqual(filledOptions(edited), written);
});

test("the common fields take addresses with spaces or semicolons, and keep other texts", () => {
  const saved = (data: string) => writtenOption({ data, hasField: true }, "").data;
  assert.equal(saved("10.0.0.1 10.0.0.2; 10.0.0.3 "), "10.0.0.1, 10.0.0.2, 10.0.0.3");
  assert.equal(saved("3fff::1 3fff::2"), "3fff::1, 3fff::2");
  for (const data of ["10.0.0.1,10.0.0.2", "10.0.0.1, 10.0.0.2", "a.example b.example"])
    assert.equal(saved(data), data);
});

test("editing one sub-option keeps the octets of the others", () => {
  const hex = "f1080a7e7e020a7f7f02" + "0203206120" + "060108" + "0700" + "0802ff00";
  const subOptions = subOptionsIn(hex);
  assert.equal(subOptions?.[0]?.data, "10.126.126.2, 10.127.127.2");
  assert.equal(writtenOption({ type: "sub-options", subOptions }, "").data, hex);
  for (const other of ["01", "0104c0", "060108ff", "00060108", "1:1:8"])
    assert.equal(subOptionsIn(other), undefined);
});

test("a sub-option's code and length fit one octet each", () => {
  const encode = (code: string, data: string) => subOptionAsHex({ code, type: "text", data }, "");
  assert.equal(encode("1", "é"), "0102c3a9");
  for (const code of ["", "0", "255", "x"]) assert.throws(() => encode(code, "a"), /1 to 254/);
  assert.throws(() => encode("1", "a".repeat(256)), /at most 255/);
});

test("options take Cisco's dotted hexadecimal, but no address for it", () => {
  assert.equal(writtenOption({ type: "hex", data: "f104.c000.020b" }, "").data, "f104c000020b");
  const encode = (data: string) => subOptionAsHex({ code: "241", type: "hex", data }, "");
  assert.equal(encode("c000.020b"), "f104c000020b");
  assert.equal(encode("C000.02"), "f103c00002");
  for (const data of ["10.20.30.40", "c000.", "c00.0020b"])
    assert.throws(() => encode(data), /pairs of hexadecimal/);
});

test("the template for Cisco's phones matches their vendor classes, but no access point", () => {
  const template = CLASS_TEMPLATES.find(({ id }) => id === "cisco-phones");
  const expression = template?.classes(() => "192.0.2.5")[0]?.test ?? "";
  const [, length, text] = /, 0, (\d+)\) == '(.*)'$/.exec(expression) ?? [];
  const matches = (vendor: string) => vendor.slice(0, Number(length)) === text;
  for (const rest of [", Inc.", ", Inc. IP Phone CP-8841", " Inc. Wireless Phone 7921"])
    assert.ok(matches(`Cisco Systems${rest}`), rest);
  assert.ok(!matches("Cisco AP c2700"));
});

test("routes become rows, unless they are written as octets", () => {
  const definition = { name: "classless-static-route", code: 121, type: "internal" };
  const shown = (data: string) => shownValue({ code: 121, data }, 4, definition);
  const data = "10.8.0.0/16 - 192.0.2.254, 0.0.0.0/0 - 192.0.2.1";
  assert.equal(shown(data).routes?.length, 2);
  assert.equal(writtenOption(shown(data), "").data, data);
  assert.equal(shown("00c0000201").type, "defined");
  assert.throws(() => writtenOption(shown("10.8.0.0/33 - 192.0.2.1"), ""), /expected a network/);
});

test("a record's hint names its parts", () => {
  const hint = hintOf({ ...VENDOR, type: "record", "record-types": ["boolean", "fqdn"] });
  assert.equal(hint, "Enter, with commas: true or false, a domain name.");
});
