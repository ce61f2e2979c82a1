// Fields, forms, filters and dialogs.

import { ApiError, LostReply, send } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { remember } from "../lib/route.js";
import { messageOf, refreshAll } from "./live.js";
import { recheck } from "./rechecks.js";
import { explained } from "./sentences.js";
import { button, hint, link, notice, toast } from "./ui.js";

/** @typedef {Record<string, string>} Values */
/** @typedef {(values: Values, closed: AbortSignal) => Promise<unknown>} Submit */
/** @typedef {() => Child | Promise<Child>} Fields */

/** @param {string} label @param {HTMLElement} control @param {Child} [help] */
export const field = (label, control, help) =>
  h("div", "field", h("label", "", h("span", "", label), control), help && hint(help));

/** @param {string[][]} choices pairs of value and label @param {string | null} [selected] */
export const options = (choices, selected) =>
  choices.map(([value, label]) => h("option", { value, selected: value === selected }, label));

/** @param {string} name @param {string[][]} choices @param {string | null} [selected] */
export const select = (name, choices, selected) =>
  h("select", { name, required: choices.every(([value]) => value) }, options(choices, selected));

/** @param {string} name @param {number} value @param {Record<string, number>} [limits] */
export const number = (name, value, limits) =>
  h("input", { name, type: "number", min: 1, value, required: true, ...limits });

/** Its value is "true" or missing. @param {string} name @param {Child} label */
export const checkbox = (name, label, checked = false) =>
  h("label", "tick", h("input", { type: "checkbox", name, value: "true", checked }), h("span", "", label));

/** Fields that are shown and submitted only for one choice. @param {HTMLSelectElement} control @param {string} value @param {Child} fields */
export function shownFor(control, value, fields) {
  const group = h("fieldset", "stack", fields);
  const update = () => Object.assign(group, { disabled: control.value !== value, hidden: control.value !== value });
  control.addEventListener("change", update);
  return update();
}

/** @param {{id: string, name: string | null}[]} items */
export const byId = (items) => items.map((each) => [each.id, each.name || each.id]);

/** @param {HTMLFormElement} element */
export const valuesOf = (element) =>
  Object.fromEntries([...new FormData(element)].map(([name, value]) => [name, String(value)]));

/** Says why a change has no result. @param {string} label @param {unknown} error */
function failed(label, error) {
  if (error instanceof LostReply) {
    const server = error.serverId && link("Open the server", ["servers", error.serverId]);
    return notice("warn", "The reply was lost", error.message, server);
  }
  return explained("bad", error instanceof ApiError ? error.sentence : undefined, `${label} failed`, [
    messageOf(error),
  ]);
}

addEventListener("unanswered", () => {
  const title = "The service has not answered yet";
  const text =
    "The console keeps asking for the result, and does not send the request again. Leaving does not undo it.";
  const problems = document.querySelectorAll("form[data-sending] > [role=alert]");
  for (const problem of problems) if (!problem.hasChildNodes()) fill(problem, notice("info", title, text));
  if (!problems.length) toast(`${title}. The console keeps asking for the result.`);
});

/**
 * A form that submits once at a time, and keeps its values when the API refuses them.
 * @param {Child} fields @param {string} label @param {(values: Values) => Promise<unknown>} submit
 * @param {{kind?: string, cancel?: Child, title?: string}} more `title` heads an error that comes after the form was left
 */
export function form(fields, label, submit, { kind = "primary", cancel, title = label } = {}) {
  const problem = h("div", { role: "alert" });
  const confirm = h("button", { type: "submit", class: `button ${kind}` }, label);
  const element = h("form", "stack", fields, problem, h("div", "row end", cancel, confirm));
  element.addEventListener("input", () => element.toggleAttribute("data-edited", true));
  element.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (confirm.ariaDisabled) return;
    const values = valuesOf(element);
    confirm.ariaDisabled = "true";
    element.toggleAttribute("data-sending", true);
    element.querySelector(".kept")?.remove();
    fill(problem);
    try {
      await recheck(element);
      if (element.isConnected) await submit(values);
      element.removeAttribute("data-edited");
      fill(problem);
    } catch (error) {
      fill(problem, failed(label, error));
      if (!element.isConnected && isNews(error)) message(title, failed(label, error));
      if (element.closest("dialog")) refreshAll(); // the page behind it may be out of date
      if (error instanceof LostReply && error.wasAccepted) return; // so the form stays disabled
    } finally {
      element.removeAttribute("data-sending");
    }
    confirm.ariaDisabled = null;
  });
  return element;
}

/** The person knows already of their own cancel, and of the end of their session. @param {unknown} error */
const isNews = (error) =>
  !(error instanceof DOMException && error.name === "AbortError") &&
  !(error instanceof ApiError && error.status === 401);

