// Warns that this frontend does not hear the clients of a subnet, and offers to serve their link.

import { rememberedInterfaces, serveInterface } from "../api/interfaces";
import { useFeatures } from "../api/session";
import { unservedSubnetsOf } from "../api/status";
import type { Cluster } from "../api/types";
import { refreshAll } from "../api/use_query";
import { Notice, Only, Text } from "./basics";
import { ConfirmDialog, DialogButton } from "./dialog";

export function ownUnservedSubnets({ members, "server-name": own }: Cluster): string[] {
  return members.filter(({ name }) => name === own).flatMap(unservedSubnetsOf);
}

/** Renders nothing if the frontend does not report this subnet. */
export function UnheardSubnet({ prefix }: { prefix: string }) {
  const features = useFeatures();
  const start = ` ${prefix} on `;
  const text = ownUnservedSubnets(features.cluster).find((one) => one.includes(start));
  const name = text?.split(start)[1]?.split(/,|\.? /)[0];
  if (!text || !name) return null;
  const family = prefix.includes(":") ? 6 : 4;
  const canServe = text.includes("does not listen") && rememberedInterfaces(features, family);
  return (
    <Notice tone="bad">
      <strong>This frontend does not hear the subnet's clients: </strong>
      <Text of={text} />.{" "}
      {canServe && (
        <Only for="admin">
          <DialogButton text={`Serve ${name}`}>
            {(close) => (
              <ConfirmDialog
                title="Serve an interface"
                confirm="Serve"
                action={() => serveInterface(name, family).then(refreshAll)}
                onClose={close}
              >
                <p>
                  This host will answer DHCPv{family} clients on <Text of={name} />. Make sure that
                  no other DHCP server does.
                </p>
              </ConfirmDialog>
            )}
          </DialogButton>
        </Only>
      )}
    </Notice>
  );
}
