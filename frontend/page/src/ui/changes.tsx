// Shows how a change or a revision alters the objects of the configuration.

import type { ObjectChange } from "../api/types";
import { visible } from "../lib/format";
import { objectDiff } from "../lib/object_diff";
import { Badge, Empty, Text } from "./basics";

const MARKS = { added: "+ ", removed: "− ", same: "  " };

function Change({ change }: { change: ObjectChange }) {
  const { before, after } = change;
  const tagsDiffer =
    before && after && `${before["server-tags"] ?? "all"}` !== `${after["server-tags"] ?? "all"}`;
  const shown = (side: ObjectChange["before"]) => (tagsDiffer ? side : side?.value);
  return (
    <div class="change">
      <p>
        {!before && <Badge tone="good">added</Badge>}
        {!after && <Badge tone="bad">deleted</Badge>}
        {before && after && <Badge tone="warn">changed</Badge>} DHCPv{change.service.slice(-1)}{" "}
        {change.kind} {change.name && <Text of={change.name} mono />}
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

export function Changes({ changes }: { changes: ObjectChange[] }) {
  if (changes.length === 0) return <Empty>There is no difference.</Empty>;
  return (
    <>
      {changes.map((change, index) => (
        <Change key={index} change={change} />
      ))}
    </>
  );
}
