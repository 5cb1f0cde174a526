// Keeps the answer to a query up to date while its view is visible.

import { useEffect, useState } from "preact/hooks";
import { asCommandError, type CommandError } from "./client";

/** The page waits this many times as long as a query took, so that it eases off under load. */
const PAUSE_FACTOR = 30;
const PAUSE_MAX_MS = 60_000;
const RETRY_MS = 3000;
const QUICK_PERIOD_S = 3;

export interface Query<T> {
  /** The last good answer. It stays when a later attempt fails. */
  data?: T;
  error?: CommandError;
}

const refreshes = new EventTarget();

/** Repeats all periodic queries at once, for example after a change. */
export function refreshAll(): void {
  refreshes.dispatchEvent(new Event("refresh"));
}

/**
 * Calls `load` whenever `key` changes, and then every `periodS` seconds. With a period of 0 it
 * calls `load` only until that succeeds, which suits the initial values of a form.
 */
export function useQuery<T>(key: unknown, periodS: number, load: () => Promise<T>): Query<T> {
  const id = JSON.stringify(key);
  const [state, setState] = useState<Query<T> & { id?: string }>({});
  useEffect(() => {
    let timer: number | undefined;
    let latest = 0;
    const run = async () => {
      window.clearTimeout(timer);
      const attempt = ++latest;
      const start = performance.now();
      let next: Query<T>;
      try {
        next = { data: await load() };
      } catch (error) {
        next = { error: asCommandError(error) };
      }
      if (attempt !== latest) return;
      setState((old) => ({ id, data: old.id === id ? old.data : undefined, ...next }));
      if (periodS === 0 && !next.error) return;
      const eased = Math.min(PAUSE_FACTOR * (performance.now() - start), PAUSE_MAX_MS);
      // The quick queries tell whether the frontend is there, and a live trace must stay live.
      const least = next.error ? RETRY_MS : periodS * 1000;
      const wait = Math.max(least, periodS > 0 && periodS <= QUICK_PERIOD_S ? 0 : eased);
      timer = window.setTimeout(() => document.hidden || run(), wait);
    };
    const refresh = () => periodS > 0 && !document.hidden && run();
    run();
    refreshes.addEventListener("refresh", refresh);
    document.addEventListener("visibilitychange", refresh);
    return () => {
      latest++;
      window.clearTimeout(timer);
      refreshes.removeEventListener("refresh", refresh);
      document.removeEventListener("visibilitychange", refresh);
    };
  }, [id, periodS]);
  return state.id === id ? state : {};
}
