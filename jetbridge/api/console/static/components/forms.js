// Fields, forms, filters and dialogs.

import { ApiError, send } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { remember } from "../lib/route.js";
import { messageOf, refreshAll } from "./live.js";
import { ownerWarnings } from "./owners.js";
import { explained } from "./sentences.js";
import { button, hint, toast } from "./ui.js";

/** @typedef {(values: Record<string, string>, closed: AbortSignal) => Promise<unknown>} Submit */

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

/**
 * A form that submits once at a time, and keeps its values when the API refuses them.
 * @param {Child} fields @param {string} label @param {(values: Record<string, string>) => Promise<unknown>} submit @param {{kind?: string, cancel?: Child}} more
 */
export function form(fields, label, submit, { kind = "primary", cancel } = {}) {
  const problem = h("div", { role: "alert" });
  const confirm = h("button", { type: "submit", class: `button ${kind}` }, label);
  const element = h("form", "stack", fields, problem, h("div", "row end", cancel, confirm));
  element.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (confirm.ariaDisabled) return;
    confirm.ariaDisabled = "true";
    fill(problem);
    try {
      await submit(valuesOf(element));
    } catch (error) {
      const sentence = error instanceof ApiError ? error.sentence : undefined;
      fill(problem, explained("bad", sentence, `${label} failed`, [messageOf(error)]));
    }
    confirm.ariaDisabled = null;
  });
  return element;
}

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

/** @type {() => Child} */
let preface = () => null;

/** Begins every dialog with this, until the signal ends. @param {() => Child} render @param {AbortSignal} signal */
export function prefaceDialogs(render, signal) {
  preface = () => !signal.aborted && render();
}

/** @param {string} title @param {Child} body @param {string} label @param {Submit} submit */
export function dialog(title, body, label, submit, kind = "primary") {
  const closed = new AbortController();
  const close = () => element.close();
  const cancel = button("Cancel", close);
  const element = modal(
    title,
    form([preface(), body], label, (values) => submit(values, closed.signal).then(close), { kind, cancel }),
  );
  element.addEventListener("close", () => closed.abort());
}

/** A dialog that only informs. @param {string} title @param {Child} body */
export function message(title, body) {
  const close = () => element.close();
  const element = modal(title, h("div", "stack", body, h("div", "row end", button("Close", close, "primary"))));
}

/**
 * A small button that asks in a dialog, sends the change and reloads the page's data.
 * @param {string} label @param {string} subject @param {() => Child | Promise<Child>} fields @param {Submit} submit
 */
export function changeButton(label, subject, fields, submit, confirm = label === "Edit" ? "Save" : label, kind = "") {
  const title = subject ? `${label}: ${subject}` : label;
  async function ask() {
    try {
      dialog(
        title,
        await fields(),
        confirm,
        (values, signal) => submit(values, signal).then(refreshAll),
        `primary ${kind}`,
      );
    } catch (error) {
      toast(messageOf(error));
    }
  }
  return Object.assign(button(label, ask, `small ${kind}`), { ariaLabel: title });
}

/** @param {string} subject @param {string} effect @param {string} path @param {string[]} servers those that it changes */
export const deleteButton = (subject, effect, path, label = "Delete", servers = []) =>
  changeButton(
    label,
    subject,
    async () => [await ownerWarnings(servers), h("p", "", effect)],
    () => send("DELETE", path),
    label,
    "danger",
  );
