// Lease times as people type them.

import { FieldError } from "./field_errors";
import { counted } from "./format";

/** RFC 2131 §3.3 and RFC 9915 §7.7. */
export const FOREVER = 0xffff_ffff;

const UNITS = [
  { name: "week", seconds: 604_800, spelling: /^w(eeks?)?$/ },
  { name: "day", seconds: 86_400, spelling: /^d(ays?)?$/ },
  { name: "hour", seconds: 3600, spelling: /^h(rs?|ours?)?$/ },
  { name: "minute", seconds: 60, spelling: /^m(ins?|inutes?)?$/ },
  { name: "second", seconds: 1, spelling: /^s(ecs?|econds?)?$/ },
];

/** Exact, so that saving a form does not change the value. */
export function lifetimeText(seconds: number | undefined): string {
  if (seconds === undefined) return "";
  if (seconds === FOREVER) return "forever";
  const unit = UNITS.find((one) => seconds % one.seconds === 0 && seconds / one.seconds < 1000);
  return unit && seconds > 0 ? counted(seconds / unit.seconds, unit.name) : `${seconds} seconds`;
}

/** Only 0 needs no unit. Returns undefined for an empty field. */
export function lifetimeIn(field: string, typed: string): number | undefined {
  const text = typed.trim().toLowerCase().replace(/^0+$/, "0 s");
  if (text === "") return undefined;
  if (/^\d+(\.\d+)?$/.test(text))
    throw new FieldError(field, `add a unit, as in ${text} seconds, ${text} hours or ${text} days`);
  if (["forever", "infinite", "unlimited"].includes(text)) return FOREVER;
  let total = 0;
  const rest = text.replace(/(\d+(?:\.\d+)?)\s*([a-z]+),?\s*/gy, (_, count, word) => {
    total += count * (UNITS.find(({ spelling }) => spelling.test(word))?.seconds ?? Number.NaN);
    return "";
  });
  if (rest === "" && total <= FOREVER) return Math.round(total);
  throw new FieldError(field, "expected a time such as 30 minutes, 12 hours, 8 days or forever");
}
