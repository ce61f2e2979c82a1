// Security groups and floating IPs, as several pages load and change them.

import { CONSOLE, can, get, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { changeButton, checkbox } from "./forms.js";
import { ownerWarnings, ownFirst } from "./owners.js";
import { unlessChanged } from "./rechecks.js";

export const NETWORK = "/network/v2.0";
export const FLOATING_IPS = `${NETWORK}/floatingips`;

/**
 * @typedef {{id: string, direction: string, ethertype: string, protocol: string | null, port_range_min: number | null,
 *   port_range_max: number | null, remote_ip_prefix: string | null, remote_group_id: string | null, description: string}} Rule
 * @typedef {Named & {project_id: string, description: string, security_group_rules: Rule[]}} Group
 * @typedef {{id: string, project_id: string, floating_ip_address: string, fixed_ip_address: string | null, port_id: string | null,
 *   port_details: {device_id: string} | null}} FloatingIp
 * @typedef {{id: string, device_id: string, fixed_ips: {ip_address: string}[], security_groups: string[],
 *   "binding:vif_details": {port_filter: boolean}}} Port
 */

/** The networks that a new server can join. */
export const loadNetworks = async () => (can("get_network") ? (await get(`${CONSOLE}/networks`)).networks : []);

/** @param {NetworkChoice[]} networks */
export const networkChoices = (networks) =>
  ownFirst(networks.map((each) => ({ ...each, label: each.name || each.id })));

/** @returns {Promise<Group[]>} */
export const loadGroups = async (project_id = session.project_id) =>
  (await get(`${NETWORK}/security-groups`, { project_id })).security_groups;

/** With "", an admin gets those of all projects. @returns {Promise<FloatingIp[]>} */
export const loadFloatingIps = async (project_id = session.project_id) =>
  (await get(FLOATING_IPS, { project_id })).floatingips;

/** @param {Record<string, string>} filters @returns {Promise<Port[]>} */
export const loadPorts = async (filters) => (await get(`${NETWORK}/ports`, filters)).ports;

/** @returns {Promise<Named[]>} */
export const loadPools = async () => (await get(`${NETWORK}/networks`, { "router:external": true })).networks;

/** Whether the port enforces security groups, and can have a floating IP. @param {Port} port */
export const isFiltered = (port) => port["binding:vif_details"].port_filter;

/** Whether a group lets machines other than servers reach TCP port 22. @param {Group} group */
export const admitsSsh = (group) =>
  group.security_group_rules.some(
    (rule) =>
      rule.direction === "ingress" &&
      rule.ethertype === "IPv4" &&
      !rule.remote_group_id &&
      [null, "tcp", "6"].includes(rule.protocol) &&
      (rule.port_range_min ?? 22) <= 22 &&
      (rule.port_range_max ?? 22) >= 22,
  );

/** @param {string} id @param {string | null} port_id */
export const associate = (id, port_id) => send("PUT", url(FLOATING_IPS, id), { floatingip: { port_id } });

/** Begins a dialog about a floating IP, which is refused if the address leads elsewhere by then. @param {FloatingIp} floating */
export const whereItLeads = async ({ id, port_id, port_details }) => [
  port_details && (await ownerWarnings([port_details.device_id])),
  unlessChanged(
    port_id,
    async () => (await get(url(FLOATING_IPS, id))).floatingip.port_id,
    "The address has been connected or disconnected",
  ),
];

/** @param {FloatingIp} floating */
export const disassociateButton = (floating) =>
  changeButton(
    "Disconnect",
    floating.floating_ip_address,
    async () => [
      await whereItLeads(floating),
      h("p", "", "Connections to this address end. The project keeps the address."),
    ],
    () => associate(floating.id, null),
  );

/** One checkbox for each group, named by its id. @param {Group[]} groups @param {(group: Group) => boolean} isChosen */
export const groupBoxes = (groups, isChosen) =>
  h(
    "div",
    { class: "stack", role: "group", "aria-label": "Security groups" },
    groups.map((group) => checkbox(`group:${group.id}`, group.name || group.id, isChosen(group))),
  );

/** Returns the ids that are ticked in `groupBoxes`. @param {Record<string, string>} values */
export const chosenGroups = (values) => Object.keys(values).flatMap((name) => name.match(/^group:(.*)/)?.[1] ?? []);
