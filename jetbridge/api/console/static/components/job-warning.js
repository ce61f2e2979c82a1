// Says in a dialog that its change would end a job.

import { can, get, OURS, url } from "../lib/api.js";
import { near } from "../lib/format.js";
import { currentWarning } from "./rechecks.js";
import { notice } from "./ui.js";

/** @param {string} id the server's */
async function openJob(id) {
  /** @type {ServerResult | undefined} */
  const shown = await get(url(OURS, "servers", id)).catch(() => undefined);
  const job = shown?.server.job;
  if (!shown || !job || job.ended) return undefined;
  return { name: shown.server.name, id: job.id, waits: job.state === "queued", started_at: job.started_at };
}

/** Reads the job now, because the page may be minutes old. @param {string} id the server's */
export async function jobWarning(id, effect = "This ends the job.") {
  if (!can("jetbridge:servers:show")) return undefined;
  return currentWarning(
    () => openJob(id),
    ({ name, waits, started_at }) =>
      waits
        ? notice("warn", `Server ${name} has a job that waits for its turn`, effect)
        : notice("warn", `Server ${name} runs a job`, [
            started_at && ["It began ", near(started_at, { before: "on " }), ". "],
            effect,
          ]),
  );
}
