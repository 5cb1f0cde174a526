// All settings of a subnet, as pairs of a name and a text. A keyword that has no name here is shown
// as it was written, so that none is missing.

import type { Commented, Family, Subnet } from "../api/types";
import { joinPools } from "../lib/exclusions";
import { duration } from "../lib/format";
import { optionName } from "./option_rows";

/** The answer of pool-get. */
export interface WrittenSubnet {
  subnet?: Subnet;
  "valid-lifetime": number;
  "shared-network-classes"?: string[];
}

type Fact = [name: string, text: string];
type Guarded = Commented & Pick<Subnet, "client-class" | "client-classes">;

/** A client must be in one of these. `client-class` is the older keyword. */
export const classesOf = (object: Guarded) =>
  object["client-classes"]?.length
    ? object["client-classes"]
    : [object["client-class"] ?? ""].filter(Boolean);

function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(textOf).join(", ");
  if (value === null || typeof value !== "object") return `${value ?? ""}`;
  return settingsOf(value)
    .map(([key, text]) => `${key}: ${text}`)
    .join("; ");
}

const settingsOf = (object: object, shown: string[] = []): Fact[] =>
  Object.entries(object)
    .filter(([key]) => !shown.includes(key))
    .map(([key, value]): Fact => [key, textOf(value)])
    .filter(([, text]) => text !== "");

const NAMED = ["client-class", "client-classes", "option-data"];

const optionsOf = (object: Commented): Fact[] =>
  (object["option-data"] ?? []).map((one) => [
    `Option ${optionName(one)}`,
    `${one.data ?? ""}${onlyFor(one)}${remarks(settingsOf(one, [...NAMED, "name", "code", "data"]))}`,
  ]);

const onlyFor = (object: Guarded) =>
  classesOf(object).length > 0 ? ` for ${classesOf(object).join(", ")}` : "";

const remarks = (facts: Fact[]) =>
  facts.length > 0 ? ` (${facts.map(([name, text]) => `${name}: ${text}`).join("; ")})` : "";

const poolText = (range: string, pool: Guarded, shown: string[]) =>
  range + onlyFor(pool) + remarks([...optionsOf(pool), ...settingsOf(pool, [...NAMED, ...shown])]);

export function factsOf(written: WrittenSubnet, family: Family): Fact[] {
  const subnet = written.subnet ?? { subnet: "" };
  const lifetime = written["valid-lifetime"];
  const { pools, exclusions } = joinPools(subnet.pools ?? [], family);
  const guards: Fact[] = [
    ["Only for the classes", classesOf(subnet).join(", ")],
    ["Its shared network is only for", textOf(written["shared-network-classes"])],
  ];
  return [
    ...guards.filter(([, classes]) => classes),
    ...pools.map((one): Fact => ["Pool", poolText(one.pool, one, ["pool"])]),
    ...exclusions.map((range): Fact => ["Exclusion", range]),
    ...(subnet["pd-pools"] ?? []).map((one): Fact => {
      const range = `${one.prefix}/${one["prefix-len"]} in /${one["delegated-len"]}`;
      return ["Prefix pool", poolText(range, one, ["prefix", "prefix-len", "delegated-len"])];
    }),
    ["Lease time", lifetime === 0xffff_ffff ? "for ever" : duration(lifetime)],
    ...optionsOf(subnet),
    ...settingsOf(subnet, [
      ...NAMED,
      "id",
      "subnet",
      "comment",
      "pools",
      "pd-pools",
      "valid-lifetime",
    ]),
  ];
}
