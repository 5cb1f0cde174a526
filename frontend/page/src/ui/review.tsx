// Every change of the configuration takes this way: a dry run, a look at its difference, and then
// the same command for real.

import { useState } from "preact/hooks";
import { type Command, send, WRITE_TIMEOUT_MS } from "../api/client";
import type { ObjectChange } from "../api/types";
import { Notice, Text } from "./basics";
import { Changes } from "./changes";
import { ConfirmDialog } from "./dialog";
import { announce } from "./toast";

interface Outcome {
  changes?: ObjectChange[];
  /** Only a change under config-control has one. */
  revision?: number;
  "in-use"?: boolean;
  subnets?: { id: number }[];
}

export interface Proposal extends Command {
  /** The object as the form read it. A dry run shows none while the object is only in the file. */
  before?: unknown;
  /** The change goes to a hosts database, which all frontends read, and which has no revisions. */
  inHostsDatabase?: boolean;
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
  const remark = answer.text.replace(
    /^The dry run found no error\.( The command would change .*?objects?\.)?/,
    "",
  );
  return { proposal, dryRun: answer.arguments, remark: remark.trim() };
}

async function apply({ proposal, dryRun }: Reviewed, comment: string): Promise<void> {
  const guard = dryRun.revision === undefined ? {} : { "base-revision": dryRun.revision, comment };
  const command = { ...proposal, arguments: { ...proposal.arguments, ...guard } };
  const { text, arguments: outcome, result } = await send<Outcome>(command, WRITE_TIMEOUT_MS);
  if (result !== 0 || outcome["in-use"] === false) announce(text, "warn");
  else announce(outcome.revision ? `Applied as revision ${outcome.revision}.` : text);
  location.hash = proposal.next(outcome);
}

export function ReviewDialog({ reviewed, onClose }: { reviewed: Reviewed; onClose: () => void }) {
  const [comment, setComment] = useState("");
  const { proposal, dryRun, remark } = reviewed;
  const fromFile = proposal.before === undefined ? null : { value: proposal.before };
  const changes = (dryRun.changes ?? []).map((change, _, all) =>
    all.length === 1 ? { ...change, before: change.before ?? fromFile } : change,
  );
  return (
    <ConfirmDialog
      title="Review the change"
      confirm={changes.length > 0 ? "Apply" : undefined}
      action={() => apply(reviewed, comment)}
      onClose={onClose}
    >
      <Changes changes={changes} />
      {remark && (
        <Notice tone="warn">
          <Text of={remark} />
        </Notice>
      )}
      {changes.some(({ kind, after }) => kind === "subnet" && !after) && (
        <Notice tone="warn">
          Clients cannot renew their leases in a deleted subnet, unless the frontends' files have it
          too.
        </Notice>
      )}
      {dryRun.revision === undefined && !proposal.inHostsDatabase && changes.length > 0 && (
        <Notice tone="warn">
          <strong>This changes only this frontend, and only until its next reload.</strong> To
          change the whole cluster for good, switch on <code>config-control</code> in each
          frontend's file.
        </Notice>
      )}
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
