// Flavors, and how many more servers of each fit.

import { can, get, OURS } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, size } from "../lib/format.js";
import { href } from "../lib/route.js";
import { icon } from "./icons.js";
import { live } from "./live.js";
import { badge, card, empty, hint, link, linkButton } from "./ui.js";

/** Whether a stop gives back the server's GPUs, CPUs and memory. @param {Server} server */
export const releasesOnStop = ({ flavor }) =>
  /^(true|t|yes|y|on|1)$/i.test(flavor.extra_specs?.["jetbridge:release_on_stop"] ?? "");

const CREATE = "os_compute_api:servers:create";

/** @returns {Promise<Capacity[]>} */
export const loadCapacity = async () => (await get(`${OURS}/capacity`)).flavors;

export const launchButton = () =>
  can(CREATE) && h("a", { class: "button primary", href: href(["launch"]) }, icon("plus"), "Launch server");

/** @param {Record<string, number>} devices */
export const deviceList = (devices) =>
  Object.entries(devices)
    .map(([name, count]) => `${count} × ${name}`)
    .join(", ");

/** @param {Capacity} flavor */
export const flavorSummary = (flavor) =>
  [deviceList(flavor.models), counted(flavor.vcpus, "vCPU"), size(flavor.memory_mb)].filter(Boolean).join(" · ");

/** @param {Capacity} flavor */
export const fitBadge = ({ fits, limited_by, waits }) =>
  fits
    ? badge(`${fits.toLocaleString("en")} more${limited_by === "quota" ? " in quota" : ""}`, "good")
    : badge(limited_by === "quota" ? "Over quota" : waits ? "None free, can wait" : "None fit", "warn");

export function noFlavors() {
  return empty(
    "No flavors yet",
    "An administrator creates one for each server size.",
    can("os_compute_api:os-flavor-manage:create") && linkButton("Open flavors", ["flavors"]),
  );
}

/** @param {AbortSignal} signal */
export function capacityCard(signal) {
  /** @param {Capacity} flavor */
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
      !flavor.fits && flavor.reason && h("details", "hint", h("summary", "", "Why not?"), flavor.reason),
    );
  const list = live(
    signal,
    loadCapacity,
    (flavors) => (flavors.length ? h("ul", "list", flavors.map(row)) : noFlavors()),
    () => 30,
  );
  return card("Capacity by flavor", list, hint("Each flavor counted on its own"));
}
