// The admin's first page. Members see only the capacity.

import { attentionCard } from "../components/attention.js";
import { gauge, hostBadge, kindName, legend, meter, total } from "../components/devices.js";
import { firstStepsCard } from "../components/first-steps.js";
import { capacityCard, launchButton } from "../components/flavors.js";
import { filters, options } from "../components/forms.js";
import { live } from "../components/live.js";
import { quotaCard } from "../components/quota.js";
import { timelineCard } from "../components/timeline.js";
import { badge, card, code, empty, heading, hint, link, pager, table, tag } from "../components/ui.js";
import { CONSOLE, can, get } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { counted, size, sum } from "../lib/format.js";
import { current } from "../lib/route.js";

const HOST_FILTERS = {
  "": "Any state",
  free: "With free devices",
  faulty: "With faulty devices",
  up: "Up",
  down: "Down",
  disabled: "Disabled",
};

/** @param {Visit} visit */
export default function fleetPage({ query, signal }) {
  if (!can("jetbridge:hosts:list")) {
    return [
      heading("Capacity", { text: "How many more servers your project can start.", actions: launchButton() }),
      capacityCard(signal),
      quotaCard(signal),
    ];
  }
  const [models, key] = [h("div"), h("div")];
  const model = h("select", { name: "model", "aria-label": "Device model" });
  const hosts = live(
    signal,
    () => get(`${CONSOLE}/fleet`, Object.fromEntries(current().query)),
    (/** @type {FleetOverview} */ fleet) => {
      const names = [...new Set(fleet.models.map((each) => each.model))];
      if (model.length !== names.length + 1)
        fill(model, options([["", "Any model"], ...names.map((name) => [name, name])], current().query.get("model")));
      fill(models, modelList(fleet.models));
      fill(key, legend(fleet.models));
      return hostTable(fleet);
    },
  );
  const controls = [
    h("input", {
      type: "search",
      name: "q",
      value: query.get("q"),
      placeholder: "Search hosts",
      "aria-label": "Search hosts",
    }),
    model,
    h(
      "select",
      { name: "state", "aria-label": "Host state" },
      options(Object.entries(HOST_FILTERS), query.get("state")),
    ),
  ];
  return [
    heading("Fleet", { text: "What needs attention, who has the GPUs, and who waits.", actions: launchButton() }),
    attentionCard(signal),
    firstStepsCard(signal),
    timelineCard(signal),
    h("div", "columns", card("Devices by model", models, key), capacityCard(signal)),
    card("Hosts", hosts, filters(controls, hosts.refresh)),
  ];
}

/** @param {ModelCount[]} models */
function modelList(models) {
  if (!models.length)
    return empty(
      "No host offers a device",
      "This command prints the device_spec lines to add to a host's configuration:",
      code("jetbridge scan"),
    );
  return h(
    "ul",
    "models",
    models.map((each) =>
      h(
        "li",
        "",
        h(
          "div",
          "spread",
          h(
            "span",
            "row",
            h("strong", "", link(each.model, ["fleet"], { model: each.model })),
            tag(kindName(each.kind)),
          ),
          hint(h("b", "", each.states.free), " of ", total(each), " free"),
        ),
        gauge(each),
      ),
    ),
  );
}

/** @param {FleetOverview} fleet */
function hostTable({ hosts, matching, host_states }) {
  if (!sum(Object.values(host_states)))
    return empty(
      "No hosts yet",
      "Start the compute agent on a host:",
      code("jetbridge compute --config-file jetbridge.conf"),
    );
  if (!hosts.length) return empty("No host matches", link("Clear the filters", ["fleet"]));
  const offset = Number(current().query.get("offset"));
  const rows = hosts.map((host) => [
    h("strong", "", link(host.host, ["hosts", host.host])),
    h(
      "span",
      "row",
      hostBadge(host),
      (host.probe_error || host.report_error || host.space?.low || host.drain_failed) &&
        badge("Needs attention", "warn"),
    ),
    host.devices.length > 0 &&
      host.devices.map((each) => h("div", "host-devices", gauge(each), `${total(each)} × ${each.model}`)),
    [hint(`${host.vcpus_used} of ${host.vcpus}`), meter(host.vcpus_used, host.vcpus)],
    [hint(`${size(host.memory_mb_used)} of ${size(host.memory_mb)}`), meter(host.memory_mb_used, host.memory_mb)],
    [host.servers, host.volumes > 0 && hint(counted(host.volumes, "volume"))],
  ]);
  const last = offset + hosts.length;
  return [
    table(["Host", "State", "Devices", "vCPUs", "Memory", "Servers"], rows),
    pager(offset, last < matching, `${offset + 1}–${last} of ${counted(matching, "host")}`),
  ];
}
