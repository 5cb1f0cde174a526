// The client classes of a family, in the order of their evaluation, and templates for new ones.

import { useFamily } from "../api/session";
import { type ClientClass, loadKeywords, loadSettings } from "../api/settings";
import type { Family } from "../api/types";
import { useQuery } from "../api/use_query";
import { CLASS_TEMPLATES } from "../lib/class_templates";
import { lifetimeText } from "../lib/lifetime";
import { link, type Route } from "../lib/route";
import { Card, Empty, FamilyChoice, Heading, Loaded, Only, RoleNotice, Text } from "../ui/basics";
import { HistoryLink } from "../ui/history_link";
import { optionName } from "../ui/option_rows";
import { RehearsalLink } from "../ui/rehearsal_link";
import { type Column, Table } from "../ui/table";
import { ClassForm, TemplateForm } from "./class_form";

const templatesOf = (family: Family) => CLASS_TEMPLATES.filter((one) => one.family === family);

function valuesOf(one: ClientClass): string {
  return [
    one["next-server"] && `boot server ${one["next-server"]}`,
    one["boot-file-name"] && `boot file ${one["boot-file-name"]}`,
    one["valid-lifetime"] && `lease time ${lifetimeText(one["valid-lifetime"])}`,
    ...(one["option-data"] ?? []).map((option) => `option ${optionName(option)}`),
  ]
    .filter(Boolean)
    .join(", ");
}

const columnsOf = (family: Family): Column<ClientClass>[] => [
  { title: "Class", cell: ({ name }) => <Text of={name} /> },
  { title: "Condition", cell: (one) => <Text of={one.test || one["template-test"]} mono /> },
  { title: "Gives", cell: (one) => <Text of={valuesOf(one)} /> },
  {
    title: "Actions",
    kind: "actions",
    cell: ({ name }) => (
      <>
        <HistoryLink family={family} kind="class" name={name} inList />
        <Only for="admin">
          <a
            class="button"
            href={link("classes", { family, edit: name })}
            aria-label={`Edit ${name}`}
          >
            Edit
          </a>
        </Only>
      </>
    ),
  },
];

function ClassList({ family }: { family: Family }) {
  const query = useQuery(family, 10, () => loadSettings(family));
  return (
    <>
      <Heading
        title="Client classes"
        about="A client joins each class whose condition holds. The first class's value wins, but a subnet's option wins over it."
      >
        <FamilyChoice path="classes" family={family} />
        <Only for="admin">
          <a class="button primary" href={link("classes", { family, add: 1 })}>
            Add class
          </a>
        </Only>
      </Heading>
      <Card title={`IPv${family}`} actions={<RehearsalLink />}>
        <Loaded query={query}>
          {(settings) => (
            <Table
              columns={columnsOf(family)}
              rows={settings["client-classes"]}
              keyOf={({ name }) => name}
              empty="There is no class yet."
            />
          )}
        </Loaded>
      </Card>
      <Only for="admin">
        <Card title="Add from a template">
          <div class="templates">
            {templatesOf(family).map(({ id, title, about }) => (
              <div key={id}>
                <a href={link("classes", { family, template: id })}>{title}</a>
                <p class="muted">{about}</p>
              </div>
            ))}
          </div>
        </Card>
      </Only>
    </>
  );
}

function ClassEditor({ family, name }: { family: Family; name: string | null }) {
  const query = useQuery([family, name], 0, () =>
    Promise.all([loadSettings(family), loadKeywords(family)]),
  );
  return (
    <>
      <Heading title={name ? `Edit the class ${name}` : "Add a class"}>
        {name && <HistoryLink family={family} kind="class" name={name} />}
      </Heading>
      <RoleNotice needs="admin" />
      <Loaded query={query}>
        {([settings, keywords]) => {
          const original = settings["client-classes"].find((one) => one.name === name);
          if (name && !original) return <Empty>There is no such class.</Empty>;
          return (
            <ClassForm family={family} keywords={keywords["client-class"]} original={original} />
          );
        }}
      </Loaded>
    </>
  );
}

export function Classes({ params }: Route) {
  const family = useFamily(params.get("family"));
  if (params.has("edit") || params.has("add"))
    return <ClassEditor family={family} name={params.get("edit")} />;
  const template = templatesOf(family).find(({ id }) => id === params.get("template"));
  if (!template) return <ClassList family={family} />;
  return (
    <>
      <Heading title={template.title} about={template.about} />
      <RoleNotice needs="admin" />
      <TemplateForm key={`${params}`} template={template} />
    </>
  );
}
