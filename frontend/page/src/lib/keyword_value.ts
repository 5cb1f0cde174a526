// The value of a keyword as the text of its field, and back.

import type { Keyword } from "../api/settings";
import { listCell, listIn } from "./csv";
import { FieldError } from "./field_errors";
import { lifetimeIn, lifetimeText } from "./lifetime";

export const takesUnits = ({ name }: Keyword) => /-(lifetime|timer|period)$/.test(name);

export function keywordText(keyword: Keyword, value: unknown): string {
  const text = Array.isArray(value) ? listCell(value) : `${value ?? ""}`;
  return takesUnits(keyword) && /^\d+$/.test(text) ? lifetimeText(Number(text)) : text;
}

function numberIn({ name, type }: Keyword, text: string): number {
  if ((type === "real" ? /^-?\d*\.?\d+$/ : /^-?\d+$/).test(text)) return Number(text);
  const wanted = type === "real" ? "a number such as 0.5" : "a whole number";
  throw new FieldError(name, `expected ${wanted}`);
}

/** Returns undefined for an empty field. The frontend checks ranges and words. */
export function keywordValue(keyword: Keyword, typed: string): unknown {
  const { name, type, words } = keyword;
  const text = typed.trim();
  if (text === "") return undefined;
  if (type === "boolean") return text === "true";
  if (type === "text-list") return listIn(text);
  if (words?.includes(text)) return text;
  if (takesUnits(keyword)) return lifetimeIn(name, text);
  return type === "integer" || type === "real" ? numberIn(keyword, text) : text;
}

export function matchesFilter({ name, help }: Keyword, filter: string): boolean {
  const text = `${name} ${help}`.toLowerCase();
  return filter
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}
