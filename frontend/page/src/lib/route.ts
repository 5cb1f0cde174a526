// Each view has a link of the form #/path?name=value.

import { useEffect, useState } from "preact/hooks";

export interface Route {
  path: string;
  params: URLSearchParams;
}

export type Params = Record<string, string | number | null | undefined>;

export function link(path: string, params: Params = {}): string {
  const query = Object.entries(params)
    .filter(([, value]) => value != null && value !== "")
    // Colons are allowed in a fragment, and addresses are easier to read with them.
    .map(([name, value]) => `${name}=${encodeURIComponent(`${value}`).replaceAll("%3A", ":")}`);
  return `#/${path}${query.length > 0 ? "?" : ""}${query.join("&")}`;
}

function current(): Route {
  const [, path = "", query = ""] = /^#?\/?([^?]*)\??(.*)$/s.exec(location.hash) ?? [];
  return { path, params: new URLSearchParams(query) };
}

export function useRoute(): Route {
  const [route, setRoute] = useState(current);
  useEffect(() => {
    const follow = () => setRoute(current());
    window.addEventListener("hashchange", follow);
    follow();
    return () => window.removeEventListener("hashchange", follow);
  }, []);
  return route;
}

/** A whole number from a link, or undefined. */
export function numberIn(params: URLSearchParams, name: string): number | undefined {
  const text = params.get(name) ?? "";
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}
