// What needs an admin's attention now: the problems that `jetbridge status` prints.

import { can, get, OURS } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { icon } from "./icons.js";
import { live } from "./live.js";
import { happened } from "./sentences.js";
import { badge, card, hint, withCommands } from "./ui.js";

const SHOWN = 5;
/** @type {Record<string, Tone>} */
const TONES = { error: "bad", warning: "warn" };

/** @param {AbortSignal} signal */
export const attentionCard = (signal) =>
  can("jetbridge:status") &&
  live(
    signal,
    () => get(`${OURS}/status`),
    render,
    () => 60,
  );

/** @param {StatusView} status */
function render({ problems }) {
  const items = problems.map(item);
  const more = items.splice(SHOWN);
  const list = [
    items.length > 0 && h("ul", "attention", items),
    more.length > 0 && h("details", "folded", h("summary", "", `${more.length} more`), h("ul", "attention", more)),
  ];
  return card("Needs attention", list, !items.length && badge("Nothing", "good"));
}

/** @param {ProblemView} problem */
function item({ severity, title, sentence, path, more }) {
  const heading = h("strong", "", path ? h("a", { href: path }, title) : title);
  const text = happened(sentence).map((part) => (typeof part === "string" ? withCommands(part) : part));
  const details = hint(text, more > 0 && ` There are ${more} more of this kind.`);
  return h("li", TONES[severity] ?? "info", icon("warn"), h("div", "", heading, details));
}
