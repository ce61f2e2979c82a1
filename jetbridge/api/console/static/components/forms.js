// Fields, forms, filters and dialogs.

import { fill, h } from "../lib/dom.js";
import { remember } from "../lib/route.js";
import { messageOf } from "./live.js";
import { button, hint, notice } from "./ui.js";

/** @typedef {(values: Record<string, string>) => Promise<unknown>} Submit */

/** @param {string} label @param {HTMLElement} control @param {Child} [help] */
export const field = (label, control, help) =>
  h("div", "field", h("label", "", h("span", "", label), control), help && hint(help));

/** @param {string[][]} choices pairs of value and label @param {string | null} [selected] */
export const options = (choices, selected) =>
  choices.map(([value, label]) => h("option", { value, selected: value === selected }, label));

/** @param {Named[]} items */
export const byId = (items) => items.map((each) => [each.id, each.name || each.id]);

/** @param {HTMLFormElement} element */
export const valuesOf = (element) =>
  Object.fromEntries([...new FormData(element)].map(([name, value]) => [name, String(value)]));

/**
 * A form that submits once at a time, and keeps its values when the API refuses them.
 * @param {Child} fields @param {string} label @param {Submit} submit @param {{kind?: string, cancel?: Child}} more
 */
export function form(fields, label, submit, { kind = "primary", cancel } = {}) {
  const problem = h("div", { role: "alert" });
  const confirm = h("button", { type: "submit", class: `button ${kind}` }, label);
  const element = h("form", "stack", fields, problem, h("div", "row end", cancel, confirm));
  element.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (confirm.ariaDisabled) return;
    confirm.ariaDisabled = "true";
    try {
      await submit(valuesOf(element));
    } catch (error) {
      fill(problem, notice("bad", `${label} failed`, messageOf(error)));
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

/** @param {string} title @param {Child} body @param {string} label @param {Submit} submit */
export function dialog(title, body, label, submit, kind = "primary") {
  const element = h("dialog", { "aria-label": title }, h("h2", "", title));
  element.addEventListener("close", () => element.remove());
  const close = () => element.close();
  element.append(form(body, label, (values) => submit(values).then(close), { kind, cancel: button("Cancel", close) }));
  addEventListener("hashchange", close, { once: true });
  document.body.append(element);
  element.showModal();
}
