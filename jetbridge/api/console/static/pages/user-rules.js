// The rules that admit people through single sign-on, and the field for an expiry date.

import { deleteButton, dialog, editButton, field } from "../components/forms.js";
import { live, refreshAll } from "../components/live.js";
import { actions, badge, button, card, empty, mono, table } from "../components/ui.js";
import { get, OURS, search, send } from "../lib/api.js";
import { config } from "../lib/config.js";
import { h } from "../lib/dom.js";
import { time } from "../lib/format.js";

const RULES = `${OURS}/sign-on/rules`;

/** @param {string | null} expiry */
export const expiryField = (expiry) =>
  field(
    "Last day",
    h("input", { name: "expires", type: "date", value: expiry?.slice(0, 10) ?? "" }),
    "Access ends after this day, in UTC. If it is empty, there is no expiry.",
  );

/** @param {AbortSignal} signal */
export const rulesCard = (signal) => live(signal, async () => ((await config).sso_issuer ? get(RULES) : null), render);

/** @param {AdmissionRuleList | null} data */
function render(data) {
  if (!data) return null;
  const content = data.rules.length
    ? table(["Rule", "Project", "Expiry", "Users", ""], data.rules.map(row))
    : empty("No rules yet", "Only invited people get in through single sign-on.");
  return card("Admitted by single sign-on", content, button("Add rule", add));
}

/** @param {AdmissionRuleView} view */
function row({ rule, project, expires_at, users }) {
  const effect = "The rule admits nobody else. Its accounts stay, and keep their expiry dates.";
  return [
    mono(rule),
    project ?? "One for each person",
    expires_at ? [time(expires_at), new Date(expires_at) < new Date() && badge("Expired", "quiet")] : "Never",
    users.length,
    actions(
      editButton("Edit", rule, () => reload(rule), fields, save),
      deleteButton(rule, effect, RULES + search({ rule })),
    ),
  ];
}

/** @param {string} rule */
async function reload(rule) {
  const present = (await get(RULES)).rules.find((each) => each.rule === rule);
  if (!present) throw new Error(`The rule ${rule} has been deleted.`);
  return present;
}

/** @param {{project: string | null, expires_at: string | null}} view */
const fields = ({ project, expires_at }) => [
  field(
    "Project",
    h("input", { name: "project", list: "projects", value: project ?? "" }),
    "For newcomers. If it is empty, each gets a project of their own.",
  ),
  expiryField(expires_at),
];

/** @param {Record<string, string>} values @param {{rule: string}} view */
const save = ({ project, expires }, { rule }) =>
  send("POST", RULES, { rule, project, expires_at: expires === "" ? "never" : expires });

function add() {
  const input = h("input", { name: "rule", required: true, autocomplete: "off", autocapitalize: "none" });
  const rule = field("Rule", input, "Such as groups=cs101 or domain=example.org. It admits people as members.");
  dialog("Add a rule", [rule, fields({ project: null, expires_at: null })], "Add", (values) =>
    save(values, { rule: values.rule }).then(refreshAll),
  );
}
