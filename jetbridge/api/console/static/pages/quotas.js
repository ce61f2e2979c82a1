// The limits of each project, and the defaults.

import { meter } from "../components/devices.js";
import { editButton, field, message, options } from "../components/forms.js";
import { live } from "../components/live.js";
import { amount, plainName, resourceName } from "../components/quota.js";
import { adminHeading } from "../components/sections.js";
import { actions, card, hint, table } from "../components/ui.js";
import { CONSOLE, get, OURS, send, session, url } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { remember } from "../lib/route.js";

const VOLUME_RESOURCES = ["volumes", "snapshots", "gigabytes"];
/** Unlike the others, it allows members nothing until it is set. */
const GROWTH = "root_disk_growth";

/** @typedef {QuotaList & Partial<ProjectQuotas>} Limits */

/** @param {Visit} visit */
export default function quotasPage({ query, signal }) {
  const chosen = query.get("project") ?? "";
  const picker = session.embedded.users
    ? h("select", { "aria-label": "Project" })
    : h("input", { type: "search", value: chosen, "aria-label": "Project", placeholder: "Project ID" });
  const holder = h("div");
  let shown = new AbortController();
  /** The rows of the earlier choice go at once, so that none is edited by mistake. @param {string} project */
  function show(project) {
    shown.abort();
    shown = new AbortController();
    const path = project ? url(OURS, "quotas", project) : `${OURS}/default-quotas`;
    fill(
      holder,
      live(
        AbortSignal.any([signal, shown.signal]),
        () => load(path),
        (limits) => render(path, limits),
        () => 30,
      ),
    );
  }
  picker.addEventListener("input", () => {
    remember({ project: picker.value });
    show(picker.value);
  });
  show(chosen);
  if (session.embedded.users) {
    const list = (selected = picker.value) =>
      fill(
        picker,
        options(Object.entries({ "": "Defaults", [chosen]: chosen || "Defaults", ...session.projects }), selected),
      );
    list(chosen);
    get(`${CONSOLE}/session`).then(({ projects }) => {
      session.projects = projects;
      list();
    }, console.warn);
  }
  return [
    adminHeading("Quotas", { text: "How much each project may use at once." }),
    card("Limits", holder, h("div", "row filters", picker)),
  ];
}

/** @param {string} path @returns {Promise<Limits>} */
async function load(path) {
  const limits = /** @type {Limits} */ (await get(path));
  // The API lists these only once they have a limit or are in use.
  const unlisted = [...(session.embedded.volumes ? VOLUME_RESOURCES : []), GROWTH]
    .concat(session.embedded.routed ? ["floatingip"] : [])
    .filter((resource) => !limits.quotas.some((each) => each.resource === resource))
    .map((resource) => ({
      resource,
      limit: resource === GROWTH ? 0 : -1,
      used: 0,
      unit: null,
      aliases: [],
      models: [],
      inherited: Boolean(limits.project),
      offered: true,
    }));
  return { ...limits, quotas: [...limits.quotas, ...unlisted] };
}

/** @param {QuotaView} quota */
const limitText = (quota) => (quota.limit < 0 ? "Unlimited" : amount(quota, quota.limit));

/** @param {string} path @param {Limits} limits */
function render(path, { project, quotas }) {
  const rows = quotas.map((quota) => [
    resourceName(quota),
    project && !quota.inherited
      ? [h("strong", "", limitText(quota)), hint("Its own limit")]
      : [limitText(quota), project && hint("From the defaults")],
    ...(project
      ? [quota.used !== null && [amount(quota, quota.used), quota.limit >= 0 && meter(quota.used, quota.limit)]]
      : []),
    actions(limitButton(path, quota, project)),
  ]);
  return [
    !project && hint("These apply to every project that has no limit of its own."),
    table(["Resource", "Limit", ...(project ? ["In use"] : []), ""], rows),
  ];
}

/** @param {string} path @param {QuotaView} shown @param {string} [project] */
function limitButton(path, shown, project) {
  const { resource, unit } = shown;
  const present = async () => (await load(path)).quotas.find((each) => each.resource === resource) ?? shown;
  /** @param {QuotaView} quota */
  function fields(quota) {
    const hasDefault = project || resource === GROWTH;
    const value = quota.inherited || (quota.limit < 0 && !hasDefault) ? "" : quota.limit;
    const placeholder = quota.inherited && `${limitText(quota)}, from the defaults`;
    return [
      !project && h("p", "", "This changes every project that has no limit of its own."),
      field(
        unit ? `Limit in ${unit}` : "Limit",
        h("input", { name: "limit", type: "number", min: -1, max: 2 ** 31 - 1, value, placeholder }),
        hasDefault ? "Leave it empty for the default, or enter -1 for no limit." : "Leave it empty for no limit.",
      ),
    ];
  }
  const subject = `${plainName(shown)} in ${project ? `project ${project}` : "the defaults"}`;
  return editButton("Edit", subject, present, fields, async ({ limit }) => {
    const result = await send("PUT", path, { limits: { [resource]: limit ? Number(limit) : null } });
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
