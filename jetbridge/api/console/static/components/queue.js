// Requests that wait for devices.

import { can, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { near, time } from "../lib/format.js";
import { waitingDurationButton } from "./durations.js";
import { changeButton } from "./forms.js";
import { jobWarning } from "./job-warning.js";
import { ownerWarnings } from "./owners.js";
import { explained } from "./sentences.js";
import { notice } from "./ui.js";

/** @returns {Promise<QueueEntryView[]>} */
export const loadQueue = async () => (can("jetbridge:queue:list") ? (await get(`${OURS}/queue`)).queue : []);

/** @param {QueueEntryView} entry */
export const reasonOf = ({ reason }) => reason.charAt(0).toUpperCase() + reason.slice(1).replace(/\.?$/, ".");

/** @param {string} label @param {string} id the server's @param {string} name @param {string} effect */
function leaveButton(label, id, name, effect) {
  const fields = async () => [await ownerWarnings([id]), await jobWarning(id, "list"), h("p", "", effect)];
  return changeButton(label, name, fields, () => send("DELETE", url(OURS, "queue", id)), label, "danger");
}

/** @param {QueueEntryView} entry */
export function cancelButton({ server_id, server_name, action, state, cancellable }) {
  const effect =
    action === "create"
      ? "The server is not built. It stays listed as failed until you delete it."
      : "The server stays off and keeps its disks.";
  return (
    state === "waiting" &&
    cancellable &&
    can("jetbridge:queue:cancel") &&
    leaveButton("Leave queue", server_id, server_name, effect)
  );
}

/** Returns whether a start is copying this server to another host. @param {Server} server @param {ServerExtras} extras */
export function isMoving(server, { copy }) {
  const isStarting = server["jetbridge:footprint"] && server["OS-EXT-STS:task_state"] === "powering-on";
  return Boolean(isStarting) && (copy === "waiting" || copy === "running");
}

/** @param {ServerExtras} copy @param {boolean} mayCancel */
export const copyNotice = ({ id, name, copy, progress }, mayCancel) =>
  notice(
    "info",
    "This server is moving to a host with free devices",
    copy === "waiting"
      ? "It waits for other copies to end."
      : h("progress", { max: 100, value: progress, "aria-label": "Copy" }),
    mayCancel && leaveButton("Cancel start", id, name, "The server stays off on its old host, with its disks."),
  );

/** @param {QueueEntryView} entry */
export function waitingNotice(entry, mayCancel = true) {
  const { sentence, preempted, position, expected_start, expires_at } = entry;
  const title = `${preempted ? "This server was preempted and waits" : "This server waits"} for devices, at position ${position}`;
  const times = [
    expected_start
      ? ["Expected start: ", near(expected_start, { exact: true, due: true }), "."]
      : "Its start time is not known yet.",
    expires_at && [" It waits until ", time(expires_at), "."],
  ];
  return explained(
    "info",
    sentence,
    title,
    [reasonOf(entry), times],
    mayCancel && [waitingDurationButton(entry), " ", cancelButton(entry)],
  );
}
