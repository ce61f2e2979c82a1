// Asks the scheduler whether the launch form's servers would fit, whenever the choice changes.

import { valuesOf } from "../components/forms.js";
import { live } from "../components/live.js";
import { notice } from "../components/ui.js";
import { get, OURS } from "../lib/api.js";
import { VOLUME } from "./launch-storage.js";

/** @typedef {{fits: boolean, summary: string, placements: {host: string, servers: number}[], findings: Finding[]}} DryRun */

const MAX_HOSTS = 8;

/** @param {HTMLFormElement} form @param {AbortSignal} signal */
export function dryRun(form, signal) {
  async function load() {
    const { flavor, image, count } = valuesOf(form);
    return (await get(`${OURS}/dry-run`, { flavor, image: !image.startsWith(VOLUME) && image, count })).dry_run;
  }
  const result = live(signal, load, render, () => 0);
  form.addEventListener("input", ({ target }) => {
    if (target instanceof Element && target.matches(":valid:is([name=flavor], [name=image], [name=count])"))
      result.refresh();
  });
  return result;
}

/** @param {DryRun} result */
function render({ fits, summary, placements, findings }) {
  const hosts = placements
    .slice(0, MAX_HOSTS)
    .map(({ host, servers }) => (servers > 1 ? `${host} (${servers})` : host));
  const advice = findings
    .filter(({ severity }) => severity !== "info")
    .map(({ cause, fix }) => [!summary.includes(cause) && `${cause}. `, `Fix: ${fix}.`]);
  return notice(
    fits ? "good" : "warn",
    summary,
    fits && hosts.length > 0 && `On ${hosts.join(", ")}${placements.length > MAX_HOSTS ? " and others" : ""}.`,
    ...advice,
  );
}
