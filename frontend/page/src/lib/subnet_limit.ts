// The subnets to which an account or a token is limited, as texts of a form and of a table.

import type { SubnetLimit } from "../api/types";

export type LimitTexts = Record<"subnets" | "networks", string>;

const itemsIn = (text: string, separator: RegExp) =>
  text
    .split(separator)
    .map((item) => item.trim())
    .filter(Boolean);

export function textsOf(limit: SubnetLimit = {}): LimitTexts {
  // A failover can leave a limit without entries, but empty fields mean all subnets.
  if (limit.subnets?.length === 0 && !limit["shared-networks"]?.length) {
    return { subnets: "none", networks: "" };
  }
  return {
    subnets: (limit.subnets ?? []).join(", "),
    networks: (limit["shared-networks"] ?? []).join(", "),
  };
}

/** Returns nothing if both fields are empty. */
export function limitIn({ subnets, networks }: LimitTexts): SubnetLimit | undefined {
  const limit = { subnets: itemsIn(subnets, /[\s,]+/), "shared-networks": itemsIn(networks, /,/) };
  return limit.subnets.length + limit["shared-networks"].length > 0 ? limit : undefined;
}

export function limitText({ subnets, "shared-networks": networks = [] }: SubnetLimit): string {
  return subnets ? [...subnets, ...networks].join(", ") || "none" : "all";
}
