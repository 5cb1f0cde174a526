// The fields for passwords, roles, subnets, and the names of accounts and tokens.

import { useId, useState } from "preact/hooks";
import { ROLES, type Role } from "../api/types";
import type { LimitTexts } from "../lib/subnet_limit";
import { type Bound, Field, SelectField } from "./form";

export function NameField({ onValue, ...bound }: Bound) {
  return (
    <Field
      {...bound}
      onValue={(text) => onValue(text.toLowerCase())}
      label="Name"
      hint="Up to 64 of a–z, 0–9 and . _ - @"
      required
    />
  );
}

const RIGHTS: Record<Role, string> = {
  "read-only": "May look, but not make changes.",
  operator: "May change leases and reservations, but not subnets or accounts.",
  admin: "May change everything, including accounts.",
};

export function RoleField({ highest = "admin", ...bound }: Bound & { highest?: Role }) {
  const roles = ROLES.slice(0, ROLES.indexOf(highest) + 1);
  return (
    <SelectField
      {...bound}
      label="Role"
      hint={RIGHTS[bound.value as Role]}
      options={roles.map((role) => [role, role])}
    />
  );
}

/** An admin cannot be limited, so that role has no such fields. */
export function LimitFields({
  role,
  bind,
}: {
  role: string;
  bind: (name: keyof LimitTexts) => Bound;
}) {
  if (role === "admin") return null;
  return (
    <div class="row">
      <Field
        {...bind("subnets")}
        label="Only subnets within"
        example="10.20.0.0/16"
        hint="Leave both fields empty for all subnets."
      />
      <Field
        {...bind("networks")}
        label="Only shared networks"
        hint="Separate their names with commas."
      />
    </div>
  );
}

interface PasswordProps extends Bound {
  label: string;
  /** Lets a password manager suggest one. */
  isNew?: boolean;
  /** Makes the field optional, and says what an empty one means. */
  ifEmpty?: string;
}

export function PasswordField({ name, label, value, onValue, isNew, ifEmpty }: PasswordProps) {
  const id = useId();
  const [isShown, setShown] = useState(false);
  const verb = isShown ? "Hide" : "Show";
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <div class="password">
        <input
          id={id}
          {...(isShown ? { type: "text" } : { type: "password" })}
          name={name}
          value={value}
          required={!ifEmpty}
          autocomplete={isNew ? "new-password" : "current-password"}
          spellcheck={false}
          autocapitalize="off"
          aria-describedby={isNew ? `${id}-note` : undefined}
          onInput={(event) => onValue(event.currentTarget.value)}
        />
        <button
          type="button"
          aria-label={`${verb} ${label.toLowerCase()}`}
          onClick={() => setShown(!isShown)}
        >
          {verb}
        </button>
      </div>
      {isNew && (
        <p id={`${id}-note`} class="muted">
          12 to 128 characters. {ifEmpty}
        </p>
      )}
    </div>
  );
}

/** Tells a password manager whose password a form changes. */
export function PasswordOwner({ name }: { name: string }) {
  return <input type="text" name="username" autocomplete="username" value={name} readOnly hidden />;
}
