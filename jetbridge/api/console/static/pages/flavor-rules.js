// The dialogs that set a flavor's rules for turns, and give them to its servers.

import { checkbox, dialog, editButton, field, message } from "../components/forms.js";
import { refreshAll } from "../components/live.js";
import { ofOwner } from "../components/owners.js";
import { hint, table, withCommands } from "../components/ui.js";
import { OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { loadSpecs } from "./flavor-form.js";

const RULES = [
  {
    name: "wait",
    label: "Wait for GPUs",
    example: "2d",
    help: "Requests wait this long at most, without asking. If it is empty, they wait only if they ask. 0 forbids waiting.",
  },
  { name: "time_limit", label: "Time limit", example: "8h", help: "How long a server may hold its GPUs at a time." },
  { name: "idle_limit", label: "Idle limit", example: "2h", help: "How long a server may leave its GPUs unused." },
];

/** @type {Record<string, string>} */
const ENDINGS = {
  released: "It is shut down and released, and keeps its disks.",
  shelved: "It is shut down and shelved, which copies its disk.",
};

/** @param {Named} flavor */
export function rulesButton({ id, name }) {
  const path = url(OURS, "flavors", id, "rules");
  /** @param {Record<string, string>} specs */
  const fields = (specs) => [
    RULES.map((rule) => {
      const value = specs[`jetbridge:${rule.name}`];
      return field(rule.label, h("input", { name: rule.name, value, placeholder: rule.example }), rule.help);
    }),
    !/\.x[248]$/.test(name) &&
      h("p", "", `A change also goes to ${name}.x2, .x4 and .x8, unless they have their own value.`),
    checkbox("existing", "Also for existing servers, from their next start. You see them first."),
  ];
  return editButton(
    "Rules for turns",
    name,
    () => loadSpecs(id),
    fields,
    async (values) => {
      const changed = RULES.filter((rule) => rule.name in values);
      const rules = Object.fromEntries(changed.map((rule) => [rule.name, values[rule.name].trim() || null]));
      if (!values.existing) return send("PATCH", path, rules).then(reportKept);
      const { servers } = await send("PATCH", path, { ...rules, existing: true, dry_run: true });
      const apply = () =>
        send("PATCH", path, { ...rules, existing: true })
          .then(reportKept)
          .then(refreshAll);
      return servers.length ? dialog(`Existing servers: ${name}`, preview(servers), "Apply", apply) : apply();
    },
  );
}

/** @param {FlavorRulesChange} change */
function reportKept({ kept }) {
  if (!kept.length) return;
  const labels = Object.fromEntries(RULES.map((rule) => [rule.name, rule.label]));
  const rows = kept.map(({ flavor, rule, value }) => [flavor, labels[rule], value ?? "None"]);
  message("Larger flavors keep their own rules", table(["Flavor", "Rule", "Stays at"], rows));
}

/** @param {string | null} present @param {string | null} coming */
const limit = (present, coming) =>
  present === coming ? (coming ?? "None") : `${present ?? "None"} now, then ${coming ?? "none"}`;

/** @param {ServerRules[]} servers */
function preview(servers) {
  const rows = servers.map(({ id, name, project, rules, present_rules, at_deadline, notes }) => [
    [h("strong", "", name), ofOwner(id), hint(project)],
    limit(present_rules.time_limit, rules.time_limit),
    limit(present_rules.idle_limit, rules.idle_limit),
    [at_deadline && ENDINGS[at_deadline], notes.map((text) => hint(withCommands(text)))],
  ]);
  return [
    h("p", "", "Nothing is saved yet. These servers get the limits from their next start, and none is stopped now."),
    table(["Server", "Time limit", "Idle limit", "At its deadline"], rows),
  ];
}
