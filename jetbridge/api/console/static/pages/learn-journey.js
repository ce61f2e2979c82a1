// Plays the main steps of a launch on the map of the services. A real journey names hosts, so members get this example.

import { edges, jobPanel, serviceMap, serviceName } from "../components/map.js";
import { namedStep, replayControls } from "../components/replay.js";
import { linkButton } from "../components/ui.js";
import { can } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";

/** Long enough to read a step. */
const STEP_MS = 5000;

const STEPS = [
  {
    edge: "client>api",
    label: "Flavor",
    title: "You ask for a flavor",
    text: "The request names a flavor, never a card. One line of the flavor asks for a Tesla T4.",
    carried: "pci_passthrough:alias=T4:1",
  },
  {
    edge: "api>conductor",
    label: "Request",
    title: "The alias becomes a request",
    text: "The API looks up the alias, checks your quota and stores the request with the new server.",
    carried: "count=1 vendor_id=10de product_id=1eb8",
  },
  {
    edge: "conductor>scheduler",
    label: "Filter",
    title: "The scheduler finds a host",
    text: "It rejects the hosts whose pools have no free T4, and ranks the others. No card is taken yet.",
    carried: "pool 10de:1eb8, NUMA node 0, 2 free",
  },
  {
    edge: "scheduler>placement",
    label: "Allocation",
    title: "Placement books the amounts",
    text: "The allocation keeps the host's CPUs, memory and disk for this server.",
    carried: "VCPU=4 MEMORY_MB=16384 DISK_GB=40",
  },
  {
    edge: "conductor>compute",
    label: "Claim",
    title: "The host claims one card",
    text: "Under the host's lock, its agent checks the fit again and assigns a card. No other server can get it.",
    carried: "0000:3b:00.0",
  },
  {
    edge: "compute>libvirt",
    label: "XML",
    title: "The guest starts with the card",
    text: "libvirt starts the guest from its XML, and QEMU gets the card through VFIO.",
    carried: "<hostdev mode='subsystem' type='pci'>",
  },
];

/** @param {Visit} visit */
export function exampleJourney({ query, signal }) {
  const job = jobPanel();
  const map = serviceMap(job);
  const details = h("section", { class: "card hop", "aria-label": "Current step" });
  const path = STEPS.flatMap(({ edge }) => edges(edge));

  /** @param {number} at */
  function draw(at) {
    const { label, title, text, carried } = STEPS[at];
    map.draw(path.slice(0, at), [{ ...path[at], label, tone: "info" }]);
    fill(
      details,
      h("b", "", `${serviceName(path[at].from)} → ${serviceName(path[at].to)}`),
      h("div", "", h("h2", "", title), h("p", "lead", text)),
      h("pre", { class: "carried", tabindex: 0 }, carried),
    );
    return h("span", "unseen", `: ${title}`);
  }

  const steps = { count: () => STEPS.length, endsAt: (/** @type {number} */ at) => at === STEPS.length - 1 };
  const isPlaying = !query.has("step") && matchMedia("(prefers-reduced-motion: no-preference)").matches;
  const controls = replayControls(signal, { ...steps, draw, stepMs: STEP_MS }, namedStep(query) ?? 0, isPlaying);
  controls.redraw();
  return [
    h(
      "div",
      "row",
      h("p", "hint", "An example: the main steps of a launch with one GPU."),
      can("jetbridge:servers:journey") && linkButton("Replay a real request", ["journeys"]),
    ),
    h(
      "div",
      "journey example",
      h("section", { class: "card stage", "aria-label": "Replay" }, controls.element, map, job),
      details,
    ),
  ];
}