/** Controls whose values are kept in the URL. @param {Child} controls @param {() => unknown} changed */
export function filters(controls, changed) {
  let timer = 0;
  const element = h(
    "form",
    { class: "row filters", role: "search", on: { submit: (event) => event.preventDefault() } },
    controls,
  );
  element.addEventListener("input", () => {
    remember({ ...valuesOf(element), offset: "", marker: "" });
    clearTimeout(timer);
    timer = setTimeout(changed, 200);
  });
  return element;
}

/** @param {string} title @param {Child} body */
function modal(title, body) {
  const element = h("dialog", { "aria-label": title }, h("h2", "", title), body);
  element.addEventListener("close", () => element.remove());
  addEventListener("hashchange", () => element.close(), { once: true });
  document.body.append(element);
  element.showModal();
  return element;
}

/** @type {(title: string) => Child} */
let preface = () => null;

/** Begins every dialog with this, until the signal ends. @param {typeof preface} render @param {AbortSignal} signal */
export function prefaceDialogs(render, signal) {
  preface = (title) => !signal.aborted && render(title);
}

/** Counts the wishes for a dialog, and what outdates one. */
let wishes = 0;
for (const name of ["hashchange", "signed-out"]) addEventListener(name, () => wishes++);

/**
 * Asks, and submits the answer. A function as `body` loads it first: the dialog then opens only if the person has not
 * moved on, and an error is shown in its place.
 * @param {string} title names the target @param {Child | Fields} body @param {string} label @param {Submit} submit
 */
export async function dialog(title, body, label, submit, kind = "primary") {
  const wish = ++wishes;
  let fields;
  try {
    fields = typeof body === "function" ? await body() : body;
  } catch (error) {
    if (wish === wishes) message(title, notPossible(error));
    return;
  }
  const isOpen = [...document.querySelectorAll("dialog")].some((open) => open.ariaLabel === title);
  if (wish !== wishes || isOpen) return;
  const closed = new AbortController();
  const close = () => element.close();
  const more = { kind, title, cancel: button("Cancel", close) };
  const element = modal(
    title,
    form([preface(title), fields], label, (values) => submit(values, closed.signal).then(close), more),
  );
  element.addEventListener("close", () => closed.abort());
}

/** @param {unknown} error */
const notPossible = (error) =>
  explained("warn", error instanceof ApiError ? error.sentence : undefined, "That is not possible now", [
    messageOf(error),
  ]);

/** A dialog that only informs. @param {string} title @param {Child} body */
export function message(title, body) {
  const close = () => element.close();
  const element = modal(title, h("div", "stack", body, h("div", "row end", button("Close", close, "primary"))));
}

/**
 * A small button that asks in a dialog, sends the change and reloads the page's data.
 * @param {string} label @param {string} subject @param {Fields} fields @param {Submit} submit
 */
export function changeButton(label, subject, fields, submit, confirm = label, kind = "") {
  const title = subject ? `${label}: ${subject}` : label;
  /** @type {Submit} */
  const submitAndRefresh = (values, closed) => submit(values, closed).then(refreshAll);
  const ask = () => dialog(title, fields, confirm, submitAndRefresh, `primary ${kind}`);
  return Object.assign(button(label, ask, `small ${kind}`), { ariaLabel: title });
}

/**
 * A `changeButton` for something that has values. It loads them, because the page may be old.
 * `save` gets only the fields that the person has changed, with "" for an unticked box. Without any, nothing is sent.
 * @template Present
 * @param {string} label @param {string} subject @param {() => Promise<Present>} load
 * @param {(present: Present) => Child | Promise<Child>} fields
 * @param {(changed: Values, present: Present) => Promise<unknown>} save
 */
export function editButton(label, subject, load, fields, save, confirm = "Save") {
  /** @type {Present} */
  let present;
  /** @type {Values} */
  let before;
  async function prepare() {
    present = await load();
    const draft = h("form", "", await fields(present));
    before = valuesOf(draft);
    return [...draft.childNodes];
  }
  /** @param {Values} values */
  async function submit(values) {
    const after = { ...Object.fromEntries(Object.keys(before).map((name) => [name, ""])), ...values };
    const changed = Object.entries(after).filter(([name, value]) => value.trim() !== (before[name] ?? "").trim());
    return changed.length ? save(Object.fromEntries(changed), present) : toast("Nothing was changed");
  }
  return changeButton(label, subject, prepare, submit, confirm);
}

/**
 * A small button whose change needs no question. It shows why the change has failed.
 * @param {string} label @param {string} subject @param {() => Promise<unknown>} run
 */
export function directButton(label, subject, run) {
  const title = subject ? `${label}: ${subject}` : label;
  async function click() {
    await run().catch((error) => isNews(error) && message(title, failed(label, error)));
    refreshAll();
  }
  return Object.assign(button(label, click, "small"), { ariaLabel: title });
}

/** @param {string} subject @param {string} effect @param {string} path */
export const deleteButton = (subject, effect, path, label = "Delete") =>
  changeButton(
    label,
    subject,
    () => h("p", "", effect),
    () => send("DELETE", path),
    label,
    "danger",
  );
