// Explains a device that leaves no trace: the frontend never hears it, so it logs no refusal.

import { loadInterfaces } from "../api/interfaces";
import { familiesOf, isLimited, useFeatures } from "../api/session";
import type { Family } from "../api/types";
import { useQuery } from "../api/use_query";
import { link } from "../lib/route";
import { Text } from "./basics";

const NAMED_MAX = 5;

async function loadUnserved(family: Family) {
  return (await loadInterfaces(family))
    .filter(({ isServed, networks }) => !isServed && networks.length > 0)
    .map(({ name, networks }) => ({ family, text: `DHCPv${family} on ${name} (${networks[0]})` }));
}

/** Renders nothing if the host serves all its interfaces, or the user may not list them. */
export function UnservedInterfaces() {
  const features = useFeatures();
  const families = isLimited(features) ? [] : familiesOf(features);
  const { data = [] } = useQuery(families, 15, async () =>
    (await Promise.all(families.map(loadUnserved))).flat(),
  );
  if (!data[0]) return null;
  const named = data.slice(0, NAMED_MAX).map(({ text }) => text);
  return (
    <>
      This host does not serve <Text of={named.join(", ")} />
      {data.length > NAMED_MAX && " and more"}, so it does not hear those clients.{" "}
      <a href={link("setup", { family: data[0].family })}>Show its networks.</a>
    </>
  );
}
