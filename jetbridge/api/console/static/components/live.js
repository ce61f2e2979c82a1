// A region that loads data, shows loading and error states, and stays up to date.

import { ApiError } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { EDITED } from "./drafts.js";
import { button, link, notice } from "./ui.js";

/** Reloads every region of the page, after a change. */
export const refreshAll = () => dispatchEvent(new Event("refresh"));

/** A revision does not cover everything on a page, such as quotas and security groups. */
const MAX_AGE_MS = 120_000;

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/** @param {unknown} error @param {() => unknown} retry */
export function failure(error, retry) {
  const status = error instanceof ApiError ? error.status : 500;
  const home = link("Go to the start page", []);
  if (status === 403)
    return notice(
      "warn",
      "You do not have access to this",
      messageOf(error),
      "Ask an administrator for the role.",
      home,
    );
  if (status === 404) return notice("warn", "Not found", messageOf(error), "It may have been deleted.", home);
  const advice =
    (status === 0 || status >= 500) && "Check that the service is running, for example with jetbridge status.";
  return notice("bad", "This could not be loaded", messageOf(error), advice, button("Try again", retry));
}

/**
 * It is not drawn again while it holds a form with unsent input.
 * @template Data
 * @param {AbortSignal} signal
 * @param {() => Promise<Data>} load
 * @param {(data: Data) => Child} render runs only when the data has changed
 * @param {(data: Data) => number} interval seconds until the next load; 0 stops polling
 */
export function live(signal, load, render, interval = () => 10) {
  const problem = h("div", { role: "alert" });
  const content = h("div", "stack", h("p", { class: "loading", role: "status" }, "Loading…"));
  const element = h("div", { class: "stack live", "aria-busy": "true" }, problem, content);
  let shown = "";
  let latest = 0;
  let timer = 0;

  /** @param {number} seconds */
  function schedule(seconds) {
    if (seconds && !signal.aborted)
      timer = setTimeout(() => (document.hidden ? schedule(1) : refresh()), seconds * 1000);
  }

  async function refresh() {
    clearTimeout(timer);
    if (signal.aborted) return;
    const attempt = ++latest;
    const outdated = () => signal.aborted || attempt !== latest;
    try {
      const data = await load();
      if (outdated()) return;
      const text = JSON.stringify(data);
      if (text !== shown && !content.querySelector(EDITED)) {
        fill(content, render(data));
        shown = text;
      }
      fill(problem);
      schedule(interval(data));
    } catch (error) {
      if (outdated()) return;
      if (error instanceof ApiError && error.status === 401)
        return addEventListener("signed-in", refresh, { once: true, signal });
      const refused = error instanceof ApiError && error.status >= 400 && error.status < 500;
      if (refused) shown = "";
      else schedule(10); // during an outage the last data stays visible below the error
      if (!shown && !content.querySelector(EDITED)) fill(content);
      fill(problem, failure(error, refresh));
      if (!(error instanceof ApiError)) reportError(error);
    }
    element.removeAttribute("aria-busy");
  }

  addEventListener("refresh", refresh, { signal });
  refresh();
  return Object.assign(element, { refresh });
}

/**
 * Wraps a page's costly `load`, so that it runs only after the revision has changed or the data has grown old.
 * The page's `watched` regions are then loaded too.
 * @template Data
 * @param {AbortSignal} signal @param {() => Promise<string>} loadRevision @param {() => Promise<Data>} load
 */
export function whenChanged(signal, loadRevision, load) {
  /** @type {{revision: string, expires: number, data: Data} | undefined} */
  let known;
  addEventListener("refresh", () => Object.assign(known ?? {}, { expires: 0 }), { signal });
  return async () => {
    const revision = await loadRevision();
    if (known?.revision === revision && Date.now() < known.expires) return known.data;
    const data = await load();
    // Other data redraws the page, with new regions.
    if (JSON.stringify(data) === JSON.stringify(known?.data)) dispatchEvent(new Event("changed"));
    known = { revision, expires: Date.now() + MAX_AGE_MS, data };
    return data;
  };
}

/**
 * A `live` region of a page that uses `whenChanged`. It does not poll, unless its data is about to change.
 * @template Data
 * @param {AbortSignal} signal @param {() => Promise<Data>} load @param {(data: Data) => Child} render
 * @param {(data: Data) => boolean} isChanging
 */
export function watched(signal, load, render, isChanging = () => false) {
  const region = live(signal, load, render, (data) => (isChanging(data) ? 1 : 0));
  addEventListener("changed", region.refresh, { signal });
  return region;
}
