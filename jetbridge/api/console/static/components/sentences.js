// Shows the API's plain sentence about a refusal, a wait or a stop, with the technical text as its detail.

import { isOperator } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { isNearFuture, soon, time } from "../lib/format.js";
import { notice, withCommands } from "./ui.js";

/** A sentence's own words, such as "until", need the exact time first. @param {string} text */
const exactly = (text) => [time(text), isNearFuture(text) && [" (", soon(text), ")"]];

/** What happened, with times in the reader's zone. @param {SentenceView} sentence */
export const happened = ({ parts }) => parts.map((part) => (typeof part === "string" ? part : exactly(part.time)));

/** Says why the API withholds an action. @param {AllowedActions} offers @param {string} action */
export function reasonAgainst({ sentences, withheld }, action) {
  const sentence = sentences[action];
  if (sentence.code === "refused.other") return withCommands(withheld[action]);
  return [happened(sentence), sentence.advice && [" ", withCommands(sentence.advice)]];
}

/** It is folded for members. @param {Child[]} lines */
export const detail = (lines) =>
  lines.some(Boolean) &&
  h(
    "details",
    { class: "hint", open: isOperator() },
    h("summary", "", "Details"),
    lines.map((each) => each && h("div", "", typeof each === "string" ? withCommands(each) : each)),
  );

/**
 * A notice that begins with the sentence. Without one, it has the title and shows the details at once.
 * @param {Tone} tone @param {SentenceView | null | undefined} sentence @param {string} title @param {Child[]} details
 * @param {Child[]} more further lines and controls, which are always visible
 */
export function explained(tone, sentence, title, details, ...more) {
  // The sentence of refused.other does not name the cause.
  if (!sentence || sentence.code === "refused.other") return notice(tone, title, ...details, ...more);
  return notice(tone, happened(sentence), sentence.advice, ...more, detail(details));
}
