// Replays one request on the map of the services, or follows it while it runs.

import { icon } from "../components/icons.js";
import { live } from "../components/live.js";
import { jobPanel, serviceMap, serviceOf } from "../components/map.js";
import { loadQueue, waitingNotice } from "../components/queue.js";
import { button, card, empty, heading, hint, link, mono, tag } from "../components/ui.js";
import { CONSOLE, get, url } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { duration, elapsed, time } from "../lib/format.js";
import { href, remember } from "../lib/route.js";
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
  let at = query.has("step")
    ? (Number.parseInt(query.get("step") ?? "", 10) || 1) - 1
    : following
      ? 0
      : (journey.failure?.hop ?? 0);
  let timer = 0;
  const job = jobPanel();
  const map = serviceMap(job);
  const [strip, rows, details] = [
    h("div"),
    h("div"),
    h("section", { class: "card hop", "aria-label": "Current step" }),
  ];
  const position = h("span", { class: "hint", role: "status" });
  const back = button([icon("back"), "Back"], () => select(at - 1));
  const next = button(["Next", icon("next")], () => select(at + 1));
  const toggle = button("", () => (timer ? pause() : play(true)), "primary play");
  const last = () => journey.hops.length - 1;

  /** @param {number} index */
  function show(index) {
    at = Math.max(0, Math.min(index, last()));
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
    fill(strip, forms(journey, at, select));
    fill(rows, timeline(journey, at, select));
    fill(details, hopDetails(hop));
    fill(
      position,
      `Step ${at + 1} of ${journey.hops.length}`,
      journey.outcome === "running" && " · live",
      h("span", "unseen", `: ${hop.title}`),
    );
    back.ariaDisabled = String(at === 0);
    next.ariaDisabled = String(at === last());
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
    const ended = () => at === journey.failure?.hop || (at === last() && journey.outcome !== "running");
    if (rewind && ended()) move(0);
    fill(toggle, icon("pause"), "Pause");
    timer = setInterval(() => {
      if (at < last() && !ended()) move(at + 1);
      if (ended()) pause();
    }, STEP_MS);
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
  if (following) play(false);
  else pause();

  const stage = h(
    "section",
    { class: "card stage", "aria-label": "Replay" },
    h("div", "spread", h("div", "row", back, toggle, next), position),
    map,
    job,
  );
  const view = [
    strip,
    h("div", "journey", stage, details, card("Timeline", rows, hint("Use the ← and → keys to step"))),
  ];
  return (/** @type {ExplainedJourney} */ latest) => {
    journey = latest;
    show(at);
    return view;
  };
}
