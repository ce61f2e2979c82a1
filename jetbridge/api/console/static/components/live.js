// A region that loads data, shows loading and error states, and stays up to date.

import { ApiError } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { button, link, notice } from "./ui.js";

/** Reloads every region of the page, after a change. */
export const refreshAll = () => dispatchEvent(new Event("refresh"));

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
      if (text !== shown) fill(content, render(data));
      shown = text;
      fill(problem);
      schedule(interval(data));
    } catch (error) {
      if (outdated()) return;
      const refused = error instanceof ApiError && error.status >= 400 && error.status < 500;
      if (refused) shown = "";
      else schedule(10); // during an outage the last data stays visible below the error
      if (!shown) fill(content);
      fill(problem, failure(error, refresh));
      if (!(error instanceof ApiError)) reportError(error);
    }
    element.removeAttribute("aria-busy");
  }

  addEventListener("refresh", refresh, { signal });
  refresh();
  return Object.assign(element, { refresh });
}
