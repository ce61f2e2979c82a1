// The requests that wait for devices, and the reservations.

import { live } from "../components/live.js";
import { cancelButton, loadQueue, reasonOf } from "../components/queue.js";
import { detail, happened } from "../components/sentences.js";
import { actions, badge, card, empty, heading, hint, link, table } from "../components/ui.js";
import { session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { time, words } from "../lib/format.js";
import { reservationsCard } from "./reservations.js";

/** @param {Visit} visit */
export default function queuePage({ signal }) {
  return [
    heading("Queue and reservations", { text: "Whose turn it is on the GPUs." }),
    card(
      "Queue",
      live(signal, loadQueue, queueTable, () => 5),
      hint("Projects with less recent GPU time go first"),
    ),
    reservationsCard(signal),
  ];
}

/** @param {QueueEntryView[]} queue */
function queueTable(queue) {
  if (!queue.length)
    return empty(
      "No request is waiting",
      "A launch or a start can wait for busy GPUs. Members see only their own project's requests.",
    );
  const rows = queue.map((entry) => [
    entry.position ?? badge("Starting", "good"),
    [
      h("strong", "", link(entry.server_name, ["servers", entry.server_id])),
      hint(session.projects[entry.project_id] ?? entry.project_id),
    ],
    [`${words(entry.action)} ${entry.flavor}`, entry.preempted && hint("Preempted"), hint("Since ", time(entry.since))],
    entry.sentence ? [happened(entry.sentence), detail([reasonOf(entry)])] : reasonOf(entry),
    [
      entry.expected_start ? time(entry.expected_start) : "Not known",
      entry.expires_at && hint("Waits until ", time(entry.expires_at)),
    ],
    actions(cancelButton(entry)),
  ]);
  return table(["Position", "Server", "Request", "Reason", "Expected start", ""], rows);
}
