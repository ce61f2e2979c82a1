// Draws device counts and states. Each state has its own fill pattern as well as a colour.

import { h } from "../lib/dom.js";
import { sum, words } from "../lib/format.js";
import { badge } from "./ui.js";

/** @type {Record<DeviceState, Tone>} */
export const TONES = {
  used: "info",
  faulty: "bad",
  cleaning: "warn",
  blocked: "quiet",
  offline: "quiet",
  free: "good",
};
const STATES = /** @type {DeviceState[]} */ (Object.keys(TONES));
const MAX_CELLS = 32;

/** @type {Record<string, string>} */
const KINDS = { pci: "Passthrough", port: "SR-IOV port", vgpu: "vGPU", accelerator: "Cyborg" };

/** @param {string} kind */
export const kindName = (kind) => KINDS[kind] ?? kind;

/** @param {ModelCount} counted */
export const total = (counted) => sum(Object.values(counted.states));

/** @param {ModelCount[]} all */
export const statesOf = (...all) => STATES.filter((state) => all.some((each) => each.states[state]));

/** One cell for each device, or a proportional bar for many. @param {ModelCount} counted */
export function gauge(counted) {
  const label = statesOf(counted)
    .map((state) => `${counted.states[state]} ${state}`)
    .join(", ");
  const cells = statesOf(counted).map((state) =>
    total(counted) <= MAX_CELLS
      ? Array.from({ length: counted.states[state] }, () => h("i", `cell ${state}`))
      : h("i", { class: `cell ${state}`, css: { "flex-grow": counted.states[state] } }),
  );
  return h("span", { class: "gauge", role: "img", "aria-label": label, title: label }, cells);
}

/** @param {ModelCount[]} all */
export const legend = (all) =>
  h(
    "div",
    "legend",
    statesOf(...all).map((state) => h("span", "", h("i", `cell ${state}`), words(state))),
  );

/** @param {Device} device */
export function deviceBadge(device) {
  const [state] = statesOf(device);
  if (device.health) return badge(words(device.condition ?? state), device.condition === "disabled" ? "quiet" : "bad");
  return badge(total(device) > 1 ? `${device.states.free} of ${total(device)} free` : words(state), TONES[state]);
}

/** @param {FleetHost} host */
export const hostBadge = ({ state }) =>
  badge(words(state), state === "up" ? "good" : state === "down" ? "bad" : "quiet");

/** @param {number} used @param {number} all */
export const meter = (used, all) =>
  h("span", "meter", h("i", { css: { width: `${Math.min(100, (100 * used) / (all || 1))}%` } }));
