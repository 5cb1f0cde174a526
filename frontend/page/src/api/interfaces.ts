// The interfaces of the host whose frontend served the page.

import { ask } from "./client";
import type { Family, Features, ServiceFeatures } from "./types";

interface ListedInterface {
  name: string;
  "flag-loopback": boolean;
  "flag-up": boolean;
  /** By either family. */
  "in-use": boolean;
  networks: string[];
}

export interface HostInterface {
  name: string;
  isServed: boolean;
  /** Its addresses with their prefix lengths, such as 192.0.2.2/24, except link-local ones. */
  networks: string[];
}

export const addressesOf = ({ networks }: HostInterface) =>
  networks.map((one) => one.replace(/\/.*/, ""));

/** Undefined without `remember-interfaces`. */
export function rememberedInterfaces(features: Features, family: Family): string[] | undefined {
  const service: (ServiceFeatures & { "remembered-interfaces"?: string[] }) | undefined =
    features.services[`dhcp${family}`];
  return service?.["remembered-interfaces"];
}

/** Lists the interfaces on which clients or relays can be. */
export async function loadInterfaces(family: Family): Promise<HostInterface[]> {
  const features = await ask<Features>("features-get");
  const { interfaces } = await ask<{ interfaces: ListedInterface[] }>("interface-list");
  const isChosen = (name: string, of: Family) =>
    !!rememberedInterfaces(features, of)?.includes(name);
  return interfaces
    .filter((one) => one["flag-up"] && !one["flag-loopback"])
    .map(({ name, networks, "in-use": isInUse }) => ({
      name,
      isServed: isInUse && (isChosen(name, family) || !isChosen(name, family === 4 ? 6 : 4)),
      networks: networks.filter(
        (network) =>
          network.includes(":") === (family === 6) && !/^(fe80:|169\.254\.)/.test(network),
      ),
    }));
}

/** Adds it to the remembered ones. Does nothing where only the file names interfaces. */
export async function serveInterface(name: string, family: Family): Promise<void> {
  const before = rememberedInterfaces(await ask<Features>("features-get"), family);
  if (before) await ask("interface-set", { interfaces: [...new Set([...before, name])] }, family);
}

export async function forgetInterface(name: string, family: Family): Promise<void> {
  const before = rememberedInterfaces(await ask<Features>("features-get"), family) ?? [];
  await ask("interface-set", { interfaces: before.filter((one) => one !== name) }, family);
}
