// Compares two versions of a configuration object, as lines that resemble YAML.

import { diffArrays } from "diff";

/** Beyond this many changed lines, the comparison shows the old and the new object whole. */
const EDITS_MAX = 1000;

export interface DiffLine {
  change: "added" | "removed" | "same";
  text: string;
}

function linesOf(value: unknown): string[] {
  if (value === null || typeof value !== "object") return [`${value}`];
  if (Array.isArray(value)) {
    return value.flatMap((item) => linesOf(item).map((line, i) => (i === 0 ? "- " : "  ") + line));
  }
  return Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([key, item]) => {
      const lines = linesOf(item);
      if (item === null || typeof item !== "object") return [`${key}: ${lines[0]}`];
      return lines.length === 0 ? [] : [`${key}:`, ...lines.map((line) => `  ${line}`)];
    });
}

/** Pass undefined for an object that does not exist. */
export function objectDiff(before: unknown, after: unknown): DiffLine[] {
  const old = before === undefined ? [] : linesOf(before);
  const fresh = after === undefined ? [] : linesOf(after);
  const parts = diffArrays(old, fresh, { maxEditLength: EDITS_MAX }) ?? [
    { value: old, removed: true, added: false },
    { value: fresh, removed: false, added: true },
  ];
  return parts.flatMap(({ value, added, removed }) =>
    value.map(
      (text): DiffLine => ({ change: added ? "added" : removed ? "removed" : "same", text }),
    ),
  );
}

export function isSame(one: unknown, other: unknown): boolean {
  return linesOf(one).join("\n") === linesOf(other).join("\n");
}
