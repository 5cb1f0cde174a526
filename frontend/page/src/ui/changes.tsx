// Shows how a change or a revision alters the objects of the configuration.

import type { ChangeCount, ObjectChange } from "../api/types";
import { objectTitle, summaryText } from "../lib/change_summary";
import { visible } from "../lib/format";
import { objectDiff } from "../lib/object_diff";
import { link } from "../lib/route";
import { Badge, Empty, Text } from "./basics";

const MARKS = { added: "+ ", removed: "− ", same: "  " };

const PER_TAG = ["global-parameter", "option", "option-def"];

function historyOf({ service, kind, name, before, after }: ObjectChange): string {
  const tag = PER_TAG.includes(kind) ? (after ?? before)?.["server-tags"]?.[0] : undefined;
  return link("revisions", { service, kind, name, "server-tag": tag });
}

/** `asStored` sets the mark. */
type ShownChange = ObjectChange & { isStored?: boolean };

function Effect({ before, after, isStored }: ShownChange) {
  if (before && after) return <Badge tone="warn">changed</Badge>;
  if (after) return <Badge tone="good">{isStored ? "stored" : "added"}</Badge>;
  return <Badge tone="bad">{isStored ? "no longer stored" : "deleted"}</Badge>;
}

function Change({ change, links }: { change: ShownChange; links?: boolean }) {
  const title = <Text of={objectTitle(change)} />;
  const { before, after } = change;
  const tagsDiffer =
    before && after && `${before["server-tags"] ?? "all"}` !== `${after["server-tags"] ?? "all"}`;
  const shown = (side: ObjectChange["before"]) => (tagsDiffer ? side : side?.value);
  return (
    <div class="change">
      <p>
        <Effect {...change} />{" "}
        {links ? (
          <a href={historyOf(change)} title="Show all its changes">
            {title}
          </a>
        ) : (
          title
        )}
      </p>
      <pre>
        {objectDiff(shown(before), shown(after)).map(({ change, text }, index) => (
          <span key={index} class={change}>
            {MARKS[change]}
            <bdi dir="ltr">{visible(text)}</bdi>
          </span>
        ))}
      </pre>
    </div>
  );
}

export function Summary({ of: summary }: { of: ChangeCount[] }) {
  if (summary.length === 0) return null;
  return (
    <p>
      <strong>
        <Text of={summaryText(summary)} />
      </strong>
    </p>
  );
}

/** With `links`, each object leads to its history. */
export function Changes({ changes, links }: { changes: ShownChange[]; links?: boolean }) {
  if (changes.length === 0) return <Empty>There is no difference.</Empty>;
  return (
    <>
      {changes.map((change, index) => (
        <Change key={index} change={change} links={links} />
      ))}
    </>
  );
}
