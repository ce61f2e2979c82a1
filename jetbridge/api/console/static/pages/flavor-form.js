// The dialog that creates a flavor.

import { checkbox, dialog, field, number, select } from "../components/forms.js";
import { refreshAll } from "../components/live.js";
import { COMPUTE, CONSOLE, get, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";

export const FLAVORS = `${COMPUTE}/flavors`;

/** @param {Record<string, string>} specs */
export const specLines = (specs) => Object.entries(specs).map((pair) => pair.join("="));

/** @param {string} text @returns {Record<string, string>} */
export function parseSpecs(text) {
  const lines = text.split("\n").filter((line) => line.trim());
  return Object.fromEntries(
    lines.map((line) => {
      const at = line.indexOf("=");
      if (at < 1) throw new Error(`The extra spec "${line}" has no value. Write KEY=VALUE.`);
      return [line.slice(0, at).trim(), line.slice(at + 1).trim()];
    }),
  );
}

export function createFlavor() {
  const loading = get(`${CONSOLE}/flavor-devices`).then(({ devices }) => devices);
  return dialog(
    "Create a flavor",
    () => loading.then(fields),
    "Create",
    async (values) => create(values, await loading),
  );
}

/** @param {string} id @returns {Promise<Record<string, string>>} */
export const loadSpecs = async (id) => (await get(url(FLAVORS, id, "os-extra_specs"))).extra_specs;

/** @param {DeviceChoice[]} devices */
function fields(devices) {
  const device = select("device", [...devices.map((each, at) => [String(at), each.label]), ["none", "No device"]]);
  const count = number("count", 1);
  function update() {
    count.disabled = !devices[Number(device.value)]?.counted;
  }
  device.addEventListener("change", update);
  update();
  return [
    field("Flavor name", h("input", { name: "name", required: true, maxlength: 255, autocomplete: "off" })),
    h("div", "columns wide-left", field("Device", device), field("How many", count)),
    h(
      "div",
      "columns keep",
      field("vCPUs", number("vcpus", 4)),
      field("Memory (GiB)", number("ram", 16, { min: 0.25, step: 0.25 })),
      field("Disk (GiB)", number("disk", 50, { min: 0 })),
    ),
    h(
      "div",
      "columns keep",
      field("Time limit (optional)", h("input", { name: "jetbridge:time_limit", placeholder: "8h" })),
      field("Wait for GPUs (optional)", h("input", { name: "jetbridge:wait", placeholder: "1d" })),
      field("Idle limit (optional)", h("input", { name: "jetbridge:idle_limit", placeholder: "4h" })),
    ),
    checkbox("jetbridge:release_on_stop", "A stopped server gives back its GPUs", true),
    checkbox("jetbridge:report_load", "A reporter in the guest sends the GPU load"),
    checkbox("jetbridge:preemptible", "Preemptible: it uses idle GPUs, and stops when others need them"),
    field(
      "More extra specs (optional)",
      h("textarea", { name: "specs", rows: 2, placeholder: "KEY=VALUE", spellcheck: "false" }),
    ),
  ];
}

/** @param {Record<string, string>} values @param {DeviceChoice[]} devices */
async function create(values, devices) {
  const device = devices[Number(values.device)];
  const extra_specs = {
    ...(device && { [device.key]: device.value + (values.count ?? "") }),
    ...Object.fromEntries(Object.entries(values).filter(([key, value]) => key.startsWith("jetbridge:") && value)),
    ...parseSpecs(values.specs),
  };
  const { flavor } = await send("POST", FLAVORS, {
    flavor: {
      name: values.name.trim(),
      vcpus: Number(values.vcpus),
      ram: Number(values.ram) * 1024,
      disk: Number(values.disk),
    },
  });
  try {
    await send("POST", url(FLAVORS, flavor.id, "os-extra_specs"), { extra_specs });
  } catch (error) {
    await send("DELETE", url(FLAVORS, flavor.id));
    throw error;
  }
  refreshAll();
}
