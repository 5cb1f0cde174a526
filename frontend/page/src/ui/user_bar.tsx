// The top line of the page: who the user is, the views about access, and the way out.

import { logOut } from "../api/access";
import { asCommandError, keepsPassword, sessionEnds } from "../api/client";
import { may } from "../api/session";
import type { Features } from "../api/types";
import { sentence } from "../lib/format";
import { link } from "../lib/route";
import { Text } from "./basics";
import { announce } from "./toast";

/** The next user starts at the overview, because the current view may be closed to them. */
export function leave(): void {
  logOut()
    .catch((error) => {
      const text = `You may still be logged in. ${sentence(asCommandError(error).message)}`;
      if (keepsPassword()) sessionEnds({ tone: "warn", text });
      else announce(text, "bad");
    })
    .finally(() => location.replace(link("")));
}

export function UserBar({ features, section }: { features?: Features; section?: string }) {
  // The empty line keeps the page from jumping when the first answer comes.
  if (!features) return <div class="user-bar" />;
  const administers = may(features, "admin") && features["audit-trail"];
  const entry = (path: string, title: string) => (
    <a href={link(path)} aria-current={path === section ? "page" : undefined}>
      {title}
    </a>
  );
  return (
    <nav class="user-bar" aria-label="Access">
      {features.user && <Text of={features.user} />}
      {features["has-account"] && entry("my-account", "My account")}
      {administers && entry("accounts", "Accounts")}
      {administers && entry("audit", "Audit trail")}
      {(["session", "sign-on"].includes(features["authenticated-by"]) || keepsPassword()) && (
        <button type="button" class="quiet" onClick={leave}>
          Log out
        </button>
      )}
    </nav>
  );
}
