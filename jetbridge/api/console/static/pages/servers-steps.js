// The buttons of a row in the list of servers: the owner's usual next steps.

import { directButton, message } from "../components/forms.js";
import { refreshAll } from "../components/live.js";
import { explained } from "../components/sentences.js";
import { link, toast } from "../components/ui.js";
import { ApiError, can, get, OURS, send, url } from "../lib/api.js";
import { duration } from "../lib/format.js";
import { askFor, perform } from "./server-actions.js";
import { EXTEND } from "./server-deadline.js";
import { showJob } from "./server-job.js";

const EXTENSION_SECONDS = 3600;

/** The action that makes a server run again, by its status. @type {Record<string, string>} */
const STARTS = { SHUTOFF: "start", SHELVED_OFFLOADED: "unshelve", PAUSED: "unpause" };

/** @param {Server} server @param {ServerActivity} [turn] */
export function nextSteps(server, turn) {
  const isAtRest = !server["OS-EXT-STS:task_state"] && !server.locked;
  const [runs, start] = [isAtRest && server.status === "ACTIVE", isAtRest && STARTS[server.status]];
  const seconds = runs && turn?.deadline ? extension(turn) : 0;
  const job = turn?.job;
  return [
    job?.ended && step(server, "Result", () => showJob(server, job.number, `Result: ${server.name}`)),
    seconds >= 60 &&
      step(server, `Extend ${seconds < EXTENSION_SECONDS ? duration(seconds) : "1 h"}`, () => extend(server, seconds)),
    runs && can("os_compute_api:servers:stop") && step(server, "Stop", () => askFor(server, "stop")),
    start && can("os_compute_api:servers:start") && step(server, "Start", () => startOrQueue(server, start)),
  ];
}

/** @param {ServerActivity} turn */
function extension({ extendable_seconds: left }) {
  if (!can(EXTEND)) return 0;
  return Math.floor(Math.min(left ?? EXTENSION_SECONDS, EXTENSION_SECONDS) / 60) * 60;
}

/** A refusal links to the server, whose page says more. @param {Server} server @param {string} label @param {() => Promise<unknown>} run */
function step(server, label, run) {
  /** @param {unknown} error */
  function explain(error) {
    if (!(error instanceof ApiError) || error.status === 401) throw error;
    refused(server, `${label}: ${server.name}`, error.sentence, error.message);
  }
  return directButton(label, server.name, () => run().catch(explain));
}

/** @param {Server} server @param {string} title @param {SentenceView | null | undefined} sentence @param {string} text */
const refused = (server, title, sentence, text) =>
  message(
    title,
    explained("warn", sentence, "That is not possible now", [text], link("Open the server", ["servers", server.id])),
  );

/** A start needs no answer unless the server would have to wait. @param {Server} server @param {string} name */
async function startOrQueue(server, name) {
  const offers = await get(url(OURS, "servers", server.id, "allowed-actions"));
  if (offers.actions.includes(name)) return perform(server, name);
  if (name in offers.can_wait) return askFor(server, name, offers);
  return refused(server, `Start: ${server.name}`, offers.sentences[name], offers.withheld[name]);
}

/** @param {Server} server @param {number} seconds */
async function extend(server, seconds) {
  await send("POST", url(OURS, "servers", server.id, "deadline"), { extend: `${seconds / 60}m` });
  toast(`Extended the turn of ${server.name}`);
  refreshAll();
}
