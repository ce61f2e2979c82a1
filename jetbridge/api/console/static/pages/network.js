// A project's security groups and floating IPs. An admin sees all floating IPs, and chooses whose groups to see.

import { byId, changeButton, deleteButton, field, number, options, select, shownFor } from "../components/forms.js";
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
  whereItLeads,
} from "../components/network.js";
import { loadOwners, ownFirst } from "../components/owners.js";
import { actions, card, empty, heading, hint, link, mono, table } from "../components/ui.js";
import { can, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { withQuery } from "../lib/route.js";
import { hostAccess } from "./network-hosts.js";

/** @typedef {import("../components/network.js").Group} Group */
/** @typedef {import("../components/network.js").Rule} Rule */
/** @typedef {import("../components/network.js").FloatingIp} FloatingIp */

const [GROUPS, RULES] = [`${NETWORK}/security-groups`, `${NETWORK}/security-group-rules`];

const seesAllProjects = () => can("os_compute_api:servers:detail:get_all_tenants");

/** @param {string} id */
const projectName = (id) => session.projects[id] ?? id;

/** @param {string} project */
async function load(project) {
  const [groups, floatingIps, pools] = await Promise.all([
    loadGroups(project),
    loadFloatingIps(seesAllProjects() ? "" : project),
    loadPools(),
  ]);
  const owners = await loadOwners(floatingIps.flatMap(({ port_details }) => port_details?.device_id || []));
  return { project, groups, floatingIps, pools, owners };
}

/** @param {string} chosen */
function projectMenu(chosen) {
  const ids = new Set([session.project_id, chosen, ...Object.keys(session.projects)]);
  const choices = [...ids].map((id) => [id, `Project ${projectName(id)}`]);
  const menu = h("select", { "aria-label": "Whose security groups" }, options(choices, chosen));
  menu.addEventListener("change", () => location.assign(withQuery({ project: menu.value })));
  return menu;
}

/** @param {Visit} visit */
export default function networkPage({ query, signal }) {
  const title = heading("Network", { text: "Who can reach the project's servers on the network default." });
  if (!session.embedded.routed)
    return [
      title,
      card(
        "Security groups",
        empty("No network enforces them", "An admin sets one up with ", mono("jetbridge network adopt"), "."),
      ),
    ];
  const project = (seesAllProjects() && query.get("project")) || session.project_id;
  return [title, live(signal, () => load(project), render), hostAccess(signal)];
}

/** @param {Awaited<ReturnType<typeof load>>} data */
function render(data) {
  const { project, groups } = data;
  const create = changeButton(
    "Create security group",
    project === session.project_id ? "" : `project ${projectName(project)}`,
    () => [
      field("Group name", h("input", { name: "name", required: true, maxlength: 255, autocomplete: "off" })),
      descriptionField(),
    ],
    (values) => send("POST", GROUPS, { security_group: { ...values, project_id: project } }),
    "Create",
  );
  return [
    floatingCard(data),
    card(
      "Security groups",
      hint("A server accepts only what a rule of its groups allows, and the replies to its own connections."),
      h("div", "row", seesAllProjects() && projectMenu(project), can("create_security_group") && create),
    ),
    groups.map((group) => groupCard(group, groups)),
  ];
}

const descriptionField = () =>
  field("Description (optional)", h("input", { name: "description", maxlength: 255, autocomplete: "off" }));

/** @param {Group} group @param {Group[]} groups */
function groupCard(group, groups) {
  const whose = group.project_id === session.project_id ? "" : ` of project ${projectName(group.project_id)}`;
  const name = (group.name || group.id) + whose;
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
    h(
      "div",
      "stack",
      group.description && hint(group.description),
      rows.length ? table(["Direction", "Traffic", "From or to", ""], rows) : hint("It allows nothing."),
    ),
    actions(
      can("create_security_group_rule") &&
        changeButton(
          "Add rule",
          name,
          () => ruleFields(groups),
          (values) => addRule(group, values),
        ),
      group.name !== "default" &&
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

/** Offers the ports of the address's project that have no floating IP. @param {FloatingIp} floating @param {FloatingIp[]} all */
async function serverField({ project_id }, all) {
  const free = (await loadPorts({ project_id })).filter(
    (port) => isFiltered(port) && port.device_id && !all.some((each) => each.port_id === port.id),
  );
  if (!free.length) throw new Error("No server of its project on the network default lacks a floating IP.");
  const owners = await loadOwners(free.map((port) => port.device_id));
  const ports = free.map(({ id, device_id, fixed_ips }) => ({
    id,
    label: `${owners[device_id]?.name ?? device_id} (${fixed_ips[0].ip_address})`,
    owner: owners[device_id],
  }));
  return field("Server", select("port", ownFirst(ports)), "Its security groups decide what the LAN can reach.");
}

/** @param {Awaited<ReturnType<typeof load>>} data */
function floatingCard({ floatingIps, pools, owners }) {
  /** @param {string} id */
  const serverLink = (id) => [link(owners[id]?.name || id, ["servers", id]), owners[id] && ` of ${owners[id].user}`];
  const rows = floatingIps.map((floating) => {
    const { id, floating_ip_address: address, port_details, fixed_ip_address } = floating;
    const server = port_details?.device_id;
    const fields = async () => [await whereItLeads(floating), await serverField(floating, floatingIps)];
    const effect = async () => [await whereItLeads(floating), h("p", "", "Another project can then get this address.")];
    return [
      [mono(address), seesAllProjects() && hint(`Project ${projectName(floating.project_id)}`)],
      port_details ? [server && serverLink(server), hint(mono(fixed_ip_address))] : "Nothing",
      actions(
        can("update_floatingip") &&
          (port_details
            ? disassociateButton(floating)
            : changeButton("Connect", address, fields, ({ port }) => associate(id, port))),
        can("delete_floatingip") &&
          changeButton("Release", address, effect, () => send("DELETE", url(FLOATING_IPS, id)), "Release", "danger"),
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
