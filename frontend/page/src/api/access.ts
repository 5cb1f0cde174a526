// Logs in and out, and changes accounts. The session is in cookies that scripts cannot read.

import { duration, sentence } from "../lib/format";
import {
  type Answer,
  answerOf,
  asCommandError,
  CommandError,
  post,
  type Reply,
  reasonOf,
  replaceSession,
  send,
  sessionBegins,
  sessionEnds,
  WRITE_TIMEOUT_MS,
} from "./client";
import type { Features, Json } from "./types";

/** RFC 7617 §2.1 */
function basic(user: string, password: string): string {
  return `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(`${user}:${password}`)))}`;
}

/** Throws unless a request with a password has succeeded. `wrong` explains the status 401. */
function expectAccepted(reply: Reply, wrong: string): void {
  if (reply.status === 401) throw new CommandError("failed", wrong);
  if (reply.status === 429 && reply.retryAfterS > 0) {
    const wait = duration(reply.retryAfterS);
    throw new CommandError("failed", `Too many wrong passwords. Try again in ${wait}.`);
  }
  if (answerOf(reply).result !== 0) throw new CommandError("failed", reasonOf(reply));
}

async function openSession(user: string, password: string): Promise<Reply> {
  const reply = await post({ path: "session/log-in", authorization: basic(user, password) });
  expectAccepted(reply, "The user name or the password is wrong.");
  return reply;
}

export async function logIn(user: string, password: string): Promise<void> {
  const { body } = await openSession(user, password);
  sessionBegins(body["only-this-frontend"] ? basic(user, password) : undefined);
}

/** Throws if the browser may still have its session. */
export function logOut(): Promise<void> {
  return replaceSession(async () => {
    const reply = await post({ path: "session/log-out" });
    // Unlike a proxy's 503, that of a frontend clears the cookies.
    const isPartial = reply.body.result === 503;
    if (!isPartial && reply.status !== 401) answerOf(reply);
    sessionEnds(
      isPartial
        ? { tone: "warn", text: sentence(reasonOf(reply)) }
        : { tone: "good", text: "You have logged out." },
    );
  });
}

/** A new password ends all sessions of its account, so the page opens another. */
export function changePassword(caller: Features, current: string, password: string): Promise<void> {
  return replaceSession(async () => {
    const reply = await post({
      command: { command: "password-set", arguments: { password } },
      authorization: basic(caller.user, current),
    });
    expectAccepted(reply, "The current password is wrong.");
    if (caller["authenticated-by"] !== "session") return;
    await openSession(caller.user, password).catch(() =>
      sessionEnds({ tone: "good", text: "Your password has changed. Log in with the new one." }),
    );
  });
}

const LINK_KEY = "leasehold-link";

/** Leaves the page for the provider of single sign-on. */
export async function beginSignOn(): Promise<void> {
  const reply = await post({ path: "session/begin-sign-on" });
  answerOf(reply);
  goToProvider(reply.body.url ?? "");
}

function goToProvider(url: string): void {
  sessionStorage.setItem(LINK_KEY, location.hash);
  location.assign(url);
}

export function isBackFromProvider(): boolean {
  return new URLSearchParams(location.search).has("state");
}

/** Hands the provider's answer to the frontend, and takes it out of the browser's history. */
export async function endSignOn(): Promise<void> {
  const query = location.search;
  history.replaceState(null, "", location.pathname + (sessionStorage.getItem(LINK_KEY) ?? ""));
  sessionStorage.removeItem(LINK_KEY);
  const reply = await post({ path: `session/end-sign-on${query}` });
  answerOf(reply);
  if (reply.body.url) {
    // The provider has refused a scope. The page keeps waiting until the browser has left it.
    goToProvider(reply.body.url);
    return new Promise(() => {});
  }
  sessionBegins();
}

/** Changes an account or a token. A name that is unknown, or taken, is a plain failure. */
export async function change<T>(command: string, args: Json): Promise<Answer<T>> {
  const answer = await send<T>({ command, arguments: args }, WRITE_TIMEOUT_MS).catch((thrown) => {
    const error = asCommandError(thrown);
    throw error.failure === "conflict" ? new CommandError("failed", error.message) : error;
  });
  if (answer.result !== 0) throw new CommandError("failed", answer.text);
  return answer;
}

/** Confirms a change, with the warnings of its answer. */
export function outcomeOf(answer: Answer<unknown>, done: string): [string, "good" | "warn"] {
  const { warnings } = (answer.arguments ?? {}) as { warnings?: string[] };
  return warnings ? [[done, ...warnings].join(" "), "warn"] : [done, "good"];
}
