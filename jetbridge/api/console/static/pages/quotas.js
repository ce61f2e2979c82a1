// The limits of each project, and the defaults.

import { meter } from "../components/devices.js";
import { changeButton, field, filters, message, options } from "../components/forms.js";
import { live } from "../components/live.js";
import { amount, resourceName } from "../components/quota.js";
import { adminHeading } from "../components/sections.js";
import { actions, card, hint, table } from "../components/ui.js";
import { CONSOLE, get, OURS, send, session, url } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { current } from "../lib/route.js";

const VOLUME_RESOURCES = ["volumes", "snapshots", "gigabytes"];
/** Unlike the others, it allows members nothing until it is set. */
const GROWTH = "root_disk_growth";

/** @param {Visit} visit */
export default function quotasPage({ query, signal }) {
  async function load() {
    const project = current().query.get("project");
    const path = project ? url(OURS, "quotas", project) : `${OURS}/default-quotas`;
    return { path, ...(await get(path)) };
  }
  /** @param {QuotaList & Partial<ProjectQuotas> & {path: string}} data */
  function render({ path, project, quotas }) {
    // The API lists these only once they have a limit or are in use.
    const unlisted = [...(session.embedded.volumes ? VOLUME_RESOURCES : []), GROWTH]
      .concat(session.embedded.routed ? ["floatingip"] : [])
      .filter((resource) => !quotas.some((each) => each.resource === resource))
      .map((resource) => ({
        resource,
        limit: resource === GROWTH ? 0 : -1,
        used: 0,
        unit: null,
        aliases: [],
        offered: true,
      }));
    const rows = [...quotas, ...unlisted].map((quota) => [
      resourceName(quota),
      quota.limit < 0 ? "Unlimited" : amount(quota, quota.limit),
      ...(project
        ? [quota.used !== null && [amount(quota, quota.used), quota.limit >= 0 && meter(quota.used, quota.limit)]]
        : []),
      actions(limitButton(path, quota, Boolean(project))),
    ]);
    return [
      !project && hint("These apply to every project that has no limit of its own."),
      table(["Resource", "Limit", ...(project ? ["In use"] : []), ""], rows),
    ];
  }
  const limits = live(signal, load, render, () => 30);
  const chosen = query.get("project") ?? "";
  const picker = session.embedded.users
    ? h("select", { name: "project", "aria-label": "Project" })
    : h("input", {
        type: "search",
        name: "project",
        value: chosen,
        "aria-label": "Project",
        placeholder: "Project ID",
      });
  if (session.embedded.users)
    get(`${CONSOLE}/session`).then(({ projects }) => {
      session.projects = projects;
      fill(picker, options([["", "Defaults"], ...Object.entries(session.projects)], chosen));
    }, console.warn);
  return [
    adminHeading("Quotas", { text: "How much each project may use at once." }),
    card("Limits", limits, filters(picker, limits.refresh)),
  ];
}

/** @param {string} path @param {QuotaView} quota @param {boolean} ofProject */
function limitButton(path, { resource, limit, unit }, ofProject) {
  const fields = () =>
    field(
      unit ? `Limit in ${unit}` : "Limit",
      h("input", { name: "limit", type: "number", min: -1, max: 2 ** 31 - 1, value: limit < 0 ? "" : limit }),
      ofProject || resource === GROWTH
        ? "Leave it empty for the default, or enter -1 for no limit."
        : "Leave it empty for no limit.",
    );
  return changeButton("Edit", resource, fields, async (values) => {
    const result = await send("PUT", path, { limits: { [resource]: values.limit ? Number(values.limit) : null } });
    reportWaiting(/** @type {QuotaList} */ (result));
  });
}

/** @param {QuotaList} result */
function reportWaiting({ waiting_over_limit }) {
  if (!waiting_over_limit.length) return;
  const rows = waiting_over_limit.map(({ name, project }) => [name, project]);
  message("Waiting requests still start", [
    h(
      "p",
      "",
      "These joined the queue under a higher limit. To keep them from starting, cancel them on the page Queue.",
    ),
    table(["Server", "Project"], rows),
  ]);
}
