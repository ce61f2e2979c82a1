// The GPUs over time: past turns, present holders, expected turns and reservations.

import { CONSOLE, can, get, isOperator } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, localValue, timeText, zoneName } from "../lib/format.js";
import { live } from "./live.js";
import { endButton, removeButton, reserveButton } from "./reservations.js";
import * as words from "./timeline-words.js";
import { actions, button, card, hint, link, mono } from "./ui.js";

/** @typedef {ReturnType<typeof axisOf>} Axis */
/** @typedef {{start: string | null, end: string | null}} Period */

const HOUR = 3_600_000;
const SPANS = { days: "4 days", weeks: "2 weeks" };
/** The percentage of the axis that a sentence needs. */
const TEXT_ROOM = 30;

/** The choice holds for every page. */
let span = "days";

/** With `reserving`, the card offers to reserve GPUs. @param {AbortSignal} signal */
export function timelineCard(signal, { reserving = false } = {}) {
  /** @param {TimelineView} view */
  function render(view) {
    const choices = Object.entries(SPANS).map(([value, label]) => {
      const choose = () => {
        span = value;
        region.refresh();
      };
      return Object.assign(button(label, choose, "small drawn"), { ariaPressed: String(value === span) });
    });
    const tools = h("div", "row", choices, reserving && view.allows_reservations && reserveButton());
    return card("Who has the GPUs", [chart(view), reserving && whatAdminsCanAllow(view)], tools);
  }
  if (!can("jetbridge:queue:list")) return undefined;
  const region = live(signal, () => get(`${CONSOLE}/timeline`, { span }), render);
  return region;
}

/** @param {TimelineView} view */
function whatAdminsCanAllow({ allows_reservations, models }) {
  const present = models.flatMap(({ cards, requests }) => [...cards.map((each) => each.holder), ...requests]);
  return [
    !allows_reservations && hint("An admin can turn reservations on with ", mono("jetbridge allow reserve"), "."),
    present.some((each) => each && !each.party) &&
      hint("An admin can show other projects' names with ", mono("jetbridge allow names"), "."),
  ];
}

/** `at` turns a time into a percentage of the axis. An end that is not known is at 100. @param {TimelineView} view */
function axisOf({ start, now, end }) {
  const [first, last] = [Date.parse(start), Date.parse(end)];
  const at = (/** @type {string | Date | null} */ time) =>
    time ? Math.min(100, Math.max(0, (100 * (+new Date(time) - first)) / (last - first))) : 100;
  const midnights = [];
  for (const day = new Date(first); day.setHours(24, 0, 0, 0) < last;) midnights.push(new Date(day));
  return { at, now, end, midnights, pastHours: Math.floor((Date.parse(now) - first) / HOUR) };
}

/** @param {TimelineView} view */
function chart(view) {
  if (!view.models.length) return hint("No GPU is in service.");
  const axis = axisOf(view);
  const now = new Date(view.now);
  const days = axis.midnights.map((day) =>
    h("span", { css: { left: `${axis.at(day)}%` } }, axis.at(day) < 95 && words.dayName(day)),
  );
  const head = h("div", "strip", h("b", "", `Now, ${localValue(now).slice(11)} ${zoneName(now)}`), days);
  const lines = axis.midnights.map((day) => `linear-gradient(var(--line) 0 0) ${axis.at(day)}% / 1px 100% no-repeat`);
  const body = view.models.map((model) => section(model, axis));
  return h(
    "div",
    { class: `turns ${span}`, css: { "--now": `${axis.at(now)}%`, "--days": lines.join() } },
    h("div", { class: "axis drawn", "aria-hidden": "true" }, h("div"), head),
    body,
    legend(body),
  );
}

/** Explains the marks that are drawn. @param {HTMLElement[]} sections */
function legend(sections) {
  const marks = {
    ours: isOperator() ? "In use" : "Your project",
    others: "Other projects",
    expected: "Expected, may change",
    reserved: "Reserved",
    stranded: "Held, but out of service",
    endless: "No end is known",
  };
  const drawn = Object.entries(marks).filter(([mark]) => sections.some((each) => each.querySelector(`.${mark}`)));
  const keys = drawn.map(([mark, text]) => h("span", "", h("i", `bar ${mark}`), text));
  return h("div", { class: "legend drawn", "aria-hidden": "true" }, keys);
}

/** @param {TimelineModel} model @param {Axis} axis */
function section(model, axis) {
  const { name, unit, band, holders, requests, reservations, waiting } = model;
  /** @param {string} title @param {Child[]} rows */
  const group = (title, rows) =>
    rows.length > 0 && [h("div", "lane", h("h4", "hint", title), h("div", "strip drawn")), h("ul", "", rows)];
  /** @param {{party: TimelineParty | null, count: number}} each */
  const owner = ({ party, count }) => [
    party && h("span", "hint", ` ${words.person(party)}`),
    count > 1 && h("span", "hint", ` · ${counted(count, unit)}`),
  ];
  const holderRows = holders.map((each) =>
    row(counted(each.count, unit), heldBar(each, axis), words.holderText(each, axis.now), each, axis),
  );
  const requestRows = requests.map((each) => {
    const label = [each.position && `${each.position}. `, words.serverName(each.party), owner(each)];
    return row(label, bar("expected", each, axis), words.requestText(each, axis.now), each, axis);
  });
  const reservationRows = reservations.map((each) => {
    const { party } = each;
    const booked = party?.id ? { ...party, id: party.id } : undefined;
    const label = [party?.name ?? words.person(null), owner(each)];
    const element = row(label, bar("reserved", each, axis), words.reservationText(each, axis.now), each, axis);
    if (booked) element.append(actions(endButton(booked), removeButton(booked)));
    return element;
  });
  const text = [words.summary(model), " ", words.peopleText(model)];
  const unlisted = requests.length < waiting ? `, ${requests.length} of ${waiting}` : "";
  return h(
    "section",
    "",
    h("div", "lane model", h("h3", "", name || "Without GPUs"), h("p", "", text)),
    h("ul", "", cardRows(model.cards, axis), band && bandRow(band, model, axis), holderRows),
    group(`Waiting${unlisted}`, requestRows),
    group("Reserved", reservationRows),
  );
}

