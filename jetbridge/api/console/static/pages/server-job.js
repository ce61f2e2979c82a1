// A server's job: the form that submits one, and its state and log.

import { durationField, statedIn } from "../components/durations.js";
import { field } from "../components/forms.js";
import { live } from "../components/live.js";
import { badge, card, code, facts, hint, mono, withCommands } from "../components/ui.js";
import { get, OURS, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { near } from "../lib/format.js";

/** @type {Record<string, [string, Tone]>} */
const STATES = {
  queued: ["Job queued", "quiet"],
  starting: ["Job starting", "info"],
  running: ["Job running", "info"],
  succeeded: ["Job succeeded", "good"],
  failed: ["Job failed", "bad"],
  interrupted: ["Job interrupted", "warn"],
  not_run: ["Job not run", "warn"],
  unknown: ["Job's result unknown", "warn"],
};

/** @param {JobView | null} [job] */
export const jobBadge = (job) => job && badge(...STATES[job.state]);

/** @param {string} label @param {boolean} required */
export const commandField = (label, required) =>
  field(
    label,
    h("input", {
      name: "command",
      required,
      pattern: ".*\\S.*",
      placeholder: "python train.py",
      autocomplete: "off",
      autocapitalize: "off",
      spellcheck: "false",
    }),
    "Bash runs this line once, in your home folder. The server then stops.",
  );

/** @param {string} line */
export const jobRequest = (line) => ({ command: ["bash", "-c", line] });

export const jobFields = async () => [
  commandField("Command", true),
  field(
    "Wait at most (optional)",
    h("input", { name: "wait", autocomplete: "off" }),
    "If the GPU is busy. By default, the job waits as long as allowed.",
  ),
  durationField(),
];

/** @param {Server} server @param {Record<string, string>} values */
export const submitJob = (server, values) =>
  send("POST", url(OURS, "servers", server.id, "job"), {
    ...jobRequest(values.command),
    wait: values.wait.trim() || null,
    duration: statedIn(values),
  });

/** @param {string} word */
const quoted = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Returns a line that the form would take for the same job. @param {string[]} command */
function lineOf(command) {
  const [program, option, line] = command;
  return command.length === 3 && program === "bash" && option === "-c" ? line : command.map(quoted).join(" ");
}

/** @param {Server} server @param {JobDetail} job */
function details(server, job) {
  return h(
    "div",
    "stack",
    facts({
      Command: mono(lineOf(job.command)),
      Submitted: job.submitted_at && near(job.submitted_at, { exact: true }),
      Started: job.started_at && near(job.started_at, { exact: true }),
      Ended: job.ended_at && near(job.ended_at, { exact: true }),
    }),
    job.log && code(job.log),
    job.state === "running" && hint("For its output so far, run ", mono(`jetbridge logs ${quoted(server.name)}`)),
    job.started_at && hint("The whole log is ", mono(job.log_path), " in the server."),
    !job.ended && hint(`Before any stop, the job gets SIGTERM and ${job.grace_seconds} seconds to save its work.`),
  );
}

/** @param {Server} server @param {JobDetail} job */
export const jobResult = (server, job) => [h("p", "", withCommands(job.message)), details(server, job)];

/** The page is drawn again when the job changes. @param {Server} server @param {AbortSignal} signal @param {JobView | null} [job] */
export function jobCard(server, signal, job) {
  if (!job) return undefined;
  const isOwnProject = server.tenant_id === session.project_id;
  const more =
    isOwnProject &&
    live(
      signal,
      () => get(url(OURS, "servers", server.id, "job")),
      (shown) => details(server, shown.job),
      () => 0,
    );
  return card("Job", h("div", "stack", h("p", "", withCommands(job.message)), more), jobBadge(job));
}
