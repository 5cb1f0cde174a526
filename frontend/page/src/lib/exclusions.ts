// The configuration has no exclusions, only gaps between pools. A form joins the pools around each
// gap, shows the gap as an exclusion, and splits them again when it saves.

import type { AddressPool, Family } from "../api/types";
import { addressText, overlap, rangeIn, rangeText, without } from "./address_range";
import { FieldError } from "./field_errors";
import { isSame } from "./object_diff";

export interface PoolLayout {
  pools: AddressPool[];
  exclusions: string[];
}

/** Pools with different settings stay apart, because their gap belongs to neither. */
export function joinPools(written: AddressPool[], family: Family): PoolLayout {
  const ranges = written.map(({ pool }) => rangeIn(pool, family));
  const { pools, exclusions }: PoolLayout = { pools: [], exclusions: [] };
  for (const [index, pool] of written.entries()) {
    const previous = pools.at(-1);
    const [below, above] = [previous && rangeIn(previous.pool, family), ranges[index]];
    if (previous && below && above && isSame({ ...previous, pool: "" }, { ...pool, pool: "" })) {
      const gap = { first: below.last + 1n, last: above.first - 1n };
      if (gap.first <= gap.last && !ranges.some((other) => overlap(other, gap))) {
        previous.pool = rangeText({ first: below.first, last: above.last }, family);
        const isSingle = gap.first === gap.last;
        exclusions.push(isSingle ? addressText(gap.first, family) : rangeText(gap, family));
        continue;
      }
    }
    pools.push({ ...pool });
  }
  return { pools, exclusions };
}

/** Cuts the exclusions out of a pool. A pool that they do not touch stays as it was typed. */
function partsOf(pool: string, exclusions: string[], family: Family): string[] {
  const range = rangeIn(pool, family);
  const gaps = exclusions.flatMap((text) => rangeIn(text, family) ?? []);
  if (!range || !gaps.some((gap) => overlap(range, gap))) return [pool];
  return without(range, gaps).map((part) => rangeText(part, family));
}

/** The path of each pool's first part, by which the frontend's errors find their field. */
export function poolPaths({ pools, exclusions }: PoolLayout, family: Family): string[] {
  let next = 0;
  return pools.map(({ pool }) => {
    const path = `pools[${next}]`;
    next += partsOf(pool, exclusions, family).length || 1;
    return path;
  });
}

const RANGE_EXPECTED = "a first and a last address with a hyphen between them";

/** Throws a FieldError for an exclusion that is probably mistyped. */
export function checkExclusions(exclusions: string[], subnet: string, family: Family): void {
  const whole = rangeIn(subnet, family);
  for (const [index, text] of exclusions.entries()) {
    if (text.trim() === "") continue;
    const [field, gap] = [`exclusions[${index}]`, rangeIn(text, family)];
    if (!gap)
      throw new FieldError(field, `expected one IPv${family} address, or ${RANGE_EXPECTED}`);
    if (whole && without(gap, [whole]).length > 0)
      throw new FieldError(field, `this is not inside the subnet ${subnet}`);
  }
}

/** Each part keeps its pool's settings, and its spelling in `written` if it is there. */
export function splitPools(
  layout: PoolLayout,
  family: Family,
  written: AddressPool[],
): AddressPool[] {
  const spellings = new Map<string, string>();
  for (const { pool } of written) {
    const range = rangeIn(pool, family);
    if (range) spellings.set(rangeText(range, family), pool);
  }
  const paths = poolPaths(layout, family);
  return layout.pools.flatMap((pool, index) => {
    const field = paths[index] ?? "";
    if (layout.exclusions.length > 0 && !rangeIn(pool.pool, family))
      throw new FieldError(field, `expected ${RANGE_EXPECTED}`);
    const parts = partsOf(pool.pool, layout.exclusions, family);
    if (parts.length === 0)
      throw new FieldError(field, "the exclusions leave nothing of this pool");
    return parts.map((part) => ({ ...pool, pool: spellings.get(part) ?? part }));
  });
}