/** The cards with nothing to draw share one row, unless no card has anything. @param {TimelineCard[]} cards @param {Axis} axis */
function cardRows(cards, axis) {
  const isBlank = (/** @type {TimelineCard} */ each) =>
    each.state === "free" && !each.is_reserved && !each.holder && !each.past.length;
  const blank = cards.filter(isBlank);
  if (blank.length === cards.length) return [];
  const rows = cards.map((each, at) => !(blank.length > 1 && isBlank(each)) && cardRow(each, at + 1, axis));
  return [rows, blank.length > 1 && row(`${blank.length} more cards`, null, hint("Not in use"), null, axis)];
}

/** @param {TimelineCard} card @param {number} number @param {Axis} axis */
function cardRow({ host, address, state, is_reserved, past, holder }, number, axis) {
  const label =
    host && address
      ? [link(host, ["hosts", host, "devices", address]), h("span", "hint", ` ${address.replace(/^0000:/, "")}`)]
      : `Card ${number}`;
  const bars = past.map((each) => {
    const fits = axis.at(each.end) - axis.at(each.start) > (each.party?.user.length ?? 100) + 1;
    const element = bar(`${side(each)} past`, each, axis, fits && each.party?.user);
    return element && Object.assign(element, { title: `${words.person(each.party)}: ${exactly(each)}` });
  });
  const text = holder
    ? words.holderText(holder, axis.now)
    : hint(is_reserved ? "Reserved, not in use" : words.UNHELD[state]);
  const element = row(label, [bars, holder && heldBar(holder, axis)], text, holder, axis);
  element.append(h("div", "hint spoken", words.pastText(past, axis.now)));
  return element;
}

/** @param {Period} period */
const exactly = ({ start, end }) => [start, end].flatMap((each) => (each ? timeText(new Date(each)) : [])).join(" to ");

/** @param {TimelineTurn} turn */
const side = ({ party }) => (party?.is_ours ? "ours" : "others");

/** The part before now is pale, like a past turn. @param {TimelineTurn} turn @param {Axis} axis */
function heldBar(turn, axis) {
  const before = bar(`${side(turn)} past lasting`, { start: turn.start, end: axis.now }, axis);
  return [before, bar(`${turn.is_stranded ? "stranded" : side(turn)} held`, { start: axis.now, end: turn.end }, axis)];
}

/** Draws nothing without a start on the axis. @param {string} kind @param {Period} period @param {Axis} axis @param {Child} [text] */
function bar(kind, { start, end }, axis, text) {
  if (!start || axis.at(start) === 100) return undefined;
  const css = { left: `${axis.at(start)}%`, right: `${100 - axis.at(end)}%` };
  const shape = end ? (end > axis.end ? "cut" : "") : "endless";
  return h("i", { class: `bar ${kind} ${shape}`, css, title: exactly({ start, end }), "aria-hidden": "true" }, text);
}

/** @param {Child} label @param {Child} bars @param {Child} text @param {Period | null} period @param {Axis} axis */
function row(label, bars, text, period, axis) {
  const [place, from, to] = textPlace(period, axis);
  const caption = h(
    "div",
    { class: `caption ${place}`, css: { "--from": `${from}%`, "--to": `${to}%` } },
    h("div", "", text),
  );
  return h("li", "lane", h("div", "label", label), h("div", "strip", bars, caption));
}

/** Puts a sentence after its bar, or else where it has most room. @param {Period | null} period @param {Axis} axis @returns {[string, number, number]} */
function textPlace(period, axis) {
  const now = axis.at(axis.now);
  if (!period?.start) return ["after", now, 100];
  const [start, end] = [Math.max(now, axis.at(period.start)), Math.max(now, axis.at(period.end))];
  if (100 - end >= TEXT_ROOM) return ["after", end, 100];
  return end - start >= start - now ? ["inside", start, end] : ["before", now, start];
}

/** Stacks the hourly means. @param {TimelineBand} band @param {TimelineModel} model @param {Axis} axis */
function bandRow(band, { total, unit }, axis) {
  let below = band.ours.map(() => 0);
  const layers = Object.entries(band).flatMap(([kind, values]) => {
    const [bottom, top] = [below, values.map((value, hour) => below[hour] + value)];
    below = top;
    return values.some(Boolean) ? { kind, bottom, top } : [];
  });
  if (!layers.length) return undefined;
  const height = Math.max(total, ...below, 1);
  /** @param {number[]} values */
  const steps = (values) =>
    values.flatMap((value, hour) =>
      [hour, hour + 1].map((x) => `${(100 * x) / values.length}% ${100 - (100 * value) / height}%`),
    );
  const areas = layers.map(({ kind, bottom, top }) =>
    h("i", { class: `area ${kind}`, css: { "clip-path": `polygon(${[...steps(top), ...steps(bottom).reverse()]})` } }),
  );
  return h(
    "li",
    "lane",
    h("div", "label drawn", total ? `All ${counted(total, unit)}` : `All ${unit}s`),
    h("div", "strip band drawn", areas),
    h("div", "hint spoken", words.bandText(band, axis.pastHours)),
  );
}
