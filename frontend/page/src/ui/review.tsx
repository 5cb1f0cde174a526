// Every change of the configuration takes this way: a dry run, a look at its difference, and then
// the same command for real.

import { useState } from "preact/hooks";
import { asCommandError, type Command, send, WRITE_TIMEOUT_MS } from "../api/client";
import type { ChangeCount, Json, ObjectChange } from "../api/types";
import { counted } from "../lib/format";
import { isSame } from "../lib/object_diff";
import { Notice, Text } from "./basics";
import { Changes, Summary } from "./changes";
import { ConfirmDialog } from "./dialog";
import {
  type LeftBehind,
  LeftBehindNotice,
  type LostLeases,
  LostLeasesNotice,
  removeLeftBehind,
} from "./lease_impact";
import { announce } from "./toast";

/** The review folds a longer list of differences. */
const UNFOLDED_MAX = 3;
const MISTAKES_MAX = 10;

interface Mistakes {
  count: number;
  warnings: string[];
}

interface Outcome {
  summary?: ChangeCount[];
  "likely-mistakes"?: Mistakes;
  changes?: ObjectChange[];
  /** Counts the entries of reservation-bulk-apply that have no effect. */
  unchanged?: number;
  /** Only a change under config-control has one. */
  revision?: number;
  "in-use"?: boolean;
  subnets?: { id: number }[];
  "lost-leases"?: LostLeases;
  "left-behind"?: LeftBehind[];
  "needs-confirmation"?: boolean;
}

export interface Proposal extends Command {
  /** The object as the form read it. A dry run shows none while the object is only in the file. */
  before?: unknown;
  /** The change goes to a hosts database, which all frontends read, and which has no revisions. */
  inHostsDatabase?: boolean;
  /** A consequence that the dry run cannot know. */
  warning?: string;
  /** The link to follow afterwards. */
  next: (outcome: Outcome) => string;
}

export interface Reviewed {
  proposal: Proposal;
  dryRun: Outcome;
  remark: string;
}

export async function dryRun(proposal: Proposal): Promise<Reviewed> {
  const command = { ...proposal, arguments: { ...proposal.arguments, "dry-run": true } };
  const answer = await send<Outcome>(command, WRITE_TIMEOUT_MS);
  // The text ends with what `lost-leases` and `left-behind` say in more detail.
  const remark = answer.text
    .replace(/^The dry run found no error\.( The command would change .*?objects?\.)?/, "")
    .replace(/Warning: (the change takes the addresses|DHCPv\d subnet \d+ leaves) .*/, "");
  return { proposal, dryRun: answer.arguments, remark: remark.trim() };
}

async function apply(reviewed: Reviewed, comment: string, removes: boolean): Promise<void> {
  const { proposal, dryRun } = reviewed;
  const guard =
    dryRun.revision === undefined
      ? {}
      : { "base-revision": dryRun.revision, comment: comment || undefined };
  // Only a danger that the review has shown is confirmed. The frontend refuses a new one.
  const confirmation = dryRun["needs-confirmation"] ? { "protect-leases": false } : {};
  const command = { ...proposal, arguments: { ...proposal.arguments, ...guard, ...confirmation } };
  const { text, arguments: outcome, result } = await send<Outcome>(command, WRITE_TIMEOUT_MS);
  if (result !== 0 || outcome["in-use"] === false) announce(text, "warn");
  else announce(outcome.revision ? `Applied as revision ${outcome.revision}.` : text);
  try {
    for (const left of removes ? (outcome["left-behind"] ?? []) : []) await removeLeftBehind(left);
  } catch (error) {
    const why = asCommandError(error).message;
    announce(`The change is made, but some leases or reservations remain: ${why}`, "warn");
  }
  location.hash = proposal.next(outcome);
}

