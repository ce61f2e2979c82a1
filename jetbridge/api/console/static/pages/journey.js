// Replays one request on the map of the services, or follows it while it runs.

import { live } from "../components/live.js";
import { jobPanel, serviceMap, serviceOf } from "../components/map.js";
import { passwordCard } from "../components/passwords.js";
import { loadQueue, waitingNotice } from "../components/queue.js";
import { namedStep, replayControls } from "../components/replay.js";
import { card, empty, heading, hint, link, mono, tag } from "../components/ui.js";
import { CONSOLE, get, url } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { duration, elapsed, time } from "../lib/format.js";
import { href } from "../lib/route.js";
import { failureNotice, forms, hopDetails, timeline } from "./journey-parts.js";
import { outcomeBadge, titleOf } from "./journeys.js";

const STEP_MS = 1400;
/** Other processes store their spans in batches, so the last hops can arrive after the request has ended. */
const POLLS_AFTER_END = 3;

/** @param {Visit} visit */
export default function journeyPage(visit) {
  async function load() {
    /** @type {ExplainedJourney} */
    const journey = await get(url(CONSOLE, "journeys", visit.params[0]), { request: visit.query.get("request") });
    const queue = journey.outcome === "running" ? await loadQueue() : [];
    return { ...journey, waiting: queue.find((each) => each.server_id === journey.server && each.state === "waiting") };
  }
  /** @type {ReturnType<typeof player> | undefined} */
  let replay;
  let pollsLeft = POLLS_AFTER_END;
  /** @param {ExplainedJourney & {waiting?: QueueEntryView}} journey */
  function render(journey) {
    if (journey.hops.length) replay ??= player(visit, journey);
    return [
      heading(titleOf(journey), {
        trail: [link("Journeys", ["journeys"])],
        badges: [outcomeBadge(journey), journey.models.map(tag)],
        text: [
          time(journey.started_at),
          journey.finished_at && ` · ${elapsed(journey.started_at, journey.finished_at)}`,
          " · ",
          mono(journey.request_id),
        ],
        actions: h("a", { class: "button", href: href(["servers", journey.server]) }, "Open server"),
      }),
      failureNotice(journey),
      journey.waiting && waitingNotice(journey.waiting),
      visit.query.has("follow") && passwordCard(journey.server),
      replay?.(journey) ??
        card(
          "Journey",
          journey.outcome === "running"
            ? empty("Waiting for the first hop", "This page updates by itself.")
            : empty("The trace of this request has expired", link("Choose a recent request", ["journeys"])),
        ),
    ];
  }
  return live(visit.signal, load, render, ({ outcome, waiting }) =>
    waiting ? 5 : outcome === "running" || pollsLeft-- > 0 ? 1 : 0,
  );
}

/** Returns a function that takes the journey's latest state and gives its view. @param {Visit} visit @param {ExplainedJourney} journey */
function player({ query, signal }, journey) {
  const following = query.has("follow") || (journey.outcome === "running" && !query.has("step"));
  const first = namedStep(query) ?? (following ? 0 : (journey.failure?.hop ?? 0));
  const job = jobPanel();
  const map = serviceMap(job);
  const [strip, rows, details] = [
    h("div"),
    h("div"),
    h("section", { class: "card hop", "aria-label": "Current step" }),
  ];

  /** @param {number} at */
  function draw(at) {
    const hop = journey.hops[at];
    const edge = (/** @type {HopView} */ each) => ({ from: serviceOf(each.from), to: serviceOf(each.to) });
    const failed = hop.error || at === journey.failure?.hop;
    map.draw(journey.hops.slice(0, at).map(edge), [
      {
        ...edge(hop),
        label: `${hop.seam} · ${failed ? "failed" : duration(hop.seconds)}`,
        tone: failed ? "bad" : hop.undo ? "warn" : "info",
      },
    ]);
    fill(strip, forms(journey, at, controls.select));
    fill(rows, timeline(journey, at, controls.select));
    fill(details, hopDetails(hop));
    return [journey.outcome === "running" && " · live", h("span", "unseen", `: ${hop.title}`)];
  }

  const count = () => journey.hops.length;
  /** @param {number} at */
  const endsAt = (at) => at === journey.failure?.hop || (at === count() - 1 && journey.outcome !== "running");
  const controls = replayControls(signal, { count, endsAt, draw, stepMs: STEP_MS }, first, following);
  const stage = h("section", { class: "card stage", "aria-label": "Replay" }, controls.element, map, job);
  const view = [
    strip,
    h("div", "journey", stage, details, card("Timeline", rows, hint("Use the ← and → keys to step"))),
  ];
  return (/** @type {ExplainedJourney} */ latest) => {
    journey = latest;
    controls.redraw();
    return view;
  };
}
