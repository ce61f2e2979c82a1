// The NVLink partitions of a host, one row for each size.

import { live } from "../components/live.js";
import { ofOwner } from "../components/owners.js";
import { badge, card, hint, link, mono } from "../components/ui.js";
import { get, OURS } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, words } from "../lib/format.js";

/** @type {Record<string, Tone>} */
const TONES = { free: "good", assigned: "info", active: "info", blocked: "quiet" };

/** @param {string} host @param {AbortSignal} signal */
export function partitionCard(host, signal) {
  /** @param {HostPartition} partition */
  const tile = ({ id, gpus, switches, state, instance_uuid }) =>
    h(
      "div",
      `partition ${TONES[state]}`,
      h(
        "div",
        "row",
        h("strong", "", `Partition ${id}`),
        badge(words(state), TONES[state]),
        instance_uuid && [link("Server", ["servers", instance_uuid]), ofOwner(instance_uuid)],
      ),
      hint(mono(gpus.join(" ")), switches.length > 0 && " with the NVSwitches"),
    );
  /** @param {PartitionList} data */
  function render({ partitions }) {
    const rows = [...Map.groupBy(partitions, (each) => each.gpus.length)].map(([gpus, alike]) =>
      h("div", "", hint(counted(gpus, "GPU")), h("div", "partitions", alike.map(tile))),
    );
    return (
      rows.length > 0 && card("NVLink partitions", h("div", "stack", rows), hint("A server takes one whole partition"))
    );
  }
  return live(signal, () => get(`${OURS}/partitions`, { host }), render);
}
