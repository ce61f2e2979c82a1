// Lists, creates and deletes the user's application credentials.

import { get, IDENTITY, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { time } from "../lib/format.js";
import { deleteButton, dialog, field, message, select } from "./forms.js";
import { live, refreshAll } from "./live.js";
import { actions, badge, button, card, code, empty, hint, mono, table, tag } from "./ui.js";

/** @typedef {{id: string, name: string, description: string | null, roles: Named[], expires_at: string | null}} Credential */

const DAY = 24 * 3600 * 1000;
const path = () => url(IDENTITY, "users", session.user_id, "application_credentials");

/** @param {AbortSignal} signal */
export const credentialsCard = (signal) =>
  card(
    "Application credentials",
    live(signal, () => get(path()), render),
    button("Create credential", create),
  );

/** @param {{application_credentials: Credential[]}} data */
function render({ application_credentials }) {
  if (!application_credentials.length)
    return empty("No application credentials yet", "Give one to Terraform or a CI job instead of your password.");
  const rows = application_credentials.map(({ id, name, description, roles, expires_at }) => [
    [h("strong", "", name), hint(description)],
    mono(id),
    h(
      "span",
      "row tight",
      roles.map((role) => tag(role.name)),
    ),
    expires_at ? [time(expires_at), new Date(`${expires_at}Z`) < new Date() && badge("Expired", "bad")] : "Never",
    actions(deleteButton(name, "Programs that use it lose their access at once.", url(path(), id))),
  ]);
  return table(["Name", "ID", "Roles", "Expires", ""], rows);
}

function create() {
  const roles = session.roles.map((role) => [role, role]);
  const periods = [...["7", "30", "90", "365"].map((days) => [days, `In ${days} days`]), ["", "Never"]];
  const fields = [
    field("Credential name", h("input", { name: "name", required: true, maxlength: 255, autocomplete: "off" })),
    field("Role", select("role", roles, "member"), "A member can change servers. A reader can only list them."),
    field("Expires", select("days", periods, "90")),
  ];
  dialog("Create an application credential", fields, "Create", async ({ name, role, days }) => {
    const expires_at = days ? new Date(Date.now() + Number(days) * DAY).toISOString() : null;
    const body = { application_credential: { name, roles: [{ name: role }], expires_at } };
    showSecret((await send("POST", path(), body)).application_credential);
    refreshAll();
  });
}

/** @param {Credential & {secret: string}} credential */
function showSecret({ id, name, secret }) {
  const lines = [
    "clouds:",
    "  jetbridge:",
    "    auth_type: v3applicationcredential",
    "    private: true",
    "    auth:",
    `      auth_url: ${location.origin}${IDENTITY}`,
    `      application_credential_id: "${id}"`,
    `      application_credential_secret: "${secret}"`,
  ];
  message(`Application credential ${name}`, [
    h("p", "", "Give the program this clouds.yaml. The secret is shown only now."),
    code(lines.join("\n")),
    hint("If your own clouds.yaml has a ", mono("cacert"), ", the program needs that file too."),
  ]);
}
