// Classes for common kinds of devices, made from a few answers.

import type { ClientClass } from "../api/settings";
import type { Family } from "../api/types";
import { FieldError } from "./field_errors";
import { isAddress, subOptionAsHex, valueAsHex } from "./octets";

/** Gives the trimmed text of a field. Every template has the field "name". */
export type Answers = (field: string) => string;

export interface ClassTemplate {
  /** Names it in links, and is the suggested name of its class. */
  id: string;
  family: Family;
  title: string;
  about: string;
  fields: { name: string; label: string; example: string; hint?: string }[];
  /** Throws a FieldError for a wrong answer. */
  classes: (answer: Answers) => ClientClass[];
  warning?: (answer: Answers, existing: ClientClass[]) => string | undefined;
}

function oneAddress(answer: Answers, field: string): string {
  if (isAddress(answer(field))) return answer(field);
  throw new FieldError(field, "expected one IPv4 address, such as 192.0.2.10");
}

/** Firmware lists its architectures in option 93 (RFC 4578 §2.1) or 61 (RFC 5970 §3.3). */
const firstArchitectureIn = (option: number, ...types: string[]) =>
  types.map((type) => `substring(option[${option}].hex, 0, 2) == ${type}`).join(" or ");

/**
 * For x86-64, RFC 4578 says 9 and IANA 7. iPXE names an architecture too, so its class must come
 * first. In DHCPv4 it sends its user class without the length of RFC 3004.
 */
const BOOT_TESTS = {
  4: {
    ipxe: "option[77].hex == 'iPXE'",
    uefi: firstArchitectureIn(93, "0x0007", "0x0009"),
    bios: firstArchitectureIn(93, "0x0000"),
  },
  6: {
    ipxe: "substring(option[15].hex, 2, 4) == 'iPXE'",
    uefi: firstArchitectureIn(61, "0x0007", "0x0009"),
  },
};

function bootClasses(family: Family, answer: Answers): ClientClass[] {
  const wanted = Object.entries(BOOT_TESTS[family]).filter(([kind]) => answer(kind));
  if (wanted.length === 0) throw new FieldError("uefi", "expected at least one file or script");
  return wanted.map(([kind, test]) => {
    const [name, file] = [`${answer("name")}-${kind}`, answer(kind)];
    const isUrl = file.includes("://");
    if (kind !== "ipxe" && /^https?:/i.test(file))
      throw new FieldError(kind, "expected a file on a TFTP server: PXE firmware cannot use HTTP");
    if (family === 6) {
      if (!isUrl) throw new FieldError(kind, "expected a URL, such as tftp://[2001:db8::10]/file");
      return { name, test, "option-data": [{ name: "bootfile-url", data: file }] };
    }
    const server = isUrl && !answer("server") ? undefined : oneAddress(answer, "server");
    return { name, test, "next-server": server, "boot-file-name": file };
  });
}

function bootWarning(answer: Answers, existing: ClientClass[]): string | undefined {
  const earlier = existing.filter(
    (one) =>
      one["boot-file-name"] || one["option-data"]?.some(({ name }) => name === "bootfile-url"),
  );
  if (earlier.length > 0) {
    const names = earlier.map(({ name }) => name).join(", ");
    return `Earlier classes have a boot file too: ${names}. A machine that matches one of them gets its file instead, even while it runs iPXE.`;
  }
  if (answer("ipxe") || !/ipxe|undionly|snponly/i.test(answer("bios") + answer("uefi")))
    return undefined;
  return "Without a script, iPXE loads itself again and again, unless one is built into it.";
}

const vendorBeginsWith = (text: string) =>
  `substring(option[60].hex, 0, ${text.length}) == '${text}'`;

/** The class defines option 43 for itself, so that a global definition cannot interfere. */
function accessPoints(
  name: string,
  vendor: string,
  type: "binary" | "string",
  data: string,
): ClientClass {
  const option = "vendor-encapsulated-options";
  return {
    name,
    test: vendorBeginsWith(vendor),
    "option-def": [{ name: option, code: 43, type }],
    "option-data": [{ name: option, "csv-format": type === "string", data }],
  };
}

/** Some devices read option 43 only if the answer names their vendor class. */
function namingVendor(vendor: string, plain: ClientClass): ClientClass {
  const option = { name: "vendor-class-identifier", data: vendor, "always-send": true };
  return { ...plain, "option-data": [...(plain["option-data"] ?? []), option] };
}

const controllers = (code: string, data: string) =>
  subOptionAsHex({ code, type: "addresses", data }, "server");

