// Numbers, times and names as people read them.

import type { Commented, LeaseType } from "../api/types";

let clockOffsetS = 0;

/** Makes ages independent of the browser's clock. */
export function setServerTime(seconds: number): void {
  const offset = seconds - Date.now() / 1000;
  clockOffsetS = Math.abs(offset) > 5 ? offset : 0;
}

export function now(): number {
  return Date.now() / 1000 + clockOffsetS;
}

export function number(value: number): string {
  return value < 1e9 ? value.toLocaleString("en") : `2^${Math.round(Math.log2(value))}`;
}

export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${number(count)} ${count === 1 ? noun : plural}`;
}

/** Rounds down, so that only a full pool shows 100 %. */
export function percent(part: number): string {
  return part > 0 && part < 0.01 ? "<1\u00a0%" : `${Math.floor(part * 100 + 1e-9)}\u00a0%`;
}

export function duration(seconds: number): string {
  if (seconds < 90) return `${Math.max(Math.round(seconds), 0)} s`;
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`;
  if (seconds < 48 * 3600) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86_400)} days`;
}

export function relative(time: number): string {
  const ahead = time - now();
  if (Math.abs(ahead) < 2) return "just now";
  return ahead > 0 ? `in ${duration(ahead)}` : `${duration(-ahead)} ago`;
}

export function isoTime(time: number): string {
  return new Date(time * 1000).toISOString().replace(".000", "");
}

/** YYYY-MM-DDThh:mm:ss in the browser's time zone, or "" for a time beyond the calendar. */
export function localTime(time: number): string {
  const offsetS = new Date(time * 1000).getTimezoneOffset() * 60;
  return new Date((time - offsetS) * 1000).toJSON()?.slice(0, -5) ?? "";
}

export function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1) + (/[.?]$/.test(text) ? "" : ".");
}

/** Shows the characters that would hide or reorder the text around them. */
export function visible(text: string): string {
  return text.replace(
    /[\p{Cc}\u200b\u2028-\u202e\u2066-\u2069]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Switches usually send their port's name as the circuit id. */
export function octetsAsText(octets: string): string {
  if (!/^([2-7][0-9a-f]:?)+$/.test(octets) || octets.includes("7f")) return octets;
  return String.fromCharCode(...(octets.match(/\w\w/g) ?? []).map((pair) => parseInt(pair, 16)));
}

export function addressOf(lease: { "ip-address": string; "prefix-len"?: number }): string {
  return lease["ip-address"] + (lease["prefix-len"] ? `/${lease["prefix-len"]}` : "");
}

/** A text that sorts addresses as numbers, IPv4 first. */
export function addressOrder(address: string): string {
  const [plain = ""] = address.split("/");
  if (!plain.includes(":")) return `4${plain.replace(/\d+/g, (part) => part.padStart(3, "0"))}`;
  const [head = [], tail = []] = plain.split("::").map((half) => half.split(":"));
  const zeros = Array<string>(Math.max(8 - head.length - tail.length, 0)).fill("");
  return `6${[...head, ...zeros, ...tail].map((group) => group.padStart(4, "0")).join("")}`;
}

export const TYPE_NAMES: Record<LeaseType, string> = {
  V4: "IPv4",
  IA_NA: "IPv6",
  IA_PD: "IPv6 prefixes",
};

export function commentOf(object: Commented): string {
  const comment = object.comment ?? object["user-context"]?.comment;
  return typeof comment === "string" ? comment : "";
}

/** Sets the comment where the object had it, and keeps the rest of its user-context. */
export function withComment<T extends Commented>(object: T, text: string): T {
  if (text === commentOf(object)) return object;
  const context = object["user-context"];
  const comment = text || undefined;
  return context && "comment" in context
    ? { ...object, "user-context": { ...context, comment } }
    : { ...object, comment };
}
