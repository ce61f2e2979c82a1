// The project's security groups and floating IPs.

import { byId, changeButton, deleteButton, field, number, select, shownFor } from "../components/forms.js";
import { live } from "../components/live.js";
import {
  associate,
  disassociateButton,
  FLOATING_IPS,
  isFiltered,
  loadFloatingIps,
  loadGroups,
  loadPools,
  loadPorts,
  NETWORK,
} from "../components/network.js";
import { ofOwner, serverChoices } from "../components/owners.js";
import { actions, card, empty, heading, hint, link, mono, table } from "../components/ui.js";
import { COMPUTE, can, get, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { hostAccess } from "./network-hosts.js";

/** @typedef {import("../components/network.js").Group} Group */
/** @typedef {import("../components/network.js").Rule} Rule */
/** @typedef {import("../components/network.js").FloatingIp} FloatingIp */

const [GROUPS, RULES] = [`${NETWORK}/security-groups`, `${NETWORK}/security-group-rules`];

/** @returns {Promise<[Group[], FloatingIp[], Named[], {servers: Named[]}]>} */
const load = () => Promise.all([loadGroups(), loadFloatingIps(), loadPools(), get(`${COMPUTE}/servers`)]);

/** @param {Visit} visit */
export default function networkPage({ signal }) {
  const title = heading("Network", { text: "Who can reach the project's servers on the network default." });
  if (!session.embedded.routed)
    return [
      title,
      card(
        "Security groups",
        empty("No network enforces them", "An admin sets one up with ", mono("jetbridge network adopt"), "."),
      ),
    ];
  return [title, live(signal, load, render), hostAccess(signal)];
}

/** @param {Awaited<ReturnType<typeof load>>} data */
function render([groups, floatingIps, pools, { servers }]) {
  const create = changeButton(
    "Create security group",
    "",
    () => [
      field("Group name", h("input", { name: "name", required: true, maxlength: 255, autocomplete: "off" })),
      descriptionField(),
    ],
    (security_group) => send("POST", GROUPS, { security_group }),
    "Create",
  );
  return [
    floatingCard(floatingIps, pools, servers),
    card(
      "Security groups",
      hint("A server accepts only what a rule of its groups allows, and the replies to its own connections."),
      can("create_security_group") && create,
    ),
    groups.map((group) => groupCard(group, groups)),
  ];
}

const descriptionField = () =>
  field("Description (optional)", h("input", { name: "description", maxlength: 255, autocomplete: "off" }));

/** @param {Group} group @param {Group[]} groups */
function groupCard(group, groups) {
  const name = group.name || group.id;
  // The network has no IPv6, so those rules have no effect.
  const rules = group.security_group_rules.filter((rule) => rule.ethertype === "IPv4");
  /** @param {Rule} rule */
  const remote = ({ remote_group_id, remote_ip_prefix }) =>
    remote_group_id
      ? `Group ${groups.find((each) => each.id === remote_group_id)?.name || remote_group_id}`
      : (mono(remote_ip_prefix) ?? "Any address");
  const rows = rules.map((rule) => [
    rule.direction === "ingress" ? "Incoming" : "Outgoing",
    [traffic(rule), hint(rule.description)],
    remote(rule),
    actions(
      can("delete_security_group_rule") &&
        deleteButton(`${traffic(rule)} in ${name}`, "Connections that only this rule allows end.", url(RULES, rule.id)),
    ),
  ]);
  return card(
    `Group ${name}`,
    [
      group.description && hint(group.description),
      rows.length ? table(["Direction", "Traffic", "From or to", ""], rows) : hint("It allows nothing."),
    ],
    actions(
      can("create_security_group_rule") &&
        changeButton(
          "Add rule",
          name,
          () => ruleFields(groups),
          (values) => addRule(group, values),
        ),
      name !== "default" &&
        can("delete_security_group") &&
        deleteButton(name, "Other groups lose the rules that name this one.", url(GROUPS, group.id)),
    ),
  );
}

/** @param {Rule} rule */
function traffic({ protocol, port_range_min: first, port_range_max: last }) {
  if (!protocol) return "All";
  const name = /^\d/.test(protocol) ? `Protocol ${protocol}` : protocol.toUpperCase();
  if (first === null) return name;
  if (["icmp", "1"].includes(protocol)) return `${name} type ${first}${last === null ? "" : `, code ${last}`}`;
  return `${name} ${first === last ? first : `${first}–${last}`}`;
}

/** @param {Group[]} groups */
function ruleFields(groups) {
  const protocol = select("protocol", [
    ["tcp", "TCP"],
    ["udp", "UDP"],
    ["icmp", "ICMP"],
    ["any", "All"],
  ]);
  const ports = () =>
    h(
      "div",
      "columns",
      field("Port", number("first", 22, { max: 65535 })),
      field("Up to port (optional)", h("input", { name: "last", type: "number", min: 1, max: 65535 })),
    );
  const remote = select("remote", [
    ["prefix", "Addresses"],
    ...groups.map((each) => [each.id, `Group ${each.name || each.id}`]),
  ]);
  const prefix = h("input", { name: "prefix", required: true, placeholder: "192.0.2.0/24", autocomplete: "off" });
  return [
    field(
      "Direction",
      select("direction", [
        ["ingress", "Incoming"],
        ["egress", "Outgoing"],
      ]),
    ),
    field("Protocol", protocol),
    shownFor(protocol, "tcp", ports()),
    shownFor(protocol, "udp", ports()),
    field("From or to", remote),
    shownFor(remote, "prefix", field("Prefix", prefix, "0.0.0.0/0 means everyone, including other projects' guests.")),
    descriptionField(),
  ];
}

/** @param {Group} group @param {Record<string, string>} values */
const addRule = (group, { direction, protocol, first, last, remote, prefix, description }) =>
  send("POST", RULES, {
    security_group_rule: {
      security_group_id: group.id,
      direction,
      protocol,
      port_range_min: first,
      port_range_max: last || first,
      ...(remote === "prefix" ? { remote_ip_prefix: prefix.trim() } : { remote_group_id: remote }),
      description,
    },
  });

/** @param {FloatingIp[]} floatingIps @param {Named[]} pools @param {Named[]} servers */
function floatingCard(floatingIps, pools, servers) {
  /** @param {string} id */
  const nameOf = (id) => servers.find((each) => each.id === id)?.name || id;
  async function serverField() {
    const free = (await loadPorts({ project_id: session.project_id })).filter(
      (port) => isFiltered(port) && port.device_id && !floatingIps.some((each) => each.port_id === port.id),
    );
    if (!free.length) throw new Error("No server on the network default lacks a floating IP.");
    const names = Object.fromEntries(await serverChoices(servers));
    const choices = free.map((port) => [
      port.id,
      `${names[port.device_id] ?? port.device_id} (${port.fixed_ips[0].ip_address})`,
    ]);
    return field("Server", select("port", choices), "Its security groups decide what the LAN can reach.");
  }
  const rows = floatingIps.map((floating) => {
    const { id, floating_ip_address: address, port_details, fixed_ip_address } = floating;
    const server = port_details?.device_id;
    return [
      mono(address),
      port_details
        ? [server && [link(nameOf(server), ["servers", server]), ofOwner(server)], hint(mono(fixed_ip_address))]
        : "Nothing",
      actions(
        can("update_floatingip") &&
          (port_details
            ? disassociateButton(floating)
            : changeButton("Connect", address, serverField, ({ port }) => associate(id, port))),
        can("delete_floatingip") &&
          deleteButton(
            address,
            "Another project can then get this address.",
            url(FLOATING_IPS, id),
            "Release",
            server ? [server] : [],
          ),
      ),
    ];
  });
  const next = pools.length
    ? "A floating IP lets machines on the LAN reach a server."
    : "An admin must first offer spare addresses of the LAN.";
  return card(
    "Floating IPs",
    rows.length ? table(["Address", "Leads to", ""], rows) : empty("No floating IPs yet", next),
    pools.length > 0 &&
      can("create_floatingip") &&
      changeButton(
        "Get floating IP",
        "",
        () => field("Pool", select("floating_network_id", byId(pools))),
        (floatingip) => send("POST", FLOATING_IPS, { floatingip }),
      ),
  );
}