const SCRIPT = {
  name: "ipxe",
  label: "Script for iPXE",
  hint: "Only if your machines load iPXE, which then asks for this.",
};
const CONTROLLER = { name: "server", label: "Controller", example: "192.0.2.11" };
const SEVERAL = {
  name: "server",
  example: "192.0.2.11, 192.0.2.12",
  hint: "Separate several with commas.",
};

export const CLASS_TEMPLATES: ClassTemplate[] = [
  {
    id: "boot",
    family: 4,
    title: "Network boot (PXE)",
    about: "A boot server, and a class each for BIOS, UEFI and iPXE.",
    fields: [
      {
        name: "server",
        label: "Boot server",
        example: "192.0.2.10",
        hint: "Your TFTP server. Leasehold serves no files.",
      },
      {
        name: "bios",
        label: "File for BIOS",
        example: "undionly.kpxe",
        hint: "Leave it empty if all machines have UEFI.",
      },
      { name: "uefi", label: "File for UEFI", example: "ipxe.efi", hint: "For x86-64." },
      { ...SCRIPT, example: "http://192.0.2.10/boot.ipxe" },
    ],
    classes: (answer) => bootClasses(4, answer),
    warning: bootWarning,
  },
  {
    id: "boot",
    family: 6,
    title: "Network boot (PXE)",
    about: "A class each for UEFI and iPXE, with a URL in option 59.",
    fields: [
      {
        name: "uefi",
        label: "File for UEFI",
        example: "tftp://[2001:db8::10]/ipxe.efi",
        hint: "For x86-64.",
      },
      { ...SCRIPT, example: "http://[2001:db8::10]/boot.ipxe" },
    ],
    classes: (answer) => bootClasses(6, answer),
    warning: bootWarning,
  },
  {
    id: "cisco-phones",
    family: 4,
    title: "Cisco phones",
    about: "Their TFTP servers, in option 150.",
    fields: [{ ...SEVERAL, label: "TFTP servers" }],
    classes: (answer) => {
      const data = valueAsHex("addresses", answer("server"), "server");
      // The rest differs between models, even the comma. Access points say "Cisco AP".
      const test = vendorBeginsWith("Cisco Systems");
      return [
        { name: answer("name"), test, "option-data": [{ code: 150, "csv-format": false, data }] },
      ];
    },
  },
  {
    id: "phones",
    family: 4,
    title: "Other phones",
    about: "Their provisioning server, in option 66.",
    fields: [
      {
        name: "vendor",
        label: "Vendor class begins with",
        example: "yealink",
        hint: "What the phones send in option 60, in upper or lower case.",
      },
      {
        name: "server",
        label: "Provisioning server",
        example: "https://pbx.example.org/phones",
        hint: "A name, an address or, for many phones, a URL.",
      },
    ],
    classes: (answer) => {
      const [vendor, data] = [answer("vendor").toLowerCase(), answer("server")];
      // A string in an expression cannot contain a quote, and substring() counts octets.
      if (!/^[ -&(-~]+$/.test(vendor))
        throw new FieldError("vendor", "expected a text without accents or apostrophes");
      if (!data) throw new FieldError("server", "expected a name, an address or a URL");
      const test = `lcase(substring(option[60].hex, 0, ${vendor.length})) == '${vendor}'`;
      return [{ name: answer("name"), test, "option-data": [{ name: "tftp-server-name", data }] }];
    },
  },
  {
    id: "cisco-ap",
    family: 4,
    title: "Cisco access points",
    about: "Their controllers, in sub-option 241 of option 43.",
    fields: [{ ...SEVERAL, label: "Controllers" }],
    classes: (answer) => [
      accessPoints(answer("name"), "Cisco AP", "binary", controllers("241", answer("server"))),
    ],
  },
  {
    id: "unifi",
    family: 4,
    title: "UniFi access points",
    about: "Their controller, in sub-option 1 of option 43.",
    fields: [CONTROLLER],
    classes: (answer) => {
      const data = controllers("1", oneAddress(answer, "server"));
      return [namingVendor("ubnt", accessPoints(answer("name"), "ubnt", "binary", data))];
    },
  },
  {
    id: "aruba-ap",
    family: 4,
    title: "Aruba campus access points",
    about: "Their controller, as text in option 43.",
    fields: [CONTROLLER],
    classes: (answer) => {
      const data = oneAddress(answer, "server");
      return [namingVendor("ArubaAP", accessPoints(answer("name"), "ArubaAP", "string", data))];
    },
  },
];
