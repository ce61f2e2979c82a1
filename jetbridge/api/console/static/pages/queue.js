// The timeline of the GPUs, and the requests that wait for devices.

import { waitingDurationButton } from "../components/durations.js";
import { live } from "../components/live.js";
import { cancelButton, reasonOf } from "../components/queue.js";
import { detail, happened } from "../components/sentences.js";
import { timelineCard } from "../components/timeline.js";
import { actions, badge, card, empty, heading, hint, link, table } from "../components/ui.js";
import { get, OURS, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { near, time, words } from "../lib/format.js";

/** @returns {Promise<QueueView>} */
const load = () => get(`${OURS}/queue`);

/** @param {Visit} visit */
export default function queuePage({ signal }) {
  return [
    heading("Queue and reservations", { text: "Whose turn it is on the GPUs." }),
    timelineCard(signal, { reserving: true }),
    card(
      "Queue",
      live(signal, load, render, () => 5),
      hint("Projects and people with less recent GPU time go first"),
    ),
  ];
}

/** @param {QueueView} view */
function render({ queue, others_waiting: others }) {
  const ofOthers = `${others} ${others === 1 ? "request of another project is" : "requests of other projects are"} waiting`;
  if (queue.length) return [queueTable(queue), others > 0 && hint(`${ofOthers} too.`)];
  return empty(others ? ofOthers : "No request is waiting", "A launch or a start can wait for busy GPUs.");
}

/** @param {QueueEntryView[]} queue */
function queueTable(queue) {
  const rows = queue.map((entry) => [
    entry.position ?? badge("Starting", "good"),
    [
      h("strong", "", link(entry.server_name, ["servers", entry.server_id])),
      hint(entry.user, " · ", session.projects[entry.project_id] ?? entry.project_id),
    ],
    [
      `${words(entry.action)} ${entry.flavor}`,
      entry.preempted && hint("Preempted"),
      hint("Joined ", near(entry.since, { before: "on " })),
    ],
    entry.sentence
      ? [
          happened(entry.sentence),
          ["state_duration", "resume"].includes(entry.sentence.remedy ?? "") && hint(entry.sentence.advice),
          detail([reasonOf(entry)]),
        ]
      : reasonOf(entry),
    [
      entry.expected_start ? near(entry.expected_start, { due: true }) : "Not known",
      entry.expires_at && hint("Waits until ", time(entry.expires_at)),
    ],
    actions(waitingDurationButton(entry), cancelButton(entry)),
  ]);
  return table(["Position", "Server", "Request", "Reason", "Expected start", ""], rows);
}
