// GPU-hours, or those of other devices, for a period: as a chart, as totals and as a CSV file.

import { meter } from "../components/devices.js";
import { launchButton } from "../components/flavors.js";
import { filters, options } from "../components/forms.js";
import { live } from "../components/live.js";
import { button, card, code, empty, heading, hint, table } from "../components/ui.js";
import { ApiError, CONSOLE, can, get, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { decimal, quoted, sum, words } from "../lib/format.js";
import { current } from "../lib/route.js";
import { download } from "../lib/transfer.js";
import { daysAfter, monthsAfter, periodControls, periodOf } from "./usage-period.js";

/** @typedef {Awaited<ReturnType<typeof load>>} Data */

const GROUPINGS = {
  "project,user,model": "By project, user and model",
  project: "By project",
  user: "By user",
  model: "By model",
};
/** @type {Record<string, {label: string, device: string, unit: string}>} */
const CATEGORIES = {
  gpu: { label: "GPUs", device: "GPU", unit: "GPU-hours" },
  drive: { label: "Drives", device: "drive", unit: "Hours" },
  port: { label: "Network devices", device: "network device", unit: "Hours" },
  other: { label: "Other devices", device: "other device", unit: "Hours" },
};
/** The number of fill patterns. The smallest series share the last one. */
const PATTERNS = 6;
/** A longer period has one column for each month. */
const MAX_DAYS = 92;

/** @param {UsageRow[]} rows */
const hoursOf = (rows) => sum(rows.map((row) => row.device_hours));

/** Rounds as the command does. @param {number} hours */
const figure = (hours) => hours.toLocaleString("en", { minimumFractionDigits: 2, maximumFractionDigits: 2 });

function selection() {
  const { query } = current();
  return {
    ...periodOf(query),
    by: Object.keys(GROUPINGS).find((name) => name === query.get("by")) ?? "project,user,model",
    category: Object.keys(CATEGORIES).find((name) => name === query.get("category")) ?? "gpu",
    project: query.get("project") ?? "",
  };
}

async function load() {
  const { first, last, by, category, project } = selection();
  if (last < first) throw new ApiError(400, `The last day, ${last}, is before the first day, ${first}.`);
  const page = await get(`${CONSOLE}/usage`, { start: first, end: daysAfter(last, 1), by, category, project });
  const today = page.report.end.slice(0, 10);
  return { ...page, project, first, last: [today, last].sort()[0] };
}

/** @param {Visit} visit */
export default function usagePage({ query, signal }) {
  const { by, category, project } = selection();
  const report = live(signal, load, render, () => 300);
  /** @param {string} name @param {string} label @param {string[][]} choices @param {string} chosen */
  const menu = (name, label, choices, chosen) => h("select", { name, "aria-label": label }, options(choices, chosen));
  const categories = Object.entries(CATEGORIES).map(([name, { label }]) => [name, label]);
  const projects = Object.entries({ "": "All projects", [project]: project || "All projects", ...session.projects });
  const controls = [
    menu("category", "Devices", categories, category),
    can("jetbridge:usage:all_projects") && menu("project", "Project", projects, project),
    menu("by", "Grouping", Object.entries(GROUPINGS), by),
    periodControls(query),
  ];
  return [
    heading("Usage", {
      text: "The time that servers held devices, whether running or stopped.",
      actions: filters(controls, report.refresh),
    }),
    report,
  ];
}

/** @param {Data} data */
function render(data) {
  const { category, unused_reservations: unused, other_categories: others } = data.report;
  return [
    heldCards(data),
    unused.length > 0 && unusedCard(unused, CATEGORIES[category].unit),
    Object.keys(others).length > 0 && othersCard(others),
  ];
}

/** @param {UsageReport["other_categories"]} others */
function othersCard(others) {
  const rows = Object.entries(others).map(([name, hours]) => [CATEGORIES[name].label, figure(hours)]);
  return card("Counted apart", table(["Devices", "Hours"], rows));
}

/** @param {UnusedReservation[]} unused @param {string} unit */
function unusedCard(unused, unit) {
  const rows = unused.map((each) => [each.name || each.id, each.user, each.project, figure(each.device_hours)]);
  return card(
    "Reserved and not used",
    table(["Reservation", "Owner", "Project", unit], rows),
    hint("Counts in the queue, but not in the totals"),
  );
}

/** @param {Data} data */
function heldCards(data) {
  const { by, rows, category } = data.report;
  const { device, unit } = CATEGORIES[category];
  if (!rows.length)
    return card(
      unit,
      empty(`No ${device} was held in this period`, "Choose another period, or start a server.", launchButton()),
    );
  const drawn = by[by.length - 1];
  const ranked = [...Map.groupBy(rows, (row) => row[drawn])].sort(([, a], [, b]) => hoursOf(b) - hoursOf(a));
  const patterns = new Map(ranked.map(([name], rank) => [name, `series series-${Math.min(rank + 1, PATTERNS)}`]));
  return [chartCard(data, patterns), totalsCard(data, patterns)];
}

/** Returns the days of the chart's columns, or for a long period its months from the first use. @param {Data} data */
function columnsOf({ first, last, daily }) {
  const isLong = daysAfter(first, MAX_DAYS) <= last;
  const [firstUse = first] = daily.map((row) => row.day ?? first).sort();
  const [step, start] = isLong ? [monthsAfter, firstUse.slice(0, 7)] : [daysAfter, first];
  const names = [];
  for (let name = start; name <= last; name = step(name, 1)) names.push(name);
  return { names, length: isLong ? "month" : "day" };
}

/** @param {Data} data @param {Map<string | undefined, string>} patterns by the last grouping */
function chartCard(data, patterns) {
  const { by, category, total_hours } = data.report;
  const drawn = by[by.length - 1];
  const { names, length } = columnsOf(data);
  const byColumn = Map.groupBy(data.daily, (row) => row.day?.slice(0, names[0].length));
  const peak = Math.max(...[...byColumn.values()].map(hoursOf), 0.1);
  const unit = 10 ** Math.floor(Math.log10(peak));
  const top = Math.ceil(peak / unit) * unit;
  /** @param {string} column */
  function bars(column) {
    const series = Map.groupBy(byColumn.get(column) ?? [], (row) => row[drawn]);
    return [...patterns].map(([name, pattern]) => {
      const hours = hoursOf(series.get(name) ?? []);
      const css = { height: `${(100 * hours) / top}%` };
      return hours > 0 && h("i", { class: pattern, title: `${column} · ${name}: ${figure(hours)} h`, css });
    });
  }
  const title = `${CATEGORIES[category].unit} per ${length}`;
  const labels = [...new Set([names[0], names[names.length >> 1], names.at(-1)])];
  const chart = h(
    "div",
    { class: "chart hint", role: "img", "aria-label": `${title} by ${drawn}. The totals follow.` },
    h(
      "div",
      "scale",
      [top, top / 2, 0].map((value) => h("span", "", decimal(value))),
    ),
    h(
      "div",
      "plot",
      names.map((column) => h("div", "", bars(column))),
    ),
    h(
      "div",
      "spread",
      labels.map((column) => h("span", "", column)),
    ),
  );
  return card(title, chart, hint(h("b", "", figure(total_hours)), ` from ${data.first} to ${data.last}, in UTC`));
}

/** @param {Data} data @param {Map<string | undefined, string>} patterns */
function totalsCard(data, patterns) {
  const { by, rows, category, total_hours } = data.report;
  const drawn = by[by.length - 1];
  const totals = rows.map((row) => [
    ...by.slice(0, -1).map((name) => row[name]),
    h("span", "row", h("i", `swatch ${patterns.get(row[drawn])}`), h("strong", "", row[drawn])),
    figure(row.device_hours),
    // Only servers with a reporter have GPU figures.
    row.measured_hours > 0 && [figure(row.busy_hours ?? 0), hint(`of ${figure(row.measured_hours)} measured`)],
    [hint(`${Math.round((100 * row.device_hours) / total_hours)}%`), meter(row.device_hours, total_hours)],
  ]);
  const name = `${category}-hours-${data.first}-to-${data.last}.csv`;
  const save = () => download(name, new Blob([data.csv], { type: "text/csv" }));
  const body = [
    table([...by.map(words), CATEGORIES[category].unit, "Busy", "Share"], totals),
    h("details", "folded", h("summary", "", "The command for this file"), code(commandOf(data))),
  ];
  return card("Totals", h("div", "stack", body), button("Download CSV", save));
}

/** @param {Data} data */
function commandOf({ report: { start, end, by, category }, project }) {
  const parts = [
    `jetbridge usage --start ${start} --end ${end} --by ${by}`,
    project && `--project ${quoted(session.projects[project] ?? project)}`,
    category !== "gpu" && `--category ${category}`,
    "--csv",
  ];
  return parts.filter(Boolean).join(" ");
}
