// One host: its NUMA nodes, PCIe switches and devices.

import { deviceBadge, gauge, hostBadge, kindName, meter, statesOf, TONES, total } from "../components/devices.js";
import { icon } from "../components/icons.js";
import { live, refreshAll } from "../components/live.js";
import { ofOwner } from "../components/owners.js";
import { card, code, empty, heading, hint, link, mono, notice, stat, tag } from "../components/ui.js";
import { CONSOLE, get, OURS, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, size } from "../lib/format.js";
import { href } from "../lib/route.js";
import { hostActions } from "./host-actions.js";
import { partitionCard } from "./host-partitions.js";

/** Returns a function that loads the host. @param {string} name @returns {() => Promise<Host>} */
export function hostLoader(name) {
  /** @type {Partial<Device>[] | undefined} */
  let scanned;
  return async () => {
    const host = await get(url(CONSOLE, "hosts", name));
    // Only the agent knows where vGPU cards and accelerators are. The page does not wait for it.
    if (!scanned && host.state !== "down" && host.devices.some((each) => each.kind !== "pci")) {
      scanned = [];
      get(`${OURS}/scan`, { host: name }).then(({ functions }) => {
        scanned = functions;
        refreshAll();
      }, console.warn);
    }
    return {
      ...host,
      devices: host.devices.map((device) => ({
        ...scanned?.find((each) => each.address === device.address),
        ...device,
      })),
    };
  };
}

/** @param {Visit} visit */
export default function hostPage({ params: [name], signal }) {
  const partitions = partitionCard(name, signal);
  return live(signal, hostLoader(name), (host) => [
    heading(name, { trail: [link("Fleet", ["fleet"])], badges: hostBadge(host), actions: hostActions(host) }),
    host.state === "down" &&
      notice(
        "bad",
        "The host is down",
        "Its devices are not offered. Check the jetbridge compute service on the host.",
      ),
    host.state === "disabled" &&
      notice(
        "warn",
        "The host takes no new servers",
        host.drain_failed
          ? ["Its drain has failed. ", link("See why", ["hosts", name, "drain"])]
          : host.disabled_reason,
        "Select Enable to put it back into service.",
      ),
    host.space?.low &&
      notice("bad", "The disk is nearly full", host.space.text, "Delete unused images or servers before guests pause."),
    host.probe_error && notice("bad", "Device discovery failed", host.probe_error),
    host.report_error && notice("bad", "The report to Placement failed", host.report_error),
    h(
      "div",
      "stats",
      stat("Servers", host.servers, link("Show the servers", ["servers"], { host: name })),
      host.volumes > 0 && stat("Volumes", host.volumes, "With their snapshots"),
      stat("vCPUs in use", host.vcpus_used, [`of ${host.vcpus}`, meter(host.vcpus_used, host.vcpus)]),
      stat("Memory in use", size(host.memory_mb_used), [
        `of ${size(host.memory_mb)}`,
        meter(host.memory_mb_used, host.memory_mb),
      ]),
      stat("Disk assigned", size(host.disk_gb_used * 1024), [
        `of ${size(host.disk_gb * 1024)}`,
        host.space && ` · ${size(Math.floor(host.space.free_bytes / 2 ** 20))} free`,
        meter(host.disk_gb_used, host.disk_gb),
      ]),
    ),
    card(
      "Topology",
      host.devices.length
        ? topology(host)
        : empty(
            "This host offers no device",
            "Run this on the host to print the device_spec lines:",
            code("jetbridge scan"),
          ),
      hint("Select a device for its history"),
    ),
    partitions,
  ]);
}

/** @param {Host} host */
function topology(host) {
  const byNode = Map.groupBy(host.devices, (device) => device.numa_node ?? null);
  const ids = new Set([...host.numa_nodes.map((node) => node.id), ...byNode.keys()]);
  return h(
    "div",
    "topology",
    [...ids].map((id) => {
      const node = host.numa_nodes.find((each) => each.id === id);
      const branches = [...Map.groupBy(byNode.get(id) ?? [], (device) => device.switch ?? "")];
      return h(
        "section",
        "numa",
        h(
          "div",
          "cpu",
          icon("compute", { width: 26, height: 26 }),
          h(
            "div",
            "",
            h("h3", "", id === null ? "NUMA node unknown" : `NUMA node ${id}`),
            node && hint(`${counted(node.cpus, "CPU")} · ${size(node.memory_mb)}`),
          ),
        ),
        branches.map(([address, devices]) =>
          h(
            "div",
            "branch",
            h("div", "switch", icon("conductor"), address ? ["PCIe switch ", mono(address)] : "PCIe"),
            h(
              "div",
              "tiles",
              devices.map((device) => tile(host, device)),
            ),
          ),
        ),
      );
    }),
  );
}

/** @param {Host} host @param {Device} device */
function tile(host, device) {
  const servers = new Map(device.holders.map((each) => [each.instance_uuid, each.server_name]));
  const holders = [...servers].map(([id, name], at) => [at > 0 && ", ", name, ofOwner(id)]);
  return h(
    "a",
    { class: `tile ${TONES[statesOf(device)[0]]}`, href: href(["hosts", host.host, "devices", device.address]) },
    h("div", "spread", h("strong", "", device.model), deviceBadge(device)),
    h("div", "spread", mono(device.address), h("b", "", holders)),
    device.health && hint(device.health.reason),
    total(device) > 1 && gauge(device),
    h(
      "div",
      "row tight",
      device.kind !== "pci" && tag(kindName(device.kind)),
      device.parent_addr && tag(`VF of ${device.parent_addr}`),
      device.iommu_group && tag(`IOMMU group ${device.iommu_group}`),
      device.companion_of && tag(`Goes with ${device.companion_of}`),
      device.fabric && tag(device.fabric),
    ),
  );
}
