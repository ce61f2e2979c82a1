// Who can reach a server: the security groups and the floating IP of each of its ports.

import { changeButton, field, select } from "../components/forms.js";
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
import { actions, badge, card, hint, link, mono, table } from "../components/ui.js";
import { can, send, session, url } from "../lib/api.js";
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
      ...floatingIps.filter((each) => !each.port_id).map((each) => [each.id, each.floating_ip_address]),
      ...pools.map((each) => [`new:${each.id}`, `A new address from ${each.name}`]),
    ];
    /** @param {Port} port */
    const groupsButton = (port) =>
      changeButton(
        "Change groups",
        port.fixed_ips[0].ip_address,
        () => [
          groupBoxes(groups, (group) => port.security_groups.includes(group.id)),
          hint("The change applies at once. Without a group, only jetbridge ssh and forward reach the server."),
        ],
        (values) => send("PUT", url(NETWORK, "ports", port.id), { port: { security_groups: chosenGroups(values) } }),
        "Save",
      );
    /** @param {Port} port */
    const floatingButton = ({ id: port_id, fixed_ips }) =>
      changeButton(
        "Add floating IP",
        fixed_ips[0].ip_address,
        () => field("Address", select("source", sources), "A security group must also open the port that you need."),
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
          can("update_port") && groupsButton(port),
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
      card("Network access", table(["Address", "Security groups", ""], rows), link("Rules", ["network"]))
    );
  }
  return session.embedded.routed && can("get_port") && can("get_security_group") && watched(signal, load, render);
}
