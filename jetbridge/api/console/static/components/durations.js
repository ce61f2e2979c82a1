// The duration that a member states for a turn.

import { can, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { soon, typedDuration } from "../lib/format.js";
import { changeButton, editButton, field } from "./forms.js";
import { jobWarning } from "./job-warning.js";
import { hint } from "./ui.js";

export const STATED = "jetbridge:duration_seconds";

/** @param {string} [value] @param {string} [more] */
export const durationField = (value, more = "") =>
  field(
    "Needed for (optional)",
    h("input", { name: "duration", value, autocomplete: "off" }),
    `For example 90m or 1.5h. The server then stops, and keeps its disk. A short turn can use a GPU that would otherwise stay idle. ${more}`,
  );

/** @param {Record<string, string>} values */
export const statedIn = ({ duration }) => duration?.trim() || undefined;

/** @param {string} id @param {string} name @param {string} more @param {number | null} [offered] replaces the present value */
function durationButton(id, name, more, offered) {
  if (!can("jetbridge:servers:duration")) return null;
  const load = () => get(url(OURS, "servers", id, "deadline"));
  /** @param {DeadlineView} present */
  async function fields({ duration_seconds, deadline, seconds_left }) {
    const stated = typedDuration(duration_seconds && (seconds_left ?? duration_seconds));
    return [
      await jobWarning(id, "turn", "It is interrupted if it still runs when that time is over."),
      deadline && hint("At present it stops ", soon(deadline, true), "."),
      offered ? hint(`It asks for ${stated || "no duration"} at present. With this one it can start now.`) : null,
      durationField(offered ? typedDuration(offered) : stated, more),
    ];
  }
  /** @param {Record<string, string>} values */
  const save = (values) => send("PUT", url(OURS, "servers", id, "duration"), { duration: statedIn(values) ?? null });
  return offered
    ? changeButton("Set duration", name, () => load().then(fields), save)
    : editButton("Set duration", name, load, fields, save, "Set duration");
}

/** @param {QueueEntryView} entry */
export const waitingDurationButton = ({ server_id, server_name, state, devices, starts_with_seconds }) =>
  state === "waiting" &&
  devices > 0 &&
  durationButton(server_id, server_name, "The request keeps its place.", starts_with_seconds);

/** @param {Server} server */
export const runningDurationButton = (server) =>
  server.status === "ACTIVE" &&
  !server["jetbridge:footprint"] &&
  durationButton(server.id, server.name, "It counts from now. Leave it empty for none.");
