// Checks just before a form is sent that what it shows is still so.

import { fill, h } from "../lib/dom.js";

/** @type {WeakMap<Element, () => Promise<unknown>>} */
const checks = new WeakMap();

/** Throws if the person must read the form again. @param {HTMLFormElement} form */
export const recheck = (form) => Promise.all([...form.querySelectorAll("div")].map((part) => checks.get(part)?.()));

/**
 * A warning that is loaded again before the form is sent. A new one must be confirmed too.
 * @template Data
 * @param {() => Promise<Data | undefined>} load @param {(data: Data) => Child} render
 */
export async function currentWarning(load, render) {
  let seen = await load();
  const element = h("div", "", seen && render(seen));
  checks.set(element, async () => {
    const present = await load();
    const isNew = present && JSON.stringify(present) !== JSON.stringify(seen);
    seen = present;
    fill(element, seen && render(seen));
    if (isNew) throw new Error("Nothing was sent, because the warning above is new. Read it, and confirm again.");
  });
  return element;
}

/**
 * Refuses the form if its request would now reach something else than the person saw.
 * @param {unknown} seen @param {() => Promise<unknown>} load @param {string} change says what has happened
 */
export function unlessChanged(seen, load, change) {
  const element = h("div");
  checks.set(element, async () => {
    if (JSON.stringify(await load()) !== JSON.stringify(seen))
      throw new Error(`${change} in the meantime, so nothing was sent. Close this, and look at the page again.`);
  });
  return element;
}
