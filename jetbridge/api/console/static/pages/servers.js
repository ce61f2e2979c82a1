// The list of servers, which is a member's start page.

import { firstStepsCard } from "../components/first-steps.js";
import { deviceList, isPreemptible, launchButton } from "../components/flavors.js";
import { filters, options } from "../components/forms.js";
import { live } from "../components/live.js";
import { loadOwners, ownerName } from "../components/owners.js";
import { happened } from "../components/sentences.js";
import { hostLink, literal, loadHoldings, loadWaiting, pollSeconds, withoutGpus } from "../components/servers.js";
import { statusBadge } from "../components/states.js";
import { timelineCard } from "../components/timeline.js";
import { actions, badge, card, empty, heading, hint, link, markerPager, PAGE, table } from "../components/ui.js";
import { COMPUTE, CONSOLE, can, get, isOperator, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { elapsed, near, soon } from "../lib/format.js";
import { current } from "../lib/route.js";
import { importButton, overdueBackups } from "./server-backup.js";
import { guestBadges } from "./server-gpus.js";
import { jobBadge } from "./server-job.js";
import { figure } from "./server-load.js";
import { deletedServers } from "./servers-deleted.js";
import { nextSteps } from "./servers-steps.js";

/** The API filters by status, which does not tell a ready guest from one that boots. */
const STATE_FILTERS = Object.entries({
  "": "Any state",
  ACTIVE: "Running or ready",
  BUILD: "Being created",
  SHUTOFF: "Stopped",
  SHELVED_OFFLOADED: "Stopped, shelved",
  PAUSED: "Paused",
  RESCUE: "Rescued",
  VERIFY_RESIZE: "Resized",
  ERROR: "Failed",
});

/** A phone shows no filters for so few servers. */
const FEW = 6;
const ALL_PROJECTS = "os_compute_api:servers:detail:get_all_tenants";

/** @param {Record<string, unknown>} query @returns {Promise<Server[]>} */
const search = async (query) =>
  (await get(`${COMPUTE}/servers/detail`, { ...query, limit: PAGE + 1, all_tenants: can(ALL_PROJECTS) })).servers;

/** A member's own servers lead the first page, however many newer ones the project has. @param {Server[]} page @param {Record<string, unknown>} query */
async function ownFirst(page, query) {
  const { user_id } = session;
  const own =
    page.length > PAGE ? await search({ ...query, user_id }) : page.filter((each) => each.user_id === user_id);
  return [...own.slice(0, PAGE), ...page.slice(0, PAGE).filter((each) => each.user_id !== user_id)];
}

async function load() {
  const { q, status, host, mine, marker } = Object.fromEntries(current().query);
  const query = { name: q && literal(q), status, host, marker, user_id: mine && session.user_id };
  const page = await search(query);
  const servers = isOperator() || marker ? page.slice(0, PAGE) : await ownFirst(page, query);
  return {
    page,
    servers,
    owners: await loadOwners(servers.map((each) => each.id)),
    holdings: await loadHoldings(servers.map((each) => each.id)),
    loads: (await get(`${CONSOLE}/loads`, { servers: servers.map((each) => each.id).join() })).loads,
    waiting: await loadWaiting(servers),
    marker,
    filtered: Boolean(q || status || host || mine || marker),
  };
}

/** @param {Visit} visit */
export default function serversPage({ query, signal }) {
  const timeline = isOperator() ? undefined : timelineCard(signal);
  let shownStates = "";
  /** The timeline polls less often, and would show a stopped server as a holder. @type {typeof serverTable} */
  function render(data) {
    const states = JSON.stringify(data.servers.map((each) => [each.id, each.status]));
    if (shownStates && states !== shownStates) timeline?.refresh();
    shownStates = states;
    return serverTable(data);
  }
  const list = live(signal, load, render, ({ servers, waiting }) => pollSeconds(servers, waiting));
  const controls = [
    h("input", {
      type: "search",
      name: "q",
      value: query.get("q"),
      placeholder: "Search servers",
      "aria-label": "Search servers",
    }),
    h("select", { name: "status", "aria-label": "State" }, options(STATE_FILTERS, query.get("status"))),
    h(
      "select",
      { name: "mine", "aria-label": "Owner" },
      options(
        [
          ["", "Any owner"],
          ["true", "Only mine"],
        ],
        query.get("mine"),
      ),
    ),
  ];
  const scope = can(ALL_PROJECTS) ? "All projects" : `Project ${session.project}`;
  return [
    heading("Servers", {
      actions: [importButton(), launchButton()],
    }),
    !isOperator() && firstStepsCard(signal),
    card(
      query.has("host") ? `On host ${query.get("host")}` : scope,
      [list, overdueBackups(signal)],
      filters(controls, list.refresh),
    ),
    timeline,
    deletedServers(signal),
  ];
}

/** @param {Server} server @param {ServerActivity} [summary] */
function loadCell(server, summary) {
  const { gpu, cpu } = summary?.load ?? {};
  const text = [gpu != null && `GPU ${figure("gpu", gpu)}`, cpu != null && `CPU ${figure("cpu", cpu)}`];
  return [
    text.some(Boolean) && link(text.filter(Boolean).join(" · "), ["servers", server.id], { tab: "load" }),
    summary?.idle.since && hint(`Idle for ${elapsed(summary.idle.since, null)}`),
    summary?.idle.release_at && [badge("Warned", "warn"), hint("Can be stopped ", soon(summary.idle.release_at))],
  ];
}

/** @param {Server} server @param {QueueEntryView[]} waiting @param {ServerActivity} [turn] */
function turnHints(server, waiting, turn) {
  const entry = waiting.find((each) => each.server_id === server.id);
  return [
    turn?.job && [" ", jobBadge(turn.job)],
    entry && hint(`Number ${entry.position} in the queue`),
    entry?.expected_start && hint("Expected to start ", soon(entry.expected_start)),
    turn?.sentence && !turn.sentence.code.startsWith("stopped.job") && hint(happened(turn.sentence)),
    turn?.deadline && hint("Stops ", soon(turn.deadline)),
    withoutGpus(server) && hint(withoutGpus(server)),
    isPreemptible(server) && hint("Preemptible"),
    server["jetbridge:borrowing"] && hint("Borrowed turn"),
  ];
}

/** @param {Awaited<ReturnType<typeof load>>} data */
function serverTable({ page, servers, owners, holdings, loads, waiting, marker, filtered }) {
  if (!servers.length)
    return filtered
      ? empty("No server matches", link("Clear the filters", ["servers"]))
      : empty("No servers yet", "Choose a flavor and an image to start the first one.", launchButton());
  const rows = servers.map((server) => {
    const [turn, owner] = [loads[server.id], owners[server.id]];
    const models = Map.groupBy(
      holdings.filter((each) => each.instance_uuid === server.id),
      (each) => each.model,
    );
    const devices = deviceList(Object.fromEntries([...models].map(([model, held]) => [model, held.length])));
    return {
      Name: [h("strong", "", link(server.name, ["servers", server.id])), hint(server.description)],
      Owner: ownerName(owner),
      State: [statusBadge(server, turn), turnHints(server, waiting, turn)],
      "Devices and flavor": [
        devices && server.status === "SHUTOFF" ? `Still holds ${devices}` : devices,
        guestBadges(server, turn),
        hint(server.flavor.original_name),
      ],
      Load: loadCell(server, turn),
      ...(can("os_compute_api:os-extended-server-attributes") && { Host: hostLink(server) }),
      ...(can(ALL_PROJECTS) && { Project: session.projects[server.tenant_id] ?? server.tenant_id }),
      Created: near(server.created),
      "": actions(owner?.is_own && nextSteps(server, turn)),
    };
  });
  return [
    h(
      "div",
      filtered || rows.length > FEW ? "servers" : "servers few",
      table(Object.keys(rows[0]), rows.map(Object.values)),
    ),
    markerPager(page, marker),
  ];
}
