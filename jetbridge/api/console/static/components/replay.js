// Steps through a journey with Back, Play, Next and the arrow keys.

import { fill, h } from "../lib/dom.js";
import { remember } from "../lib/route.js";
import { icon } from "./icons.js";
import { button } from "./ui.js";

/**
 * @typedef {object} Steps
 * @property {() => number} count
 * @property {(at: number) => boolean} endsAt whether playing stops at this step
 * @property {(at: number) => Child} draw returns what follows the step's number
 * @property {number} stepMs
 */

/** Returns the step that the page's address names. @param {URLSearchParams} query */
export const namedStep = (query) =>
  query.has("step") ? (Number.parseInt(query.get("step") ?? "", 10) || 1) - 1 : undefined;

/** Nothing is drawn before the first `redraw`. @param {AbortSignal} signal @param {Steps} steps @param {number} at @param {boolean} isPlaying */
export function replayControls(signal, { count, endsAt, draw, stepMs }, at, isPlaying) {
  let timer = 0;
  const position = h("span", { class: "hint", role: "status" });
  /** Unlike `button`, it takes every click of a quick series, and `show` sets its state. @param {Child} label @param {number} by */
  const stepButton = (label, by) =>
    h("button", { type: "button", class: "button repeats", on: { click: () => select(at + by) } }, label);
  const back = stepButton([icon("back"), "Back"], -1);
  const next = stepButton(["Next", icon("next")], 1);
  const toggle = button("", () => (timer ? pause() : play(true)), "primary play");

  /** @param {number} index */
  function show(index) {
    at = Math.max(0, Math.min(index, count() - 1));
    fill(position, `Step ${at + 1} of ${count()}`, draw(at));
    back.ariaDisabled = String(at === 0);
    next.ariaDisabled = String(at === count() - 1);
  }

  /** @param {number} index */
  function move(index) {
    show(index);
    remember({ step: at + 1, follow: "" });
  }

  /** @param {number} index */
  function select(index) {
    pause();
    move(index);
  }

  function pause() {
    clearInterval(timer);
    timer = 0;
    fill(toggle, icon("play"), "Play");
  }

  /** @param {boolean} rewind */
  function play(rewind) {
    if (rewind && endsAt(at)) move(0);
    fill(toggle, icon("pause"), "Pause");
    timer = setInterval(() => {
      if (at < count() - 1 && !endsAt(at)) move(at + 1);
      if (endsAt(at)) pause();
    }, stepMs);
  }

  addEventListener(
    "keydown",
    (event) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (step && !event.altKey && !event.metaKey && !event.shiftKey) select(at + step);
    },
    { signal },
  );
  signal.addEventListener("abort", pause);
  if (isPlaying) play(false);
  else pause();

  const element = h("div", "spread", h("div", "row", back, toggle, next), position);
  return { element, select, redraw: () => show(at) };
}
