// Flavors, and how many more servers of each fit.

import { can, get, OURS } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { counted, duration, size } from "../lib/format.js";
import { href } from "../lib/route.js";
import { icon } from "./icons.js";
import { live } from "./live.js";
import { happened } from "./sentences.js";
import { badge, card, empty, hint, link, linkButton } from "./ui.js";

/** @param {Server} server @param {string} key */
const isSet = ({ flavor }, key) => /^(true|t|yes|y|on|1)$/i.test(flavor.extra_specs?.[key] ?? "");

/** Whether a stop gives back the server's GPUs, CPUs and memory. @param {Server} server */
export const releasesOnStop = (server) => isSet(server, "jetbridge:release_on_stop");

/** @param {Server} server */
export const isPreemptible = (server) => isSet(server, "jetbridge:preemptible");

const CREATE = "os_compute_api:servers:create";

/** @returns {Promise<FlavorCapacity[]>} */
export const loadCapacity = async () => (await get(`${OURS}/capacity`)).flavors;

export const launchButton = () =>
  can(CREATE) && h("a", { class: "button primary", href: href(["launch"]) }, icon("plus"), "Launch server");

/** @param {Record<string, number>} devices */
export const deviceList = (devices) =>
  Object.entries(devices)
    .map(([name, count]) => `${count} × ${name}`)
    .join(", ");

/** @param {Pick<FlavorCapacity, "models" | "vcpus" | "memory_mb">} flavor */
export const flavorSummary = (flavor) =>
  [deviceList(flavor.models), counted(flavor.vcpus, "vCPU"), size(flavor.memory_mb)].filter(Boolean).join(" · ");

/** Says what can stop a server of this flavor. @param {FlavorCapacity} flavor */
export const flavorLimits = ({ time_limit_seconds, idle_limit_seconds, preemptible }) =>
  [
    time_limit_seconds && `Stops after ${duration(time_limit_seconds)}`,
    idle_limit_seconds && `Can be stopped when idle for ${duration(idle_limit_seconds)}`,
    preemptible && "Preemptible: stops when others need its GPUs",
  ]
    .filter(Boolean)
    .join(" · ");

/** @param {FlavorCapacity} flavor */
export const fitBadge = ({ fits, limited_by, waits }) =>
  fits
    ? badge(`${fits.toLocaleString("en")} more${limited_by === "quota" ? " in quota" : ""}`, "good")
    : badge(limited_by === "quota" ? "Over quota" : waits ? "None free, can wait" : "None free", "warn");

export function noFlavors() {
  return empty(
    "No flavors yet",
    "An administrator creates one for each server size.",
    can("os_compute_api:os-flavor-manage:create") && linkButton("Open flavors", ["flavors"]),
  );
}

/** The sentence needs a dry run, so it is loaded when the user asks. @param {FlavorCapacity} flavor */
function whyNot({ id, reason }) {
  const first = h("div", "");
  const element = h("details", "hint", h("summary", "", "Why not?"), first, reason);
  element.addEventListener("toggle", () => {
    if (element.open && can("jetbridge:servers:explain"))
      get(`${OURS}/dry-run`, { flavor: id }).then(
        ({ dry_run: { sentence } }) => fill(first, sentence && h("b", "", happened(sentence))),
        console.warn,
      );
  });
  return element;
}

/** @param {AbortSignal} signal */
export function capacityCard(signal) {
  /** @param {FlavorCapacity} flavor */
  const row = (flavor) =>
    h(
      "li",
      "",
      h(
        "div",
        "spread",
        h(
          "div",
          "row",
          h("strong", "", can(CREATE) ? link(flavor.name, ["launch"], { flavor: flavor.id }) : flavor.name),
          hint(flavorSummary(flavor)),
        ),
        fitBadge(flavor),
      ),
      hint(flavorLimits(flavor)),
      !flavor.fits && flavor.reason && whyNot(flavor),
    );
  const list = live(
    signal,
    loadCapacity,
    (flavors) => (flavors.length ? h("ul", "list", flavors.map(row)) : noFlavors()),
    () => 30,
  );
  return card("Capacity by flavor", list, hint("Each flavor counted on its own"));
}
