// The stateless parts of the journey page.

import { serviceName } from "../components/map.js";
import { badge, code, facts, hint, mono, notice } from "../components/ui.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";

/** @type {Record<string, string>} */
const SEAMS = {
  REST: "An HTTP request",
  CAST: "A message. The sender does not wait",
  CALL: "A message. The sender waits for the reply",
  LIBRARY: "A library call in the same process",
};

/** @type {Record<string, string>} */
const FORMS = { alias: "Flavor", request: "Request", pool: "Pool", device: "Device", xml: "XML" };

/** @param {HopView} hop */
const seam = (hop) => h("span", `seam ${hop.seam.toLowerCase()}`, hop.seam);

/** @param {HopView} hop */
const route = (hop) => `${serviceName(hop.from)} → ${serviceName(hop.to)}`;

/** @param {ExplainedJourney} journey */
export function failureNotice({ failure, hops }) {
  if (!failure) return null;
  const title =
    failure.hop === null ? "The request failed" : `Stopped at step ${failure.hop + 1}: ${hops[failure.hop].title}`;
  const undone = failure.undone.length
    ? h(
        "div",
        "row tight",
        h("b", "", "Rollback:"),
        failure.undone.map((each) => badge(each, "good")),
      )
    : "No undo step was recorded.";
  return notice("bad", title, failure.reason, undone);
}

/**
 * Shows the forms that the device request takes on its way from the flavor to the XML.
 * @param {ExplainedJourney} journey @param {number} at @param {(index: number) => void} select
 */
export function forms({ hops }, at, select) {
  const all = hops.flatMap((hop, index) => hop.carried.map((each) => ({ ...each, index })));
  const items = Object.entries(FORMS).flatMap(([form, label]) => {
    const found =
      all.findLast((each) => each.form === form && each.index <= at) ?? all.find((each) => each.form === form);
    if (!found) return [];
    return h(
      "li",
      found.index <= at ? "reached" : "",
      h(
        "button",
        { type: "button", "aria-current": found.index === at && "step", on: { click: () => select(found.index) } },
        h("b", "", label),
        mono(found.value),
      ),
    );
  });
  return items.length > 1 && h("ol", { class: "forms", "aria-label": "What the request carried" }, items);
}

/** @param {ExplainedJourney} journey @param {number} at @param {(index: number) => void} select */
export function timeline({ hops }, at, select) {
  const length = Math.max(...hops.map((hop) => hop.at + hop.seconds));
  const percent = (/** @type {number} */ seconds) => `${(100 * seconds) / length}%`;
  return h(
    "ol",
    "timeline",
    hops.map((hop, index) =>
      h(
        "li",
        "",
        h(
          "button",
          {
            type: "button",
            "aria-current": index === at && "step",
            title: route(hop),
            on: { click: () => select(index) },
          },
          h("span", "hint", index + 1),
          seam(hop),
          h(
            "span",
            { class: "title", css: { "--depth": Math.min(hop.depth, 5) } },
            hop.title,
            hop.error && badge(hop.to === "scheduler" ? "Refused" : "Failed", "bad"),
            hop.undo && badge("Undo", "warn"),
          ),
          h(
            "span",
            "track",
            h("i", {
              class: hop.error ? "bad" : hop.seam.toLowerCase(),
              css: { left: percent(hop.at), width: percent(hop.seconds) },
            }),
          ),
          h("span", "hint", duration(hop.seconds)),
        ),
      ),
    ),
  );
}

/** @param {HopView} hop */
export function hopDetails(hop) {
  const attributes = Object.entries(hop.essentials).filter(([name]) => !(name in FORMS));
  return [
    h("div", "spread", h("span", "row", seam(hop), h("b", "", route(hop))), hint(duration(hop.seconds))),
    h("div", "", h("h2", "", hop.title), h("p", "lead", hop.text)),
    hop.error && notice("bad", "This step failed", hop.error),
    hop.undo && notice("warn", "This step undid an earlier change"),
    h("h3", "", "What it carried"),
    hop.carried.map(({ form, value }) => h("pre", { class: "carried", tabindex: 0, title: FORMS[form] }, value)),
    facts({
      transport: SEAMS[hop.seam],
      operation: mono(hop.what),
      host: mono(hop.to.split(":")[1]),
      ...Object.fromEntries(attributes.map(([name, value]) => [name, mono(value)])),
    }),
    h("h3", "", "Check it yourself"),
    hop.checks.map(({ shows, command, expect }) =>
      h("div", "check", hint(shows), code(command), expect && hint("Look for ", mono(expect))),
    ),
  ];
}
