// The timeline's sentences. They stand beside the bars, and take their place on a phone and for a screen reader.

import { session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, decimal, duration, localValue, soon, sum, timeText } from "../lib/format.js";
import { link } from "./ui.js";

const DAY = 86_400_000;
const OTHERS = "Another project";
const GIVES_WAY = "stops when others need it";

/** @type {Record<string, string>} */
export const UNHELD = {
  free: "Free",
  used: "Being handed over",
  blocked: "Blocked: a related function is in use",
  cleaning: "Being cleaned",
  faulty: "Faulty",
  offline: "Offline",
};

/** @param {Child[]} parts */
const joined = (parts, separator = " · ") => parts.filter(Boolean).map((part, at) => [at > 0 && separator, part]);

/** Names a day in the reader's zone, such as "Tue 5". @param {Date} date */
export const dayName = (date) => `${date.toLocaleDateString("en", { weekday: "short" })} ${date.getDate()}`;

/** Writes a time as the axis reads: "15:00" today, "Tue 05:00" within six days, or with its date. @param {string} text @param {string} now */
function clock(text, now) {
  const date = new Date(text);
  const [day, hour] = localValue(date).split("T");
  const isNear = Math.abs(+date - Date.parse(now)) < 6 * DAY;
  const prefix = isNear ? date.toLocaleDateString("en", { weekday: "short" }) : day;
  const shown = localValue(new Date(now)).startsWith(day) ? hour : `${prefix} ${hour}`;
  return h("time", { datetime: date.toISOString(), title: timeText(date) }, shown);
}

/** Writes at least a minute, because the timeline does not follow the seconds. @param {string} start @param {string} end */
function length(start, end) {
  const seconds = (Date.parse(end) - Date.parse(start)) / 1000;
  return seconds < 120 ? "1 min" : duration(seconds);
}

/** @param {TimelineParty | null} party */
export function person(party) {
  if (!party) return OTHERS;
  return party.project === session.project ? party.user : `${party.user} of ${party.project}`;
}

/** @param {TimelineParty | null} party */
export const serverName = (party) => (party?.id ? link(party.name, ["servers", party.id]) : (party?.name ?? OTHERS));

/** @param {TimelineTurn} turn @param {string} now */
function turnEnd({ end, in_reservation, is_stranded, is_preemptible, is_borrowed }, now) {
  if (is_stranded) return "out of service";
  const until = end && [in_reservation ? "reserved until " : "until ", clock(end, now)];
  return is_preemptible ? joined([is_borrowed && "borrowed", until, GIVES_WAY]) : until || "no time limit";
}

/** @param {TimelineTurn} turn @param {string} now */
export const holderText = (turn, now) =>
  joined([
    turn.party ? h("strong", "", person(turn.party)) : OTHERS,
    turn.party && serverName(turn.party),
    turnEnd(turn, now),
  ]);

/** Names a card's last turns. @param {TimelineTurn[]} past @param {string} now */
export function pastText(past, now) {
  const last = past.slice(-2).toReversed();
  const turns = last.map(({ party, end }) => [party?.user ?? "another project", " until ", clock(end ?? now, now)]);
  return last.length > 0 && ["Before: ", joined(turns, ", ")];
}

/** @param {TimelineRequest} request @param {string} now */
export function requestText({ start, end, since, position, in_reservation, is_preemptible }, now) {
  const waited = since && `has waited ${length(since, now)}`;
  if (!start) return joined([position ? "No start is known" : "Is starting, or has no place yet", waited]);
  const limit = end && (in_reservation ? [", reserved until ", clock(end, now)] : `, for up to ${length(start, end)}`);
  return joined([
    ["From about ", clock(start, now), limit],
    is_preemptible ? GIVES_WAY : !end && "no time limit",
    waited,
  ]);
}

/** @param {TimelineReservation} reservation @param {string} now */
export function reservationText({ start, end, count, in_use, risk, flavor }, now) {
  const use = count > 0 && (in_use === count ? "in use" : in_use ? `${in_use} of ${count} in use` : "unused");
  const period = hasBegun(start, now)
    ? [["Until ", clock(end, now)], use]
    : [[clock(start, now), " to ", clock(end, now)]];
  return joined([...period, flavor && `flavor ${flavor}`, risk && h("b", "risk", `At risk: ${risk}`)]);
}

/** `now` is a whole minute. @param {string} start @param {string} now */
const hasBegun = (start, now) => Date.parse(start) < Date.parse(now) + 60_000;

/** @param {TimelineModel} model */
export function summary({ unit, total, in_use, reserved, free, waiting, requests }) {
  const counts = { "in use": in_use, reserved, free, unavailable: Math.max(total - in_use - reserved - free, 0) };
  const states = Object.entries(counts).filter(([, count]) => count);
  const [only] = states.length === 1 && total > 0 ? states[0] : [];
  const all = { 1: `The ${unit} is`, 2: `Both ${unit}s are` }[total] ?? `All ${counted(total, unit)} are`;
  const use = only
    ? `${all} ${only}.`
    : states.length > 0 && `${states.map(([state, count]) => `${decimal(count)} ${state}`).join(", ")}.`;
  const [next] = requests.flatMap(({ party, start }) => (party?.is_mine && start) || []).toSorted();
  return joined(
    [
      use,
      waiting > 0 && `${counted(waiting, "request")} ${waiting === 1 ? "waits" : "wait"}.`,
      next && h("strong", "", "Your next turn is expected ", soon(next), "."),
    ],
    " ",
  );
}

/** @param {TimelineBand} band @param {number} hours those before now */
export function bandText({ ours, others }, hours) {
  const mean = sum([...ours.slice(0, hours), ...others.slice(0, hours)]) / hours;
  return `On average, ${decimal(mean)} were in use in the last ${hours > 24 ? "week" : "day"}.`;
}

/** Says who has most, if the rows do not show everyone. @param {TimelineModel} model */
export function peopleText({ people, holders }) {
  const isComplete = sum(holders.map((each) => each.count)) >= sum(people.map((each) => each.count));
  return (
    !isComplete &&
    `Most are with ${people.map(({ user, count }) => `${user} (${decimal(count)})`).join(", ")}. The rows show the turns that end first.`
  );
}
