// The accounts in the database, and each one's role, password, tokens and sessions. For admins.

import { change, outcomeOf } from "../api/access";
import { ask } from "../api/client";
import { useFeatures } from "../api/session";
import { type Account, ROLES } from "../api/types";
import { useQuery } from "../api/use_query";
import { link, type Route } from "../lib/route";
import { limitIn, limitText, textsOf } from "../lib/subnet_limit";
import {
  LimitFields,
  NameField,
  PasswordField,
  PasswordOwner,
  RoleField,
} from "../ui/account_fields";
import { Card, Empty, Heading, Loaded, Notice, Text, Time } from "../ui/basics";
import { ConfirmDialog, DialogButton } from "../ui/dialog";
import { useTexts } from "../ui/form";
import { type Column, Table } from "../ui/table";
import { announce } from "../ui/toast";
import { Sessions, Tokens } from "./credentials";
import { ChangePassword } from "./my_account";

const COLUMNS: Column<Account>[] = [
  {
    title: "Name",
    cell: ({ name }) => (
      <a href={link("account", { name })}>
        <Text of={name} />
      </a>
    ),
    order: ({ name }) => name,
  },
  { title: "Role", cell: ({ role }) => role, order: ({ role }) => ROLES.indexOf(role) },
  { title: "Subnets", cell: (one) => <Text of={limitText(one)} /> },
  { title: "Password", cell: (one) => (one["has-password"] ? "set" : "none: tokens only") },
  { title: "Created", cell: (one) => <Time at={one.created} />, order: (one) => one.created },
];

function useAccounts() {
  return useQuery("accounts", 10, async () => {
    return (await ask<{ accounts?: Account[] }>("account-list")).accounts ?? [];
  });
}

function AddDialog({ onClose }: { onClose: () => void }) {
  const [texts, bind] = useTexts({ name: "", role: "read-only", password: "", ...textsOf() });
  const add = async () => {
    const name = texts.name.trim();
    const limit = texts.role === "admin" ? undefined : limitIn(texts);
    const args = { name, role: texts.role, password: texts.password || undefined, ...limit };
    announce(...outcomeOf(await change("account-add", args), `Added the account ${name}.`));
  };
  return (
    <ConfirmDialog title="Add an account" confirm="Add" action={add} onClose={onClose}>
      <div class="row">
        <NameField {...bind("name")} />
        <RoleField {...bind("role")} />
      </div>
      <LimitFields role={texts.role} bind={bind} />
      <PasswordField
        {...bind("password")}
        label="Password"
        isNew
        ifEmpty="Without one, the account can only have tokens."
      />
    </ConfirmDialog>
  );
}

export function AccountsView() {
  const features = useFeatures();
  const list = useAccounts();
  return (
    <>
      <Heading
        title="Accounts"
        about="All frontends share them. The users of a configuration file are not listed."
      >
        <DialogButton text="Add account" kind="primary">
          {(close) => <AddDialog onClose={close} />}
        </DialogButton>
      </Heading>
      {!features.accounts && (
        <Notice tone="warn">
          This frontend admits no accounts yet. Add <code>accounts: true</code> to the{" "}
          <code>authentication</code> of its control socket.
        </Notice>
      )}
      <Card title="All accounts">
        <Loaded query={list}>
          {(rows) => (
            <Table
              columns={COLUMNS}
              rows={rows}
              keyOf={({ name }) => name}
              empty="The database has no account yet."
            />
          )}
        </Loaded>
      </Card>
    </>
  );
}

interface DialogProps {
  account: Account;
  isOwn?: boolean;
  onClose: () => void;
}

function RoleDialog({ account, isOwn, onClose }: DialogProps) {
  const { name } = account;
  const before = textsOf(account);
  const [texts, bind] = useTexts({ role: account.role, ...before });
  const save = async () => {
    const limit = texts.role === "admin" ? undefined : limitIn(texts);
    // A name with a comma would not survive the field.
    const isSame = texts.subnets === before.subnets && texts.networks === before.networks;
    const args = { name, role: texts.role, ...(isSame ? {} : (limit ?? { "all-subnets": true })) };
    announce(
      ...outcomeOf(await change("account-update", args), `${name} now has the role ${texts.role}.`),
    );
  };
  return (
    <ConfirmDialog
      title={`Change the role of ${name}`}
      confirm="Change"
      action={save}
      onClose={onClose}
    >
      <RoleField {...bind("role")} />
      <LimitFields role={texts.role} bind={bind} />
      {isOwn && <Notice tone="warn">This is your own account: you cannot undo this.</Notice>}
    </ConfirmDialog>
  );
}

function ResetDialog({ account: { name }, onClose }: DialogProps) {
  const [texts, bind] = useTexts({ password: "" });
  const save = async () => {
    await change("account-update", { name, ...texts });
    announce(`${name} has a new password.`);
  };
  return (
    <ConfirmDialog
      title={`Reset the password of ${name}`}
      confirm="Reset"
      action={save}
      onClose={onClose}
    >
      <PasswordOwner name={name} />
      <PasswordField {...bind("password")} label="New password" isNew />
      <p>This ends the account's sessions. Its tokens keep working.</p>
    </ConfirmDialog>
  );
}

function DeleteDialog({ account: { name }, isOwn, onClose }: DialogProps) {
  const remove = async () => {
    await change("account-del", { name });
    announce(`Deleted the account ${name}.`);
    location.hash = link("accounts");
  };
  return (
    <ConfirmDialog title={`Delete ${name}?`} confirm="Delete" action={remove} onClose={onClose}>
      <p>Within 5 seconds, every frontend refuses its password, its tokens and its sessions.</p>
      {isOwn && <Notice tone="warn">This is your own account: you will be logged out.</Notice>}
    </ConfirmDialog>
  );
}

function Details({ account }: { account: Account }) {
  const features = useFeatures();
  const isOwn = features["has-account"] && features.user === account.name;
  const other = isOwn ? undefined : account.name;
  const about = (
    <>
      Role {account.role} · {account.subnets && <Text of={`only ${limitText(account)} · `} />}
      {!account["has-password"] && "no password · "}
      <a href={link("audit", { user: account.name })}>Activity</a>
    </>
  );
  return (
    <>
      <Heading title={account.name} about={about}>
        <DialogButton text="Change role">
          {(close) => <RoleDialog account={account} isOwn={isOwn} onClose={close} />}
        </DialogButton>
        {isOwn ? (
          <ChangePassword />
        ) : (
          <DialogButton text="Reset password">
            {(close) => <ResetDialog account={account} onClose={close} />}
          </DialogButton>
        )}
        <DialogButton text="Delete…" kind="danger">
          {(close) => <DeleteDialog account={account} isOwn={isOwn} onClose={close} />}
        </DialogButton>
      </Heading>
      <Tokens account={other} highest={account.role} />
      <Sessions account={other} />
    </>
  );
}

export function AccountView({ params }: Route) {
  return (
    <Loaded query={useAccounts()}>
      {(accounts) => {
        const account = accounts.find(({ name }) => name === params.get("name"));
        if (account) return <Details key={account.name} account={account} />;
        return (
          <>
            <Heading title="Unknown account" />
            <Empty>
              It may have been deleted. See <a href={link("accounts")}>all accounts</a>.
            </Empty>
          </>
        );
      }}
    </Loaded>
  );
}
