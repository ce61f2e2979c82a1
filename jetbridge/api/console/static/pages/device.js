// One device: its properties, and the servers that have held it.

import { deviceBadge, kindName } from "../components/devices.js";
import { dialog, field, message } from "../components/forms.js";
import { live, refreshAll } from "../components/live.js";
import {
  badge,
  button,
  card,
  empty,
  facts,
  heading,
  hint,
  link,
  mono,
  notice,
  pager,
  table,
} from "../components/ui.js";
import { CONSOLE, can, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { elapsed, time } from "../lib/format.js";
import { hostLoader } from "./host.js";

/** @param {Visit} visit */
export default function devicePage({ params: [name, address], query, signal }) {
  const offset = Number(query.get("offset"));
  const loadHost = hostLoader(name);
  const load = () =>
    Promise.all([
      loadHost(),
      get(url(CONSOLE, "hosts", name, "devices", address, "history"), { offset }),
      get(`${OURS}/device-errors`, { host: name }),
    ]);
  return live(signal, load, ([host, { holdings, more }, { cards }]) => {
    const device = host.devices.find((each) => each.address === address);
    return [
      heading(device?.model ?? address, {
        trail: [link("Fleet", ["fleet"]), link(name, ["hosts", name])],
        actions: device && toggle(name, device),
        badges: device && deviceBadge(device),
        text: [mono(address), ` on ${name}`],
      }),
      device
        ? problems(device)
        : notice(
            "warn",
            "The host offers no device at this address",
            "It may have been removed from the host or from device_spec.",
          ),
      cards.filter((each) => each.address === address).map(reportedErrors),
      h(
        "div",
        "columns wide-left",
        card("History", [history(holdings), pager(offset, more)]),
        device && card("Properties", properties(host, device)),
      ),
    ];
  });
}

/** @param {string} host @param {Device} device */
function toggle(host, { address, condition }) {
  const enable = condition === "disabled" || condition === "quarantined";
  const label = enable ? "Enable" : "Disable";
  const verb = enable ? "enable" : "disable";
  function ask() {
    const body = enable
      ? h("p", "", "The device is checked, and offered to new servers again.")
      : [
          h("p", "", "New servers do not get the device. A server that holds it keeps it."),
          field("Reason", h("input", { name: "reason" })),
        ];
    dialog(`${label} ${address} on ${host}`, body, label, async ({ reason }) => {
      const path = url(OURS, "hosts", host, "devices", address, verb);
      const { health } = await send("POST", path, { reason: reason || undefined });
      if (enable && health) message(`${address} is still not offered`, notice("warn", health.reason, health.fix));
      refreshAll();
    });
  }
  return can(`jetbridge:devices:${verb}`) && button(label, ask);
}

/** @param {Device} device */
function problems(device) {
  return [
    device.health &&
      notice(
        device.condition === "disabled" ? "warn" : "bad",
        "This device is not offered to new servers",
        device.health.reason,
        device.health.fix,
      ),
    !device.health &&
      device.states.faulty > 0 &&
      notice(
        "bad",
        "This device is not offered to new servers",
        "Run jetbridge audit and jetbridge scan for this host to find the cause.",
      ),
    device.states.cleaning > 0 &&
      notice(
        "warn",
        "The device awaits cleaning",
        device.cleaning?.reason,
        "Run jetbridge devices clean to retry, or add --by-hand if you cleaned it yourself.",
      ),
    device.states.blocked > 0 &&
      notice("quiet", "A related function is in use", "The device becomes free when that function is freed."),
  ];
}

/** @param {Host} host @param {Device} device */
function properties(host, device) {
  const companions = host.devices.filter(
    (each) => each.address !== device.address && each.iommu_group === device.iommu_group,
  );
  const together = device.companion_of ? [device.companion_of] : (device.companions ?? []);
  const sibling = (/** @type {string} */ address) => link(mono(address), ["hosts", host.host, "devices", address]);
  return facts({
    "Assigned as": kindName(device.kind),
    Status: device.status,
    Condition: device.condition,
    "PCI ID": device.vendor_id && mono(`${device.vendor_id}:${device.product_id}`),
    Type: device.dev_type,
    "Physical function": mono(device.parent_addr),
    "NUMA node": device.numa_node,
    "PCIe switch": mono(device.switch),
    "IOMMU group": device.iommu_group && [
      device.iommu_group,
      companions.map((each) => hint("shared with ", sibling(each.address))),
    ],
    "Assigned together with": together.length > 0 && together.map((address) => h("div", "", sibling(address))),
    "NVLink group": device.fabric,
    "Host driver": device.driver,
    "Serial number": device.serial,
    Provider: mono(device.rp_uuid),
  });
}

/** @param {CardErrors} history */
function reportedErrors({ product_name, serial, errors }) {
  const rows = errors.map((each) => [
    [h("strong", "", `Xid ${each.xid}`), hint(each.meaning)],
    [each.server_name, hint(each.user)],
    time(each.reported_at),
  ]);
  const scope = serial
    ? `These are of the ${product_name} with the serial number ${serial}, in any slot.`
    : `The ${product_name} has no serial number, so this history is the slot's.`;
  return card("Errors that guests have reported", [
    table(["Error", "Server and user", "Reported"], rows),
    hint(`${scope} A guest can send a false report.`),
  ]);
}

/** @param {NamedHolding[]} holdings */
function history(holdings) {
  if (!holdings.length) return empty("No server has held this device yet", link("Launch a server", ["launch"]));
  return table(
    ["Server", "Project and user", "From", "Until", "Held for"],
    holdings.map((each) => [
      // A deleted server has no page, but it keeps its journey.
      h("strong", "", link(each.server_name, [each.ended_at ? "journeys" : "servers", each.instance_uuid])),
      [each.project, hint(each.user)],
      time(each.started_at),
      each.ended_at ? time(each.ended_at) : badge("Still held", "info"),
      elapsed(each.started_at, each.ended_at),
    ]),
  );
}
