// Sends commands to the frontend that served the page. The browser adds the user's password.

import type { Family, Json } from "./types";

/** A frontend takes few connections, and many pages may be open. */
const PARALLEL_MAX = 2;
const READ_TIMEOUT_MS = 15_000;
export const WRITE_TIMEOUT_MS = 120_000;

export interface Command {
  command: string;
  arguments?: Json;
  family?: Family;
}

export interface Answer<T> {
  result: number;
  text: string;
  arguments: T;
}

/** "gone": no answer came, so a change may or may not have been made. */
export type Failure = "gone" | "forbidden" | "conflict" | "failed";

export class CommandError extends Error {
  constructor(
    readonly failure: Failure,
    message: string,
  ) {
    super(message);
  }
}

export function asCommandError(error: unknown): CommandError {
  return error instanceof CommandError
    ? error
    : new CommandError("failed", error instanceof Error ? error.message : String(error));
}

let running = 0;
const waiting: (() => void)[] = [];

async function inTurn<T>(work: () => Promise<T>): Promise<T> {
  if (running < PARALLEL_MAX) running++;
  else await new Promise<void>((resume) => waiting.push(resume));
  try {
    return await work();
  } finally {
    const next = waiting.shift();
    if (next) next();
    else running--;
  }
}

async function post(command: Command, timeoutMs: number): Promise<[number, unknown]> {
  const service = command.family && [`dhcp${command.family}`];
  try {
    // A relative URL would inherit a password from the address bar, which fetch() refuses.
    const response = await fetch(location.origin + location.pathname, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ command: command.command, service, arguments: command.arguments }),
      signal: AbortSignal.timeout(timeoutMs),
    });
    return [response.status, await response.json()];
  } catch {
    throw new CommandError("gone", "The frontend does not answer.");
  }
}

/** Throws a CommandError unless the result is 0 (done) or 3 (nothing found). */
export async function send<T>(command: Command, timeoutMs = READ_TIMEOUT_MS): Promise<Answer<T>> {
  return answerOf(await inTurn(() => post(command, timeoutMs)));
}

/** Skips the queue, where commands may be waiting for a database that hangs. */
export async function askAtOnce<T>(command: string): Promise<T> {
  return answerOf<T>(await post({ command }, READ_TIMEOUT_MS)).arguments;
}

function answerOf<T>([status, body]: [number, unknown]): Answer<T> {
  const answer = (Array.isArray(body) ? body[0] : body) as Partial<Answer<T>> | null;
  const text = answer?.text ?? "";
  if (status === 401) {
    throw new CommandError("forbidden", "Your password is no longer accepted. Reload the page.");
  }
  if (status === 403) throw new CommandError("forbidden", text.replace(/^Forbidden: /, ""));
  if (answer?.result !== 0 && answer?.result !== 3) {
    throw new CommandError(answer?.result === 4 ? "conflict" : "failed", text || `HTTP ${status}`);
  }
  return { result: answer.result, text, arguments: answer.arguments ?? ({} as T) };
}

/** Returns the arguments of the answer. */
export async function ask<T>(command: string, args?: Json, family?: Family): Promise<T> {
  return (await send<T>({ command, arguments: args, family })).arguments;
}
