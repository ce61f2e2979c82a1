// Says in a dialog that its change would end a job, and what becomes of the server's other jobs.

import { can, get, OURS, url } from "../lib/api.js";
import { counted, near } from "../lib/format.js";
import { currentWarning } from "./rechecks.js";
import { notice } from "./ui.js";

/**
 * What a change ends: the server's whole list, its current job, or only the turn, after which a job can resume.
 * @typedef {"list" | "job" | "turn"} Ending
 */

/** @param {string} id the server's */
async function openJob(id) {
  /** @type {ServerResult | undefined} */
  const shown = await get(url(OURS, "servers", id)).catch(() => undefined);
  const job = shown?.server.job;
  if (!shown || !job || (job.ended && !job.following)) return undefined;
  const { ended, following, resume, started_at } = job;
  return { name: shown.server.name, id: job.id, waits: job.state === "queued", ended, following, resume, started_at };
}

/** @param {Ending} ends @param {{following: number, resume: boolean}} job */
function consequences(ends, { following, resume }) {
  const others = counted(following, "more job");
  const resuming = ends === "turn" ? " It resumes at the server's next turn." : " It does not resume.";
  const list =
    ends === "list"
      ? ` The whole list ends, which cancels ${others}.`
      : ` Only this job is affected: the list goes on with ${others}.`;
  return [resume && resuming, following > 0 && list];
}

/** Reads the job now, because the page may be minutes old. @param {string} id the server's @param {Ending} ends */
export async function jobWarning(id, ends, effect = "This ends the job.") {
  if (!can("jetbridge:servers:show")) return undefined;
  return currentWarning(
    () => openJob(id),
    (job) => {
      const { name, waits, ended, following, started_at } = job;
      if (ended) {
        const title = `Server ${name} has ${counted(following, "job")} in its list`;
        return ends === "list" && notice("warn", title, "This cancels the whole list.");
      }
      const effects = [effect, consequences(ends, job)];
      if (waits) return notice("warn", `Server ${name} has a job that waits for its turn`, effects);
      const began = started_at && ["It began ", near(started_at, { before: "on " }), ". "];
      return notice("warn", `Server ${name} runs a job`, [began, effects]);
    },
  );
}
