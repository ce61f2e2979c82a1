// A server's load over the last days, and its idle warning.

import { dialog, field } from "../components/forms.js";
import { live, refreshAll, watched } from "../components/live.js";
import { button, card, empty, hint, notice, tabs } from "../components/ui.js";
import { can, get, OURS, send, url } from "../lib/api.js";
import { h, svg } from "../lib/dom.js";
import { decimal, time, timeText } from "../lib/format.js";
import { current } from "../lib/route.js";

/** @typedef {"gpu" | "cpu" | "disk" | "network"} Figure */

const PERIODS = { "6h": "6 hours", "": "1 day", "3d": "3 days", "7d": "7 days" };
/** @type {Record<Figure, string>} */
const TITLES = { gpu: "GPU", cpu: "CPU", disk: "Disk", network: "Network" };
const UNITS = ["B/s", "kB/s", "MB/s", "GB/s"];
const [WIDTH, HEIGHT] = [1000, 100];

/** @param {Figure} name */
const isPercent = (name) => name === "gpu" || name === "cpu";

/** @param {Figure} name @param {number} value */
export function figure(name, value) {
  if (isPercent(name)) return `${Math.round(value)}%`;
  const power = Math.min(Math.floor(Math.log10(Math.max(value, 1)) / 3), UNITS.length - 1);
  return `${decimal(value / 1000 ** power)} ${UNITS[power]}`;
}

/** @param {Server} server @param {AbortSignal} signal */
export function loadTab(server, signal) {
  const wanted = current().query.get("period") ?? "";
  const period = wanted in PERIODS ? wanted : "";
  const load = () => get(url(OURS, "servers", server.id, "load"), { period });
  return [tabs("period", PERIODS, period, "Period"), live(signal, load, plots, () => 60)];
}

/** @param {LoadHistory} data */
function plots(data) {
  const names = /** @type {Figure[]} */ (Object.keys(TITLES));
  return [
    h(
      "div",
      "load-plots",
      names.map((name) => {
        const now = data.load?.[name];
        const known = data.history.some((each) => each[name] != null);
        return card(
          TITLES[name],
          known ? plot(name, data) : noData(name, data),
          now != null && hint("Now ", h("b", "", figure(name, now))),
        );
      }),
    ),
    hint(
      `Means of ${data.step_seconds / 60} minutes. A gap means that nothing is known. `,
      data.reporter &&
        "The GPU figures come from a reporter in the guest, and their thin line is the busiest GPU's peak.",
    ),
  ];
}

/** @param {Figure} name @param {LoadHistory} data */
function noData(name, { reporter }) {
  if (name !== "gpu")
    return empty("Nothing is known for this period", "A running server has figures after a few minutes.");
  return reporter
    ? empty(
        "The guest has reported nothing",
        "Its reporter needs cloud-init, and a driver for each GPU. The overview shows their state.",
      )
    : empty("This server has no reporter", "It needs a flavor with jetbridge:report_load=true.");
}

/** Splits the history where a figure is unknown, so that no line crosses a gap. @param {Figure} name @param {LoadHistory} data */
function stretches(name, { history, step_seconds }) {
  /** @type {LoadPoint[][]} */
  const found = [];
  let last = Number.NEGATIVE_INFINITY;
  for (const point of history.filter((each) => each[name] != null)) {
    const at = Date.parse(point.time) / 1000;
    if (at - last > Math.max(step_seconds, point.seconds) * 1.5) found.push([]);
    found.at(-1)?.push(point);
    last = at;
  }
  return found;
}

/** @param {Figure} name @param {LoadHistory} data */
function plot(name, data) {
  const [start, end] = [Date.parse(data.start), Date.parse(data.end)];
  const highest = Math.max(...data.history.map((each) => each[name] ?? 0));
  const unit = 10 ** Math.floor(Math.log10(Math.max(highest, 1000)));
  const top = isPercent(name) ? 100 : Math.max(Math.ceil(highest / unit), 1) * unit;
  const x = (/** @type {number} */ at) => Math.min(Math.max(((at - start) / (end - start)) * WIDTH, 0), WIDTH);
  /** Returns a line whose ends span their whole steps. @param {LoadPoint[]} points @param {Figure | "gpu_peak"} key */
  function line(points, key) {
    const step = data.step_seconds * 1000;
    const ys = points.map((each) => HEIGHT * (1 - (each[key] ?? 0) / top));
    const times = points.map((each) => Date.parse(each.time));
    const middles = times.map((at, index) => [x(at + step / 2), ys[index]]);
    return [[x(times[0]), ys[0]], ...middles, [x(times[times.length - 1] + step), ys[ys.length - 1]]];
  }
  const shapes = stretches(name, data).map((points) => {
    const mean = line(points, name);
    const area = [[mean[0][0], HEIGHT], ...mean, [mean[mean.length - 1][0], HEIGHT]];
    return [
      svg("polygon", { points: area.join(" ") }),
      name === "gpu" && svg("polyline", { class: "peak", points: line(points, "gpu_peak").join(" ") }),
      svg("polyline", { points: mean.join(" ") }),
    ];
  });
  return h(
    "div",
    {
      class: `chart hint load-${name}`,
      role: "img",
      "aria-label": `${TITLES[name]} load, at most ${figure(name, highest)}`,
    },
    h(
      "div",
      "scale",
      [top, top / 2, 0].map((value) => h("span", "", figure(name, value))),
    ),
    h("div", "plot", svg("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none" }, shapes)),
    h(
      "div",
      "spread",
      [start, end].map((at) => h("span", "", timeText(new Date(at)))),
    ),
  );
}

/** @param {Server} server @param {AbortSignal} signal */
export function idleNotice(server, signal) {
  const path = url(OURS, "servers", server.id, "load");
  function postpone() {
    const control = h("input", { name: "postpone", value: "8h", required: true });
    const input = field("Keep it for", control, "For example 90m, 8h or 2d, and at most 7d.");
    dialog(`Postpone: ${server.name}`, input, "Postpone", (values) => send("POST", path, values).then(refreshAll));
  }
  /** @param {IdleView} idle */
  function render({ since, release_at, only_when_needed, postponed_until }) {
    const action = can("jetbridge:servers:postpone") && button("Postpone", postpone);
    if (postponed_until)
      return notice(
        "info",
        "The idle limit is postponed",
        ["This server is not warned before ", time(postponed_until), "."],
        action,
      );
    if (!(since && release_at)) return null;
    const condition = only_when_needed ? " on, if a waiting request needs its devices" : " on";
    const text = [
      "It has been idle since ",
      time(since),
      ". It will be shut down and released from ",
      time(release_at),
    ];
    return notice(
      "warn",
      "This server is idle",
      [text, condition, ". Its disks are kept. To keep it running, use it or postpone this."],
      action,
    );
  }
  const load = async () => (await get(path, { period: "1m" })).idle;
  return server.flavor.extra_specs?.["jetbridge:idle_limit"] && watched(signal, load, render);
}
