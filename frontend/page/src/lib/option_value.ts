// The value of an option in a form. Where the frontend knows no type, the user chooses one, and the
// form stores the octets, so no option-def is needed.

import type { OptionDefinition } from "../api/settings";
import type { Family, OptionData } from "../api/types";
import { addressIn } from "./address_range";
import { FieldError } from "./field_errors";
import {
  addressesIn,
  isAddress,
  OCTET_TYPES,
  type SubOption,
  subOptionAsHex,
  subOptionsIn,
  valueAsHex,
  withoutDots,
} from "./octets";

export const VALUE_TYPES = {
  defined: "As the option defines",
  "sub-options": "Sub-options",
  routes: "Routes",
  ...OCTET_TYPES,
};
export type ValueType = keyof typeof VALUE_TYPES;

export interface StaticRoute {
  network: string;
  router: string;
}

interface TypedValue {
  type: ValueType;
  data: string;
  subOptions?: SubOption[];
  routes?: StaticRoute[];
}

/** An option in a form. Without a `type`, its `data` is as in the configuration. */
export interface EditedOption extends OptionData, Partial<TypedValue> {
  /** The option has a field of its own, such as "Router". */
  hasField?: boolean;
}

const USUAL_TYPES4: Record<number, ValueType> = {
  43: "sub-options", // RFC 2132 §8.4
  121: "routes", // RFC 3442
  150: "addresses", // TFTP servers, RFC 5859 §3
  252: "text", // the URL for WPAD
};

export const isOfMainSpace = (option: Pick<OptionData, "space">, family: Family) =>
  (option.space ?? `dhcp${family}`) === `dhcp${family}`;

/** If an option has several definitions, the first option-def counts. */
export function definitionOf(option: OptionData, family: Family, definitions: OptionDefinition[]) {
  const inSpace = definitions.filter(({ space }) =>
    isOfMainSpace(option, family) ? isOfMainSpace({ space }, family) : space === option.space,
  );
  const code = option.code ?? inSpace.find(({ name }) => name === option.name)?.code;
  const found = inSpace.filter((one) => one.code === code);
  return found.find(({ custom }) => custom) ?? found[0];
}

export function usualTypeOf(option: OptionData, family: Family, definition?: OptionDefinition) {
  const code = option.code ?? definition?.code ?? 0;
  return family === 4 && isOfMainSpace(option, family) ? USUAL_TYPES4[code] : undefined;
}

/** A name needs a definition, and the page does not know those of other spaces. */
export const isDefined = (option: OptionData, family: Family, definition?: OptionDefinition) =>
  definition !== undefined || option.code === undefined || !isOfMainSpace(option, family);

function routesIn(data: string): StaticRoute[] | undefined {
  const pairs = data.split(",").map((route) => route.split("-").map((part) => part.trim()));
  if (pairs.some((pair) => pair.length !== 2)) return undefined;
  return pairs.map(([network = "", router = ""]) => ({ network, router }));
}

/** Chooses the type in which the form shows a stored value. */
export function shownValue(
  option: EditedOption,
  family: Family,
  definition?: OptionDefinition,
): TypedValue {
  const data = `${option.data ?? ""}`;
  if (option.type) return { ...option, type: option.type, data };
  const usual = usualTypeOf(option, family, definition);
  if (data === "" && usual && !definition?.custom) return { type: usual, data };
  if (option["csv-format"] ?? isDefined(option, family, definition)) {
    const routes = usual === "routes" && routesIn(data);
    return routes ? { type: "routes", data, routes } : { type: "defined", data };
  }
  if (/^'.*'$/.test(data)) return { type: "text", data: data.slice(1, -1) };
  const addresses = usual === "addresses" && addressesIn(data);
  if (addresses) return { type: "addresses", data: addresses };
  const subOptions = usual === "sub-options" && subOptionsIn(data);
  return subOptions ? { type: "sub-options", data, subOptions } : { type: "hex", data };
}

const TYPE_WORDS: Record<string, string> = {
  binary: "octets in hexadecimal",
  boolean: "true or false",
  fqdn: "a domain name",
  "ipv4-address": "an IPv4 address",
  "ipv6-address": "an IPv6 address",
  "ipv6-prefix": "an IPv6 prefix",
  string: "a text",
  tuple: "a text",
  int8: "a whole number",
  int16: "a whole number",
  int32: "a whole number",
  uint8: "a number up to 255",
  uint16: "a number up to 65535",
  uint32: "a number up to 4294967295",
};

/** Says what a definition expects, if words can. */
export function hintOf(definition: OptionDefinition): string | undefined {
  const { type, array, encapsulate } = definition;
  if (type === "empty") {
    return encapsulate
      ? `Leave it empty. It carries the options of the space ${encapsulate}.`
      : "It takes no value.";
  }
  if (type === "record") {
    const parts = `${definition["record-types"]}`.split(/\s*,\s*/);
    const words = parts.map((part) => TYPE_WORDS[part] ?? part).join(", ");
    return `Enter, with commas: ${words}.${array ? " The last may repeat." : ""}`;
  }
  return TYPE_WORDS[type] && `Enter ${TYPE_WORDS[type]}${array ? ", or several with commas" : ""}.`;
}

function routeText(route: StaticRoute, field: string): string {
  const [network, router] = [route.network.trim(), route.router.trim()];
  if (!network && !router) return "";
  if (!isAddress(/^(.*)\/([12]?\d|3[0-2])$/.exec(network)?.[1] ?? ""))
    throw new FieldError(field, "expected a network such as 10.8.0.0/16");
  if (!isAddress(router)) throw new FieldError(`${field}/router`, "expected an IPv4 address");
  return `${network} - ${router}`;
}

function dataOf({ type, data, routes = [], subOptions = [] }: TypedValue, field: string): string {
  switch (type) {
    case "defined":
      return data;
    case "hex":
      return withoutDots(data);
    case "text":
      return data && `'${data}'`;
    case "routes":
      return routes
        .map((route, index) => routeText(route, `${field}[${index}]`))
        .filter(Boolean)
        .join(", ");
    case "sub-options":
      return subOptions
        .map((one, index) => (one.code || one.data) && subOptionAsHex(one, `${field}[${index}]`))
        .join("");
    default:
      return valueAsHex(type, data, field);
  }
}

/** People also separate addresses with spaces or semicolons. Any other text stays as it is. */
function withCommas(data: string): string {
  const parts = data.split(/[\s;]+/).filter(Boolean);
  const areAddresses = parts.every((part) => isAddress(part) || addressIn(part, 6) !== undefined);
  return areAddresses ? parts.join(", ") : data;
}

/** The option as a command takes it. A wrong value is reported at `field`, or at one of its rows. */
export function writtenOption(edited: EditedOption, field: string): OptionData {
  const { type, routes, subOptions, hasField, ...option } = edited;
  if (hasField && option.data) return { ...option, data: withCommas(`${option.data}`) };
  if (!type) return option;
  const isOctets = type !== "defined" && type !== "routes";
  return {
    ...option,
    "csv-format": isOctets ? false : option["csv-format"] || undefined,
    data: dataOf({ type, data: `${option.data ?? ""}`.trim(), routes, subOptions }, field),
  };
}
