// The building blocks of every page.

import { fill, h } from "../lib/dom.js";
import { href, withQuery } from "../lib/route.js";
import { icon } from "./icons.js";

export const PAGE = 25;
export const toasts = h("div", { class: "toasts", role: "status" });

/** @param {string} text */
export function toast(text) {
  const element = h("p", "toast", text);
  fill(toasts, element);
  setTimeout(() => element.remove(), 5000);
}

/** @param {Child} label @param {string[]} segments @param {Record<string, unknown>} [query] */
export const link = (label, segments, query) => h("a", { href: href(segments, query) }, label);

/** @param {Child} label @param {string} page its path in the manual */
export const manualLink = (label, page) => h("a", { href: `/ui/manual/${page}`, target: "_blank" }, label);

/** It ignores clicks while the promise of an earlier one is open. @param {Child} label @param {() => unknown} click */
export function button(label, click, kind = "") {
  const element = h("button", { type: "button", class: `button ${kind}` }, label);
  element.addEventListener("click", async () => {
    if (element.ariaDisabled) return;
    element.ariaDisabled = "true";
    try {
      await click();
    } finally {
      element.ariaDisabled = null;
    }
  });
  return element;
}

// The second click of a double click would reach whatever the first has put under the pointer.
addEventListener(
  "click",
  (event) => {
    const isGuarded = event.target instanceof Element && event.target.closest(".button:not(.repeats)");
    if (event.detail < 2 || !isGuarded) return;
    event.preventDefault();
    event.stopPropagation();
  },
  { capture: true },
);

/** @param {Child} label @param {string[]} segments @param {Record<string, unknown>} [query] */
export const linkButton = (label, segments, query) => h("a", { class: "button", href: href(segments, query) }, label);

/** The buttons of a table row, in a last column without a name. @param {Child[]} buttons */
export const actions = (...buttons) => h("div", "row end actions", buttons);

/** Shows a state by text, icon and colour. @param {string} text @param {Tone} tone */
export const badge = (text, tone) => h("span", `badge ${tone}`, icon(tone, { width: 12, height: 12 }), text);

/** @param {Child} text */
export const tag = (text) => h("span", "tag", text);

/** @param {Child[]} text */
export const hint = (...text) => h("div", "hint", text);

/** @param {Child} text */
export const mono = (text) => (text ? h("code", "", text) : null);

/** @param {string} title @param {{trail?: Child[], badges?: Child, text?: Child, actions?: Child}} parts */
export function heading(title, { trail, badges, text, actions } = {}) {
  document.title = `${title} · Jetbridge`;
  return h(
    "div",
    "heading",
    h(
      "div",
      "",
      trail && h("nav", { class: "trail", "aria-label": "Breadcrumb" }, trail),
      h("div", "row", h("h1", "", title), badges),
      text && h("p", "lead", text),
    ),
    h("div", "row", actions),
  );
}

/** @param {string} title @param {Child} body @param {Child} [aside] */
export const card = (title, body, aside) =>
  h("section", "card", h("div", "card-head", h("h2", "", title), aside), body);

/** @param {string} label @param {Child} value @param {Child} detail */
export const stat = (label, value, detail) => h("div", "card stat", hint(label), h("strong", "", value), hint(detail));

/** The API's messages put commands between backticks. @param {string} text */
export const withCommands = (text) => text.split(/`([^`]+)`/).map((part, at) => (at % 2 ? mono(part) : part));

/** @param {Tone} tone @param {Child} title @param {Child[]} body */
export const notice = (tone, title, ...body) =>
  h(
    "div",
    `notice ${tone}`,
    icon(tone),
    h(
      "div",
      "",
      h("strong", "", title),
      body.map((each) => each && h("div", "", typeof each === "string" ? withCommands(each) : each)),
    ),
  );

/** @param {string} title @param {Child[]} next what the user can do about it */
export const empty = (title, ...next) =>
  h(
    "div",
    "empty",
    h("strong", "", title),
    next.map((each) => h("div", "", each)),
  );

/** On a phone each row becomes a block with labelled cells. @param {string[]} columns @param {Child[][]} rows */
export function table(columns, rows) {
  return h(
    "table",
    "",
    h(
      "thead",
      "",
      h(
        "tr",
        "",
        columns.map((name) => h("th", { scope: "col" }, name || h("span", "unseen", "Actions"))),
      ),
    ),
    h(
      "tbody",
      "",
      rows.map((cells) =>
        h(
          "tr",
          "",
          cells.map((cell, at) =>
            h(
              "td",
              { "data-label": columns[at] },
              [cell].flat(2).some((each) => each || each === 0) ? h("div", "", cell) : h("div", "none", "–"),
            ),
          ),
        ),
      ),
    ),
  );
}

/** Lists the properties that have a value. @param {Record<string, Child>} values */
export function facts(values) {
  return h(
    "dl",
    "facts",
    Object.entries(values).map(([name, value]) => (value || value === 0) && [h("dt", "", name), h("dd", "", value)]),
  );
}

/** @param {string} text */
export function code(text) {
  const block = h("pre", { tabindex: 0 }, text);
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      toast("Copied");
    } catch {
      getSelection()?.selectAllChildren(block); // the clipboard API needs HTTPS or localhost
      toast("Selected. Press Ctrl+C to copy.");
    }
  }
  return h(
    "div",
    "code",
    block,
    h("button", { type: "button", "aria-label": "Copy", title: "Copy", on: { click: copy } }, icon("copy")),
  );
}

/** @param {string} name the query value that selects the tab @param {Record<string, string>} labels @param {string} selected */
export function tabs(name, labels, selected, title = "Sections") {
  return h(
    "nav",
    { class: "tabs", "aria-label": title },
    Object.entries(labels).map(([value, label]) =>
      h("a", { href: withQuery({ [name]: value, offset: "" }), "aria-current": value === selected && "page" }, label),
    ),
  );
}

/** @param {number} offset @param {boolean} more */
export function pager(offset, more, summary = "") {
  /** @param {string} label @param {number} to */
  const turn = (label, to) => h("a", { class: "button", href: withQuery({ offset: Math.max(0, to) }) }, label);
  return (
    (offset > 0 || more) &&
    h("div", "pager", hint(summary), offset > 0 && turn("Previous", offset - PAGE), more && turn("Next", offset + PAGE))
  );
}

/** Pages a list that was requested with one item more than a page. @param {{id: string}[]} items @param {string | null} [marker] */
export function markerPager(items, marker) {
  /** @param {string} label @param {string} to */
  const turn = (label, to) => h("a", { class: "button", href: withQuery({ marker: to }) }, label);
  return h("div", "pager", marker && turn("Newest", ""), items.length > PAGE && turn("Older", items[PAGE - 1].id));
}
