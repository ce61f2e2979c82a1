// Draining a host: the plan, then one cold migration after another.

import { dialog, field } from "../components/forms.js";
import { live, messageOf, refreshAll } from "../components/live.js";
import { badge, button, card, empty, heading, hint, link, notice, table } from "../components/ui.js";
import { COMPUTE, get, OURS, send, url } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { counted } from "../lib/format.js";
import { setService } from "./host-actions.js";

/** @typedef {{id: string, name: string, flavor: string, destination: string | null, restarts: boolean, reason: string | null}} Move */

const POLL_MS = 1000;

/** @param {Visit} visit */
export default function drainPage({ params: [host], signal }) {
  const progress = h("div", { role: "status" });

  /** @param {Move[]} moves */
  async function drain(moves) {
    /** @type {Child[][]} */
    const rows = moves.map((move) => [serverLink(move), move.destination, badge("Waiting", "quiet")]);
    /** @param {Event} event */
    const warn = (event) => event.preventDefault();
    addEventListener("beforeunload", warn);
    fill(planned);
    for (const [index, move] of moves.entries()) {
      if (signal.aborted) break;
      await migrate(host, move, (state) => {
        rows[index][2] = state;
        fill(progress, card("Moves", table(["Server", "Destination", "State"], rows)));
      });
    }
    removeEventListener("beforeunload", warn);
    await plan.refresh();
    fill(planned, plan);
  }

  /** @param {Move[]} moves */
  function ask(moves) {
    const restarts = counted(moves.filter((move) => move.restarts).length, "server");
    const body = [
      h("p", "", `This disables the host and restarts ${restarts}. Each move deletes the old copy of the disk.`),
      h("p", "", "Keep this page open. If you leave it, no further move starts."),
      field("Reason", h("input", { name: "reason" })),
    ];
    dialog(`Drain ${host}`, body, "Drain", async ({ reason }) => {
      await setService(host, "disabled", reason);
      drain(moves);
    });
  }

  /** @param {{servers: Move[]}} data */
  function render({ servers }) {
    if (!servers.length)
      return card("Plan", empty(`${host} has no servers`, link("Back to the host", ["hosts", host])));
    const moves = servers.filter((move) => move.destination);
    const stuck = servers.length - moves.length;
    const rows = servers.map((move) => [serverLink(move), move.flavor, outlook(move)]);
    return [
      stuck > 0 && notice("warn", `${counted(stuck, "server")} cannot move`, "Fix the causes below, then plan again."),
      card(
        "Plan",
        table(["Server", "Flavor", "Plan"], rows),
        h(
          "div",
          "row",
          button("Plan again", refreshAll),
          moves.length > 0 && button("Drain", () => ask(moves), "primary"),
        ),
      ),
    ];
  }

  const load = () => get(url(OURS, "hosts", host, "drain-plan"));
  const plan = live(signal, load, render, () => 0);
  const planned = h("div", "", plan);
  const trail = [link("Fleet", ["fleet"]), link(host, ["hosts", host])];
  return h("div", "stack", heading(`Drain ${host}`, { trail }), progress, planned);
}

/** @param {Move} move */
const serverLink = (move) => link(move.name, ["servers", move.id]);

/** @param {Move} move */
function outlook({ destination, restarts, reason }) {
  if (!destination) return [badge("Cannot move", "warn"), hint(reason)];
  return restarts ? `Restarts on ${destination}` : `Moves to ${destination} and stays off`;
}

/** @param {string} host @param {Move} move @param {(state: Child) => void} show */
async function migrate(host, move, show) {
  try {
    const { server } = await get(url(COMPUTE, "servers", move.id));
    const { "OS-EXT-SRV-ATTR:host": current = host } = server;
    if (current !== host) return show([badge("Skipped", "quiet"), hint(`It has already left ${host}.`)]);
    show(badge("Moving", "info"));
    await runAction(move.id, "migrate", { host: move.destination }, (percent) =>
      show(badge(`Moving: ${percent}%`, "info")),
    );
    await runAction(move.id, "confirmResize", null);
    show(badge("Moved", "good"));
  } catch (error) {
    show([badge("Failed", "bad"), hint(messageOf(error))]);
  }
}

/**
 * Starts a server action and waits for its end. Throws the message of a failed action.
 * @param {string} id @param {string} action @param {unknown} argument @param {(percent: number) => void} [report]
 */
async function runAction(id, action, argument, report) {
  const path = url(COMPUTE, "servers", id);
  await send("POST", `${path}/action`, { [action]: argument });
  for (;;) {
    const { server } = await get(path);
    if (!server["OS-EXT-STS:task_state"]) break;
    if (server.progress) report?.(server.progress);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  /** @type {{instanceActions: {action: string, message: string | null}[]}} */
  const { instanceActions } = await get(`${path}/os-instance-actions`);
  const message = instanceActions.find((each) => each.action === action)?.message;
  if (message?.startsWith("Error")) throw new Error(message.replace(/^Error: /, ""));
}
