// Formats numbers, sizes and times.

import { fill, h } from "./dom.js";

/** @param {number[]} values */
export const sum = (values) => values.reduce((total, value) => total + value, 0);

/** @param {number} value */
export const decimal = (value) => value.toLocaleString("en", { maximumFractionDigits: value < 1 ? 2 : 1 });

/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${decimal(count)} ${noun}${count === 1 ? "" : "s"}`;

/** @param {number} mib */
export function size(mib) {
  if (mib >= 2 ** 20) return `${decimal(mib / 2 ** 20)} TiB`;
  return mib && mib < 1024 ? `${mib} MiB` : `${decimal(mib / 1024)} GiB`;
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 1) return `${(seconds * 1000).toFixed(seconds < 0.01 ? 1 : 0)} ms`;
  if (seconds < 120) return `${decimal(seconds)} s`;
  if (Math.round(seconds / 60) < 120) return `${Math.round(seconds / 60)} min`;
  return seconds < 172800 ? `${decimal(seconds / 3600)} h` : `${decimal(seconds / 86400)} days`;
}

/** The API's times are in UTC, with or without a zone. @param {string} text */
const parse = (text) => new Date(/(Z|\+\d\d:\d\d)$/.test(text) ? text : `${text}Z`);

/** @param {string} start @param {string | null} end */
export const elapsed = (start, end) => duration(Math.max(0, (end ? +parse(end) : Date.now()) - +parse(start)) / 1000);

/** Returns what the reader's clock shows, as in a datetime-local field. @param {Date} date */
export const localValue = (date) => new Date(+date - date.getTimezoneOffset() * 60000).toISOString().slice(0, 16);

/** Names the reader's zone by its offset at that time. @param {Date} date */
export function zoneName(date) {
  const offset = -Math.trunc(date.getTimezoneOffset());
  if (!offset) return "UTC";
  const hours = `UTC${offset > 0 ? "+" : "-"}${Math.floor(Math.abs(offset) / 60)}`;
  return offset % 60 ? `${hours}:${twoDigits(Math.abs(offset) % 60)}` : hours;
}

/** @param {number} value */
const twoDigits = (value) => String(value).padStart(2, "0");

/** Formats a time as sentences/times.py does. `exact` keeps seconds other than 0. @param {Date} date */
export function timeText(date, exact = false) {
  const seconds = exact && date.getSeconds() ? `:${twoDigits(date.getSeconds())}` : "";
  return `${localValue(date).replace("T", " ")}${seconds} ${zoneName(date)}`;
}

/** @param {string} text */
export function time(text) {
  const date = parse(text);
  return h("time", { datetime: date.toISOString(), title: date.toISOString() }, timeText(date));
}

const NEAR_MINUTES = 48 * 60;

/**
 * Words a time within two days: "5 min ago", or "in 8 h" for one that is due. An overdue event is "now".
 * A past event stays in the past, also if the browser's clock is slow.
 * @param {Date} date
 */
function nearText(date, isDue = false) {
  const ahead = Math.round((+date - Date.now()) / 60000);
  const minutes = Math.abs(ahead);
  if (isDue ? ahead <= 0 : ahead >= 0) return isDue ? "now" : "just now";
  if (minutes > NEAR_MINUTES) return undefined;
  const hours = minutes < 600 ? Math.round(minutes / 30) / 2 : Math.round(minutes / 60);
  const length = minutes < 120 ? `${minutes} min` : `${hours} h`;
  return ahead > 0 ? `in ${length}` : `${length} ago`;
}

/** @param {string} text */
export const isNearFuture = (text) => Boolean(nearText(parse(text), true)?.startsWith("in "));

/** @param {HTMLTimeElement} element */
function redrawNear(element) {
  const [date, { near, exact, before }] = [new Date(element.dateTime), element.dataset];
  const [relative, absolute] = [nearText(date, near === "due"), timeText(date)];
  // A line may break between the spans, but not within one.
  const parts = relative
    ? [h("span", "", relative), exact && [" ", h("span", "", `(${absolute})`)]]
    : [before, h("span", "", absolute)];
  fill(element, parts);
  return element;
}

/**
 * A time that reads "8 h ago" or "in 8 h" while it is near, and keeps up with the clock. Its tooltip, or a tap, has the exact time.
 * `before` precedes a far time, as in "on ". `exact` always shows both. `due` is for what has not happened yet.
 * @param {string} text @param {{before?: string, exact?: boolean, due?: boolean}} how
 */
export function near(text, { before = "", exact = false, due = false } = {}) {
  const date = parse(text);
  const element = h("time", { datetime: date.toISOString(), title: timeText(date) });
  Object.assign(element.dataset, { near: due ? "due" : "", before, exact: exact ? "true" : "" });
  element.addEventListener("click", () => {
    element.dataset.exact = "true";
    redrawNear(element);
  });
  return redrawNear(element);
}

/** A coming time after a verb: "Stops ", then "in 8 h", "now" or "on 2027-01-11 09:00 UTC". @param {string} text */
export const soon = (text, exact = false) => near(text, { before: "on ", due: true, exact });

setInterval(() => {
  for (const each of document.querySelectorAll("time")) if ("near" in each.dataset) redrawNear(each);
}, 20_000);

const TIME_IN_TEXT = / (\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d)?)(?:Z| UTC)(?=[.,:;)]?(?:\s|$))/g;

/** Converts the times in a message of the service, which knows no reader's zone. @param {string} message */
export const withLocalTimes = (message) =>
  message.replace(TIME_IN_TEXT, (whole, day, hour) => {
    const date = parse(`${day}T${hour}`);
    return Number.isNaN(+date) ? whole : ` ${timeText(date, true)}`;
  });

/** Formats a duration for a field of the API, rounded down to its largest unit. @param {number} seconds */
export function shortDuration(seconds) {
  const [unit, size] = Object.entries({ d: 86400, h: 3600, m: 60 }).find(([, each]) => seconds >= each) ?? ["s", 1];
  return `${Math.floor(seconds / size)}${unit}`;
}

/** Formats a duration for a field of the API, rounded up to whole minutes, such as 2h55m. @param {number | null} [seconds] */
export function typedDuration(seconds) {
  const minutes = Math.ceil((seconds ?? 0) / 60);
  const parts = { d: Math.floor(minutes / 1440), h: Math.floor(minutes / 60) % 24, m: minutes % 60 };
  return Object.entries(parts)
    .map(([unit, count]) => (count ? `${count}${unit}` : ""))
    .join("");
}

/** Quotes a word for a POSIX shell. @param {string} word */
export const quoted = (word) => (/^[\w@+:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Turns an identifier such as VERIFY_RESIZE or confirmResize into words. @param {string} name */
export function words(name) {
  const text = name
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/[_-]/g, " ")
    .toLowerCase();
  return text.charAt(0).toUpperCase() + text.slice(1);
}
