// The small building blocks of all views.

import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { CommandError } from "../api/client";
import { familiesOf, may, useFeatures } from "../api/session";
import type { Family } from "../api/types";
import type { Query } from "../api/use_query";
import { isoTime, percent, relative, sentence, visible } from "../lib/format";
import { link } from "../lib/route";

export type Tone = "good" | "warn" | "bad" | "plain";

interface Parent {
  children?: ComponentChildren;
}

/** Text from a client or a user. Its direction cannot affect the text around it. */
export function Text({ of, mono }: { of?: string; mono?: boolean }) {
  if (!of) return <span class="muted">–</span>;
  return <bdi class={mono ? "mono" : undefined}>{visible(of)}</bdi>;
}

export function Time({ at }: { at: number }) {
  if (at === Infinity) return <>never</>;
  return (
    <time dateTime={isoTime(at)} title={new Date(at * 1000).toLocaleString()}>
      {relative(at)}
    </time>
  );
}

export function Badge({ tone, children }: Parent & { tone: Tone }) {
  return <span class={`badge ${tone}`}>{children}</span>;
}

export function Notice({ tone, children }: Parent & { tone: Tone }) {
  return (
    <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : undefined}>
      {children}
    </div>
  );
}

export function Problem({ error }: { error: CommandError }) {
  return (
    <Notice tone="bad">
      {error.failure === "forbidden" && <strong>You may not do this. </strong>}
      <Text of={sentence(error.message)} />
    </Notice>
  );
}

/** The heading of a view, which also names the browser's tab. `children` are its actions. */
export function Heading({
  title,
  about,
  children,
}: Parent & { title: string; about?: ComponentChildren }) {
  useEffect(() => {
    document.title = `${visible(title)} · Leasehold`;
  }, [title]);
  return (
    <div class="heading">
      <div>
        <h1>
          <Text of={title} />
        </h1>
        {about && <p class="muted">{about}</p>}
      </div>
      <div class="actions">{children}</div>
    </div>
  );
}

export function Card({
  title,
  actions,
  children,
}: Parent & { title: string; actions?: ComponentChildren }) {
  return (
    <section class="card" aria-label={title}>
      <div class="card-head">
        <h2>{title}</h2>
        <div class="actions">{actions}</div>
      </div>
      {children}
    </section>
  );
}

export function Tile({
  label,
  value,
  children,
}: Parent & { label: string; value: ComponentChildren }) {
  return (
    <div class="tile">
      <dt>{label}</dt>
      <dd class="figure">{value}</dd>
      <dd class="muted">{children}</dd>
    </div>
  );
}

export function Empty({ children }: Parent) {
  return <p class="empty">{children}</p>;
}

/** Shows a query's data, and its error. The page's banner reports a frontend that is gone. */
export function Loaded<T>({
  query,
  children,
}: {
  query: Query<T>;
  children: (data: T) => ComponentChildren;
}) {
  const { data, error } = query;
  return (
    <>
      {error && (error.failure !== "gone" || data === undefined) && <Problem error={error} />}
      {data !== undefined && children(data)}
      {data === undefined && !error && <p class="empty loading">Loading…</p>}
    </>
  );
}

export function Meter({ part }: { part: number }) {
  const tone = part >= 0.95 ? "bad" : part >= 0.8 ? "warn" : "good";
  return (
    <span class="meter">
      <span class={`bar ${tone}`} aria-hidden="true">
        <span style={{ width: `${Math.min(part, 1) * 100}%` }} />
      </span>
      <span class="value">{percent(part)}</span>
    </span>
  );
}

/** Links of which one is current. */
export function Choice({
  label,
  options,
}: {
  label: string;
  options: [text: string, href: string, current: boolean][];
}) {
  return (
    <nav class="choice" aria-label={label}>
      {options.map(([text, href, current]) => (
        <a key={href} href={href} aria-current={current ? "true" : undefined}>
          {text}
        </a>
      ))}
    </nav>
  );
}

export function FamilyChoice({ path, family }: { path: string; family: Family }) {
  const served = familiesOf(useFeatures());
  if (served.length < 2) return null;
  return (
    <Choice
      label="Address family"
      options={served.map((each) => [`IPv${each}`, link(path, { family: each }), each === family])}
    />
  );
}

/** Hides what the user's role may not do. */
export function Only({ for: role, children }: Parent & { for: "operator" | "admin" }) {
  return <>{may(useFeatures(), role) && children}</>;
}

/** Tells a user before they fill in a form that their role may not send it. */
export function RoleNotice({ needs }: { needs: "operator" | "admin" }) {
  const features = useFeatures();
  if (may(features, needs)) return null;
  return (
    <Notice tone="warn">
      This change needs the role <strong>{needs}</strong>, and you have{" "}
      <strong>{features.role}</strong>.
    </Notice>
  );
}
