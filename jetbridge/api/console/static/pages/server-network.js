// Who can reach a server: the security groups and the floating IP of each of its ports.

import { changeButton, editButton, field, select } from "../components/forms.js";
import { watched } from "../components/live.js";
import {
  associate,
  chosenGroups,
  disassociateButton,
  FLOATING_IPS,
  groupBoxes,
  isFiltered,
  loadFloatingIps,
  loadGroups,
  loadPools,
  loadPorts,
  NETWORK,
} from "../components/network.js";
import { unlessChanged } from "../components/rechecks.js";
import { actions, badge, card, hint, link, mono, table } from "../components/ui.js";
import { can, get, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";

/** @typedef {import("../components/network.js").Port} Port */

/** @param {Server} server */
export const addressList = ({ addresses, status }) =>
  Object.keys(addresses).length > 0 &&
  Object.entries(addresses).map(([network, all]) => [
    all.map((each) => h("div", "", mono(each.addr))),
    !all.length && (status === "ACTIVE" ? "None is known yet. Check the console log." : "None while it is off"),
    hint(`Network ${network}`),
  ]);

/** @param {import("../components/network.js").FloatingIp[]} floatingIps */
const unused = (floatingIps) =>
  floatingIps.filter((each) => !each.port_id).map((each) => [each.id, each.floating_ip_address]);

/** @param {Port} port @param {import("../components/network.js").Group[]} groups */
function groupsButton({ id, fixed_ips }, groups) {
  const path = url(NETWORK, "ports", id);
  /** @returns {Promise<string[]>} */
  const load = async () => (await get(path)).port.security_groups;
  /** @param {string[]} present */
  const fields = (present) => [
    groupBoxes(groups, (group) => present.includes(group.id)),
    hint("The change applies at once. Without a group, only jetbridge ssh and forward reach the server."),
  ];
  /** The API takes only the whole list. @param {Record<string, string>} changed */
  async function save(changed) {
    const toggled = chosenGroups(changed);
    const added = chosenGroups(Object.fromEntries(Object.entries(changed).filter(([, ticked]) => ticked)));
    const kept = (await load()).filter((group) => !toggled.includes(group));
    await send("PUT", path, { port: { security_groups: [...kept, ...added] } });
  }
  return editButton("Change groups", fixed_ips[0].ip_address, load, fields, save);
}

/** @param {Server} server @param {AbortSignal} signal */
export function accessCard(server, signal) {
  const project_id = server.tenant_id;
  const load = () =>
    Promise.all([
      loadPorts({ device_id: server.id }),
      loadGroups(project_id),
      loadFloatingIps(project_id),
      loadPools(),
    ]);
  /** @param {Awaited<ReturnType<typeof load>>} data */
  function render([ports, groups, floatingIps, pools]) {
    const sources = [
      ...unused(floatingIps),
      ...pools.map((each) => [`new:${each.id}`, `A new address from ${each.name}`]),
    ];
    /** @param {Port} port */
    const floatingButton = ({ id: port_id, fixed_ips }) =>
      changeButton(
        "Add floating IP",
        fixed_ips[0].ip_address,
        () => [
          field("Address", select("source", sources), "A security group must also open the port that you need."),
          unlessChanged(
            unused(floatingIps),
            () => loadFloatingIps(project_id).then(unused),
            "The free addresses have changed",
          ),
        ],
        ({ source }) =>
          source.startsWith("new:")
            ? send("POST", FLOATING_IPS, { floatingip: { floating_network_id: source.slice(4), port_id, project_id } })
            : associate(source, port_id),
        "Add",
      );
    const filtered = ports.filter(isFiltered);
    /** @type {Child[][]} */
    const rows = filtered.map((port) => {
      const address = mono(port.fixed_ips[0]?.ip_address) ?? "No address";
      const floating = floatingIps.find((each) => each.port_id === port.id);
      const names = groups.filter((each) => port.security_groups.includes(each.id)).map((each) => each.name || each.id);
      return [
        [address, floating && hint("Floating IP ", mono(floating.floating_ip_address))],
        names.join(", ") || "None",
        actions(
          can("update_port") && groupsButton(port, groups),
          can("update_floatingip") &&
            (floating ? disassociateButton(floating) : sources.length > 0 && floatingButton(port)),
        ),
      ];
    });
    const shown = filtered.map((port) => port.fixed_ips[0]?.ip_address);
    const others = Object.entries(server.addresses).filter(([, all]) => !all.some(({ addr }) => shown.includes(addr)));
    if (filtered.length < ports.length || others.some(([, all]) => all.length))
      rows.push([
        addressList({ ...server, addresses: Object.fromEntries(others) }),
        badge("Not filtered", "warn"),
        null,
      ]);
    return (
      rows.length > 0 &&
      card(
        "Network access",
        table(["Address", "Security groups", ""], rows),
        link("Rules", ["network"], { project: project_id }),
      )
    );
  }
  return session.embedded.routed && can("get_port") && can("get_security_group") && watched(signal, load, render);
}
