// GPU-hours, or those of other devices, for a period, as a chart by day and as totals.

import { meter } from "../components/devices.js";
import { launchButton } from "../components/flavors.js";
import { filters, options } from "../components/forms.js";
import { live } from "../components/live.js";
import { card, empty, heading, hint, table } from "../components/ui.js";
import { get, OURS } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { decimal, sum, words } from "../lib/format.js";
import { current } from "../lib/route.js";

/** @typedef {{day: string, name: string, hours: number, busy: number, measured: number}} Row */

const DAY_MS = 86_400_000;
const PERIODS = ["7", "30", "90"];
/** @type {UsageReport["by"]} */
const GROUPINGS = ["model", "project", "user"];
/** @type {Record<string, {label: string, device: string, unit: string}>} */
const CATEGORIES = {
  gpu: { label: "GPUs", device: "GPU", unit: "GPU-hours" },
  drive: { label: "Drives", device: "drive", unit: "Hours" },
  port: { label: "Network devices", device: "network device", unit: "Hours" },
  other: { label: "Other devices", device: "other device", unit: "Hours" },
};
/** The number of fill patterns. The smallest series share the last one. */
const PATTERNS = 6;

/** @param {Row[]} rows */
const hoursOf = (rows) => sum(rows.map((row) => row.hours));

/** Only servers with a reporter have GPU figures. @param {Row[]} rows */
function busyCell(rows) {
  const measured = sum(rows.map((row) => row.measured));
  return measured > 0 && [decimal(sum(rows.map((row) => row.busy))), hint(`of ${decimal(measured)} measured`)];
}

function selection() {
  const { query } = current();
  return {
    days: PERIODS.find((each) => each === query.get("days")) ?? "30",
    by: GROUPINGS.find((each) => each === query.get("by")) ?? "model",
    category: Object.keys(CATEGORIES).find((each) => each === query.get("category")) ?? "gpu",
  };
}

async function load() {
  const { days, by, category } = selection();
  const dates = Array.from({ length: Number(days) }, (_, ago) =>
    new Date(Date.now() - ago * DAY_MS).toISOString().slice(0, 10),
  ).reverse();
  const query = { start: `${dates[0]}T00:00:00Z`, by: `${by},day`, category };
  const { rows, unused_reservations, other_categories } = await get(`${OURS}/usage`, query);
  return {
    dates,
    by,
    category,
    others: other_categories,
    unused: unused_reservations,
    rows: rows.map((row) => ({
      day: row.day ?? "",
      name: row[by] ?? "",
      hours: Number(row.device_hours),
      busy: Number(row.busy_hours),
      measured: Number(row.measured_hours),
    })),
  };
}

/** @param {Visit} visit */
export default function usagePage({ signal }) {
  const { days, by, category } = selection();
  const report = live(signal, load, render, () => 300);
  const controls = [
    h(
      "select",
      { name: "category", "aria-label": "Devices" },
      options(
        Object.entries(CATEGORIES).map(([name, { label }]) => [name, label]),
        category,
      ),
    ),
    h(
      "select",
      { name: "days", "aria-label": "Period" },
      options(
        PERIODS.map((each) => [each, `Last ${each} days`]),
        days,
      ),
    ),
    h(
      "select",
      { name: "by", "aria-label": "Grouping" },
      options(
        GROUPINGS.map((each) => [each, `By ${each}`]),
        by,
      ),
    ),
  ];
  return [
    heading("Usage", {
      text: "The time that servers held devices, whether running or stopped.",
      actions: filters(controls, report.refresh),
    }),
    report,
  ];
}

/** @param {Awaited<ReturnType<typeof load>>} data */
const render = (data) => [
  heldCards(data),
  data.unused.length > 0 && unusedCard(data.unused, CATEGORIES[data.category].unit),
  Object.keys(data.others).length > 0 && othersCard(data.others),
];

/** @param {UsageReport["other_categories"]} others */
function othersCard(others) {
  const rows = Object.entries(others).map(([name, hours]) => [CATEGORIES[name].label, decimal(hours)]);
  return card("Counted apart", table(["Devices", "Hours"], rows));
}

/** @param {UnusedReservation[]} unused @param {string} unit */
function unusedCard(unused, unit) {
  const rows = unused.map((each) => [each.name || each.id, each.user, each.project, decimal(each.device_hours)]);
  return card(
    "Reserved and not used",
    table(["Reservation", "Owner", "Project", unit], rows),
    hint("Counts in the queue, but not in the totals"),
  );
}

/** @param {Awaited<ReturnType<typeof load>>} data */
function heldCards({ dates, by, rows, category }) {
  const { device, unit: hoursName } = CATEGORIES[category];
  if (!rows.length)
    return card(
      `${hoursName} per day`,
      empty(`No ${device} was held in this period`, "Choose a longer period, or start a server.", launchButton()),
    );
  const all = hoursOf(rows);
  const series = [...Map.groupBy(rows, (row) => row.name)]
    .sort(([, a], [, b]) => hoursOf(b) - hoursOf(a))
    .map(([name, own], rank) => ({ name, own, pattern: `series series-${Math.min(rank + 1, PATTERNS)}` }));
  const peak = Math.max(...[...Map.groupBy(rows, (row) => row.day).values()].map(hoursOf), 0.1);
  const unit = 10 ** Math.floor(Math.log10(peak));
  const top = Math.ceil(peak / unit) * unit;
  const columns = dates.map((day) =>
    h(
      "div",
      "",
      series.map(({ name, own, pattern }) => {
        const hours = hoursOf(own.filter((row) => row.day === day));
        return (
          hours > 0 &&
          h("i", {
            class: pattern,
            title: `${day} · ${name}: ${decimal(hours)} h`,
            css: { height: `${(100 * hours) / top}%` },
          })
        );
      }),
    ),
  );
  const chart = h(
    "div",
    { class: "chart hint", role: "img", "aria-label": `${hoursName} per day by ${by}. The totals follow.` },
    h(
      "div",
      "scale",
      [top, top / 2, 0].map((value) => h("span", "", decimal(value))),
    ),
    h("div", "plot", columns),
    h(
      "div",
      "spread",
      [dates[0], dates[dates.length >> 1], dates.at(-1)].map((day) => h("span", "", day)),
    ),
  );
  const totals = series.map(({ name, own, pattern }) => [
    h("span", "row", h("i", `swatch ${pattern}`), h("strong", "", name)),
    decimal(hoursOf(own)),
    busyCell(own),
    [hint(`${Math.round((100 * hoursOf(own)) / all)}%`), meter(hoursOf(own), all)],
  ]);
  return [
    card(`${hoursName} per day`, chart, hint(h("b", "", decimal(all)), " in total · days in UTC")),
    card(
      `Totals by ${by}`,
      table([words(by), hoursName, "Busy", "Share"], totals),
      hint(`Export with jetbridge usage --csv${category === "gpu" ? "" : ` --category ${category}`}`),
    ),
  ];
}