function changesOf({ proposal, dryRun }: Reviewed): ObjectChange[] {
  const [only, ...others] = dryRun.changes ?? [];
  if (!only || others.length > 0 || proposal.before === undefined) return dryRun.changes ?? [];
  // A stored subnet names its shared network, in which a file's subnet is nested instead.
  const network = (only.after?.value as Json | undefined)?.["shared-network-name"];
  const value = network
    ? { ...(proposal.before as Json), "shared-network-name": network }
    : proposal.before;
  const change = { ...only, before: only.before ?? { value } };
  return isSame(change.before.value, change.after?.value) ? [] : [change];
}

/** A single change counts as it is shown: storing a copy of the file's subnet adds no subnet. */
function summaryOf({ summary }: Outcome, changes: ObjectChange[]): ChangeCount[] {
  if (summary && (summary.length > 1 || summary[0]?.count !== 1)) return summary;
  return changes.map((change) => {
    const effect = change.after ? (change.before ? "changed" : "added") : "deleted";
    return { ...change, effect, count: 1 };
  });
}

function MistakesNotice({ count, warnings }: Mistakes) {
  return (
    <Notice tone="warn">
      <strong>This may be a mistake.</strong>
      <ul>
        {warnings.slice(0, MISTAKES_MAX).map((text) => (
          <li key={text}>
            <Text of={text} />
          </li>
        ))}
        {count > MISTAKES_MAX && <li>and {counted(count - MISTAKES_MAX, "more warning")}</li>}
      </ul>
    </Notice>
  );
}

/** A dry run lists only the first changes of a large import, but its summary counts all. */
function Differences({ changes, summary }: { changes: ObjectChange[]; summary: ChangeCount[] }) {
  const [isOpen, setOpen] = useState(false);
  const isPart = summary.reduce((sum, { count }) => sum + count, 0) > changes.length;
  if (changes.length <= UNFOLDED_MAX) return <Changes changes={changes} />;
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        Show {isPart && "the first "}
        {counted(changes.length, "difference")}
      </summary>
      {isOpen && <Changes changes={changes} />}
    </details>
  );
}

export function ReviewDialog({ reviewed, onClose }: { reviewed: Reviewed; onClose: () => void }) {
  const [comment, setComment] = useState("");
  const [removes, setRemoves] = useState(false);
  const { proposal, dryRun, remark } = reviewed;
  const { "lost-leases": lost, "left-behind": left, "likely-mistakes": mistakes } = dryRun;
  const changes = changesOf(reviewed);
  const summary = summaryOf(dryRun, changes);
  return (
    <ConfirmDialog
      title="Review the change"
      confirm={changes.length > 0 ? "Apply" : undefined}
      action={() => apply(reviewed, comment, removes)}
      onClose={onClose}
    >
      <Summary of={summary} />
      {!!dryRun.unchanged && (
        <p>{counted(dryRun.unchanged, "reservation is", "reservations are")} unchanged.</p>
      )}
      {lost && <LostLeasesNotice lost={lost} />}
      {left && (
        <LeftBehindNotice
          left={left}
          removes={removes}
          onChange={dryRun.revision === undefined ? undefined : setRemoves}
        />
      )}
      {mistakes && <MistakesNotice {...mistakes} />}
      {[remark, proposal.warning].filter(Boolean).map((text) => (
        <Notice key={text} tone="warn">
          <Text of={text} />
        </Notice>
      ))}
      {dryRun.revision === undefined && !proposal.inHostsDatabase && changes.length > 0 && (
        <Notice tone="warn">
          <strong>This changes only this frontend, and only until its next reload.</strong> To
          change the whole cluster for good, switch on <code>config-control</code> in each
          frontend's file.
        </Notice>
      )}
      <Differences changes={changes} summary={summary} />
      {dryRun.revision !== undefined && changes.length > 0 && (
        <div class="field">
          <label for="reason">Reason (optional)</label>
          <input
            id="reason"
            dir="auto"
            value={comment}
            onInput={(event) => setComment(event.currentTarget.value)}
          />
        </div>
      )}
    </ConfirmDialog>
  );
}
