// The badge for a server's state, whose word the API gives.

import { h } from "../lib/dom.js";
import { icon } from "./icons.js";
import { badge } from "./ui.js";

/** Every other state passes by itself. @type {[Tone, string[]][]} */
const TONES = [
  ["good", ["ready", "running"]],
  ["quiet", ["stopped", "paused", "deleted"]],
  ["warn", ["rescued", "resized"]],
  ["bad", ["failed", "crashed", "host down", "lost GPU"]],
];

/** A role that may use only the Compute API gets its status. @param {Server} server @param {{state: string}} [shown] */
export function statusBadge(server, shown) {
  const state = shown?.state ?? server.status.toLowerCase();
  const percent = server["OS-EXT-STS:task_state"] && server.progress;
  const text = `${state.charAt(0).toUpperCase()}${state.slice(1)}${percent ? ` ${percent}%` : ""}`;
  if (state === "waiting") return h("span", "badge info", icon("queue", { width: 12, height: 12 }), text);
  return badge(text, TONES.find(([, states]) => states.includes(state))?.[0] ?? "info");
}
