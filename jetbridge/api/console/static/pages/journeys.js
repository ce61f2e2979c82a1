// The list of recent requests.

import { launchButton } from "../components/flavors.js";
import { live } from "../components/live.js";
import { badge, empty, heading, link, mono, pager, table, tabs } from "../components/ui.js";
import { CONSOLE, get } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { elapsed, time, words } from "../lib/format.js";

/** @param {ServerRequestView} request */
export const outcomeBadge = ({ outcome }) =>
  badge(words(outcome), outcome === "failed" ? "bad" : outcome === "succeeded" ? "good" : "info");

/** @param {ServerRequestView} request */
export const titleOf = (request) => `${words(request.action)} ${request.server_name}`;

/** @param {Visit} visit */
export default function journeysPage({ query, signal }) {
  const [outcome, offset] = [query.get("outcome") ?? "", Number(query.get("offset"))];
  /** @param {ServerRequestView} each */
  const row = (each) => [
    h("strong", "", link(titleOf(each), ["journeys", each.server], { request: each.request_id })),
    outcomeBadge(each),
    time(each.started_at),
    each.finished_at && elapsed(each.started_at, each.finished_at),
    mono(each.request_id),
  ];
  const list = live(
    signal,
    () => get(`${CONSOLE}/journeys`, { outcome, offset }),
    ({ requests, more }) =>
      requests.length
        ? [table(["Request", "Outcome", "Started", "Duration", "Request ID"], requests.map(row)), pager(offset, more)]
        : empty(`No ${outcome} requests`, "Launch a server to follow its journey live.", launchButton()),
    () => 5,
  );
  return [
    heading("Journeys", {
      text: "A journey is the trace of one request across the services. Select one to replay it.",
    }),
    tabs("outcome", { "": "All", running: "Running", failed: "Failed" }, outcome),
    h("div", "card", list),
  ];
}
