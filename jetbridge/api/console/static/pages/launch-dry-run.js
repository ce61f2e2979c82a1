// Asks the scheduler whether the launch form's servers would start, whenever the choice changes.

import { statedIn } from "../components/durations.js";
import { valuesOf } from "../components/forms.js";
import { live } from "../components/live.js";
import { detail, explained, happened } from "../components/sentences.js";
import { button, notice } from "../components/ui.js";
import { ApiError, can, get, OURS } from "../lib/api.js";
import { fill } from "../lib/dom.js";
import { VOLUME } from "./launch-storage.js";

const MAX_HOSTS = 8;
const DECISIVE = "[name=flavor], [name=image], [name=count], [name=wait], [name=duration], [name=without_gpus]";

/**
 * Has the API check the wait and the duration, and shows the field that it refuses. This comes before a new key pair.
 * A create would also pass a wait that is no duration on to filter plug-ins.
 * @param {Record<string, string>} values
 */
export async function checkTimes(values) {
  const given = ["wait", "duration"].filter((name) => values[name]?.trim());
  for (const name of can("jetbridge:servers:explain") ? given : [])
    await get(`${OURS}/dry-run`, { flavor: values.flavor, [name]: values[name].trim() }).catch((error) => {
      if (error.status === 400) showField(name);
      throw error;
    });
}

/** Returns the API's refusal of a field, such as a duration that is only half typed. @param {unknown} error */
function refusedField(error) {
  if (!(error instanceof ApiError && error.status === 400)) throw error;
  return { fits: false, refusal: error.message };
}

/** Also names the form's button after what it will do. @param {HTMLFormElement} form @param {AbortSignal} signal */
export function dryRun(form, signal) {
  async function load() {
    const values = valuesOf(form);
    const { flavor, image, count, wait } = values;
    const { dry_run } = await get(`${OURS}/dry-run`, {
      flavor,
      image: !image.startsWith(VOLUME) && image,
      count,
      duration: statedIn(values),
      wait: wait?.trim(),
    });
    const asksToWait = wait ? wait !== "0" : dry_run.waits;
    const withoutGpus = Boolean(values.without_gpus);
    const willWait = !withoutGpus && !dry_run.fits && dry_run.max_wait_seconds > 0 && asksToWait;
    return { ...dry_run, willWait, withoutGpus };
  }
  /** @param {Awaited<ReturnType<typeof load>> | ReturnType<typeof refusedField>} result */
  function render(result) {
    if ("refusal" in result) return notice("warn", "Check the form", result.refusal);
    for (const each of form.querySelectorAll("[type=submit]")) fill(each, result.willWait ? "Join queue" : "Launch");
    if (result.withoutGpus)
      return notice("info", "The server boots without its GPUs.", "They and their driver come with its first turn.");
    return result.fits ? fitNotice(result) : shortageNotice(result, result.willWait);
  }
  const result = live(
    signal,
    () => load().catch(refusedField),
    render,
    ({ fits }) => (fits ? 0 : 30),
  );
  form.addEventListener("input", ({ target }) => {
    if (target instanceof Element && target.matches(`:valid:is(${DECISIVE})`)) result.refresh();
  });
  return result;
}

/** @param {DryRunView} result */
function fixes({ findings }) {
  const inSummary = findings.find(({ severity }) => severity === "error");
  return findings
    .filter(({ severity }) => severity !== "info")
    .map((finding) => [finding !== inSummary && `${finding.cause}. `, `Fix: ${finding.fix}.`]);
}

/** @param {DryRunView} result */
function fitNotice(result) {
  const { summary, placements } = result;
  const hosts = placements
    .slice(0, MAX_HOSTS)
    .map(({ host, servers }) => (servers > 1 ? `${host} (${servers})` : host));
  const others = placements.length > MAX_HOSTS ? " and others" : "";
  return notice("good", summary, hosts.length > 0 && `On ${hosts.join(", ")}${others}.`, ...fixes(result));
}

/** @param {string} name */
function showField(name) {
  const input = /** @type {HTMLInputElement | null} */ (document.querySelector(`[name=${name}]`));
  input?.closest("details")?.setAttribute("open", "");
  input?.focus();
}

/** @param {DryRunView} result @param {boolean} willWait */
function shortageNotice(result, willWait) {
  const { sentence, summary } = result;
  const details = [sentence && summary, ...fixes(result)];
  if (!willWait) return explained("warn", sentence, summary, details);
  const title = sentence ? happened(sentence) : "What the server needs is in use.";
  const subject = result.count > 1 ? "A server that does not fit" : "The server";
  return notice(
    "info",
    title,
    `${subject} will wait in the queue, and start by itself.`,
    sentence?.remedy === "launch_for" && [
      sentence.advice,
      " ",
      button("Set duration", () => showField("duration"), "plain"),
    ],
    detail(details),
  );
}
