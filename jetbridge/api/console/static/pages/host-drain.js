// Draining a host: the plan, and the progress of the drain that the service runs.

import { checkbox, dialog, field } from "../components/forms.js";
import { live, refreshAll } from "../components/live.js";
import { ofOwner } from "../components/owners.js";
import { unlessChanged } from "../components/rechecks.js";
import { badge, button, card, empty, heading, hint, link, notice, table } from "../components/ui.js";
import { get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, time, words } from "../lib/format.js";

/** @typedef {(PlannedServerMove | PlannedVolumeMove) & Partial<PlannedServerMove & PlannedVolumeMove>} Move */
/** @typedef {Move & (ServerMove | VolumeMove)} Progress */

/** @type {Record<string, Tone>} */
const TONES = { moving: "info", confirming: "info", moved: "good", failed: "bad", blocked: "warn" };

const JOBS_GO_ON = "A job that asked to resume goes on after the move. So does the rest of each server's list.";

/** @param {Visit} visit */
export default function drainPage({ params: [host], signal }) {
  const path = url(OURS, "hosts", host, "drain");

  /** @param {Move[]} moves */
  function ask(moves) {
    const restarts = counted(moves.filter((move) => move.restarts).length, "server");
    const jobs = moves.flatMap((move) => move.job_id ?? []);
    const body = [
      h("p", "", `This disables the host and restarts ${restarts}. Each move deletes the old copy of the disk.`),
      jobs.length > 0 && [
        notice("warn", `The drain interrupts ${counted(jobs.length, "running job")}, unless it waits`, JOBS_GO_ON),
        checkbox("wait", "Wait for the jobs to end"),
      ],
      h("p", "", "The drain continues if you close this page."),
      field("Reason", h("input", { name: "reason" })),
    ];
    const confirmed = Object.fromEntries(moves.filter((move) => !move.kind).map((move) => [move.id, move.destination]));
    dialog(`Drain ${host}`, body, "Drain", ({ reason, wait }) =>
      send("POST", path, { reason, moves: confirmed, interrupt_jobs: wait ? [] : jobs }).then(refreshAll),
    );
  }

  /** @param {DrainView} drain */
  function progress({ id, running, cancelled, started_at, servers, volumes }) {
    const rows = [...servers, ...volumes].map((move) => [
      serverLink(move),
      move.destination,
      [
        badge(words(move.state) + (move.progress ? `: ${move.progress}%` : ""), TONES[move.state] ?? "quiet"),
        hint(move.reason),
      ],
    ]);
    const effect = () => [
      h("p", "", "The current move finishes and no other starts. The host stays disabled."),
      unlessChanged(id, async () => (await get(path)).drain?.id, "Another drain has begun"),
    ];
    const cancel = () =>
      dialog(`Stop draining ${host}`, effect, "Stop drain", () => send("DELETE", path).then(refreshAll));
    const control = cancelled ? badge("Stops after the current move", "warn") : button("Stop drain", cancel);
    return card(
      running ? "Moves" : "Last drain",
      h("div", { role: "status" }, table(["Server", "Destination", "State"], rows)),
      h("div", "row", hint("Started ", time(started_at)), running && control),
    );
  }

  /** @param {DrainPlan} planned */
  function plan({ servers, volumes }) {
    if (!servers.length && !volumes.length)
      return card("Plan", empty(`${host} has no servers`, link("Back to the host", ["hosts", host])));
    const moves = [...servers, ...volumes].filter((move) => move.destination);
    const stuck = Object.entries({ server: servers, volume: volumes })
      .map(([noun, all]) => ({ noun, count: all.filter((move) => !move.destination).length }))
      .filter(({ count }) => count > 0)
      .map(({ noun, count }) => counted(count, noun))
      .join(" and ");
    const volumeRows = volumes.map((move) => [serverLink(move), `${move.size} GiB`, outlook(move)]);
    const rows = servers.map((move) => [serverLink(move), move.flavor, outlook(move)]);
    return [
      stuck !== "" && notice("warn", `${stuck} cannot move`, "Fix the causes below, then plan again."),
      card("Plan", [
        rows.length > 0 && table(["Server", "Flavor", "Plan"], rows),
        volumeRows.length > 0 && table(["Volume", "Size", "Plan"], volumeRows),
        h(
          "div",
          "row",
          button("Plan again", refreshAll),
          moves.length > 0 && button("Drain", () => ask(moves), "primary"),
        ),
      ]),
    ];
  }

  /** @returns {Promise<{drain: DrainView | null, planned?: DrainPlan}>} */
  async function load() {
    const { drain } = await get(path);
    return { drain, planned: drain?.running ? undefined : await get(`${path}-plan`) };
  }
  const content = live(
    signal,
    load,
    ({ drain, planned }) => [drain && progress(drain), planned && plan(planned)],
    ({ drain }) => (drain?.running ? 1 : 0),
  );
  const trail = [link("Fleet", ["fleet"]), link(host, ["hosts", host])];
  return h("div", "stack", heading(`Drain ${host}`, { trail }), content);
}

/** @param {Move} move */
const serverLink = (move) =>
  move.kind ? `${move.name} (${move.kind})` : [link(move.name, ["servers", move.id]), ofOwner(move.id)];

/** @param {Move} move */
function outlook({ destination, restarts, is_starting, job_id, reason, kind }) {
  if (!destination) return [badge("Cannot move", "warn"), hint(reason)];
  if (kind) return `Moves to ${destination}`;
  if (is_starting) return `Moves to ${destination}, and its start goes on`;
  if (job_id)
    return [
      badge("Runs a job", "warn"),
      hint(`After that, it moves to ${destination} and stays off, unless it has more to run`),
    ];
  return restarts ? `Restarts on ${destination}` : `Moves to ${destination} and stays off`;
}
