// The period of the usage report: recent days, a calendar month or any dates. All are whole days in UTC.

import { options, shownFor } from "../components/forms.js";
import { h } from "../lib/dom.js";

const DAY_MS = 86_400_000;
const RECENT_DAYS = ["7", "30", "90"];
const LISTED_MONTHS = 24;
const DATES = "dates";

/** @param {number} time */
const dayOf = (time) => new Date(time).toISOString().slice(0, 10);

/** @param {string | null} text */
const validDay = (text) => (/^\d{4}-\d\d-\d\d$/.test(text ?? "") && Date.parse(text ?? "") >= 0 ? text : null);

/** @param {string} day such as 2026-03-31 @param {number} count */
export const daysAfter = (day, count) => dayOf(Date.parse(day) + count * DAY_MS);

/** @param {string} month such as 2026-03 @param {number} count */
export function monthsAfter(month, count) {
  const first = new Date(`${month}-01`);
  return dayOf(first.setUTCMonth(first.getUTCMonth() + count)).slice(0, 7);
}

/** Returns the choice in the page's address, and its first and last day. @param {URLSearchParams} query */
export function periodOf(query) {
  const [period, today] = [query.get("period") ?? "", dayOf(Date.now())];
  if (validDay(`${period}-01`))
    return { period, first: `${period}-01`, last: daysAfter(`${monthsAfter(period, 1)}-01`, -1) };
  const days = RECENT_DAYS.includes(period) ? period : "30";
  const recent = { period: days, first: daysAfter(today, 1 - Number(days)), last: today };
  if (period !== DATES) return recent;
  return { period, first: validDay(query.get("first")) ?? recent.first, last: validDay(query.get("last")) ?? today };
}

/** @param {string} month */
const monthName = (month) =>
  new Date(`${month}-01`).toLocaleDateString("en", { month: "long", year: "numeric", timeZone: "UTC" });

/** Firefox and Safari have no field for a month, so the menu lists them. @param {URLSearchParams} query */
export function periodControls(query) {
  const { period, first, last } = periodOf(query);
  const thisMonth = dayOf(Date.now()).slice(0, 7);
  const months = new Set(Array.from({ length: LISTED_MONTHS }, (_, ago) => monthsAfter(thisMonth, -ago)));
  if (period.includes("-")) months.add(period);
  const choices = [
    ...RECENT_DAYS.map((days) => [days, `Last ${days} days`]),
    [DATES, "Choose dates"],
    ...[...months].map((month) => [month, monthName(month)]),
  ];
  const menu = h("select", { name: "period", "aria-label": "Period" }, options(choices, period));
  /** @param {string} name @param {string} label @param {string} value */
  const day = (name, label, value) =>
    h("label", "", h("span", "hint", label), h("input", { name, type: "date", value, max: "9998-12-31" }));
  const dates = shownFor(menu, DATES, [day("first", "First day", first), day("last", "Last day", last)]);
  dates.className = "row dates";
  // The filters read the form at `input`, which comes before the `change` that enables the fields.
  menu.addEventListener("input", () => Object.assign(dates, { disabled: menu.value !== DATES }));
  return [menu, dates];
}
