// The values of keywords, and the templates of classes.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Keyword } from "../src/api/settings";
import { CLASS_TEMPLATES } from "../src/lib/class_templates";
import { keywordText, keywordValue } from "../src/lib/keyword_value";

test("each type of keyword survives its field", () => {
  const rows: [string, Keyword["type"], unknown, string][] = [
    ["renew-timer", "integer", 3600, "1 hour"],
    ["offer-lifetime", "integer", "auto", "auto"],
    ["ddns-ttl", "integer", 0, "0"],
    ["t1-percent", "real", 0.5, "0.5"],
    ["authoritative", "boolean", false, "false"],
    ["client-classes", "text-list", ["a b", "c"], "a b, c"],
    ["interface", "text", undefined, ""],
  ];
  for (const [name, type, value, text] of rows) {
    const keyword = { name, type, words: ["auto"], help: "" };
    assert.equal(keywordText(keyword, value), text);
    assert.deepEqual(keywordValue(keyword, text), value);
  }
  assert.throws(() => keywordValue({ name: "", type: "integer", help: "" }, "1.5"), /whole/);
});

const template = (id: string) => CLASS_TEMPLATES.find((one) => one.id === id) ?? assert.fail(id);
const answers = (texts: Record<string, string>) => (field: string) => texts[field] ?? "";

test("the boot template warns if iPXE would not get a script", () => {
  const { warning } = template("boot");
  assert.equal(warning?.(answers({ bios: "pxelinux.0" }), []), undefined);
  assert.match(`${warning?.(answers({ uefi: "ipxe.efi" }), [])}`, /loads itself/);
  const earlier = [{ name: "uefi", "boot-file-name": "ipxe.efi" }];
  assert.match(`${warning?.(answers({ ipxe: "boot.ipxe" }), earlier)}`, /boot file too: uefi/);
});

test("the boot template takes a URL of HTTP only for iPXE's script", () => {
  const url = "http://boot.example/file";
  for (const { classes } of CLASS_TEMPLATES.filter(({ id }) => id === "boot")) {
    assert.throws(() => classes(answers({ uefi: url })), /cannot use HTTP/);
    assert.equal(classes(answers({ ipxe: url })).length, 1);
  }
});

test("templates refuse missing answers, and a quote in a vendor class", () => {
  for (const { classes } of CLASS_TEMPLATES) assert.throws(() => classes(answers({})), /expected/);
  const quoted = answers({ vendor: "o'phone", server: "pbx" });
  assert.throws(() => template("phones").classes(quoted), /apostrophes/);
});
