// Whose something is, in lists, in menus and before a change.

import { CONSOLE, can, get } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { current } from "../lib/route.js";
import { notice } from "./ui.js";

const IDS_PER_REQUEST = 100;

/** @param {string[]} ids @returns {Promise<ServerOwners["owners"]>} */
export async function loadOwners(ids) {
  const owners = {};
  for (let at = 0; at < ids.length && can("jetbridge:servers:show"); at += IDS_PER_REQUEST) {
    const servers = ids.slice(at, at + IDS_PER_REQUEST).join();
    Object.assign(owners, (await get(`${CONSOLE}/owners`, { servers })).owners);
  }
  return /** @type {ServerOwners["owners"]} */ (owners);
}

/** @param {{user: string, is_own: boolean}} [owner] */
export const ownerName = (owner) => owner && (owner.is_own ? `${owner.user} (you)` : owner.user);

/** @param {ServerOwner} [owner] */
export const ownerWarning = (owner) =>
  owner && !owner.is_own && notice("warn", `Server ${owner.name} belongs to ${owner.user}`);

/** For a dialog that changes these servers. On a server's own page, every dialog has its warning already. @param {string[]} ids */
export async function ownerWarnings(ids) {
  const owners = await loadOwners(ids.filter((id) => id !== current().segments[1]));
  return Object.values(owners).map(ownerWarning);
}

/** @typedef {{id: string, label: string, owner?: {user: string, is_own: boolean} | null}} Owned */

/**
 * Returns a menu's pairs of value and label: first the user's own, then those without an owner, then other people's
 * with their names. An ID tells equal labels apart.
 * @param {Owned[]} items
 */
export function ownFirst(items) {
  const rank = (/** @type {Owned} */ { owner }) => (owner ? (owner.is_own ? 0 : 2) : 1);
  const choices = items
    .toSorted((a, b) => rank(a) - rank(b))
    .map(({ id, label, owner }) => [id, owner?.is_own === false ? `${label} of ${owner.user}` : label]);
  const byLabel = Map.groupBy(choices, ([, label]) => label);
  return choices.map(([id, label]) => [
    id,
    byLabel.get(label)?.length === 1 ? label : `${label}, ID ${id.slice(0, 8)}`,
  ]);
}

/** @param {Named[]} servers */
export async function serverChoices(servers) {
  const owners = await loadOwners(servers.map(({ id }) => id));
  return ownFirst(servers.map(({ id, name }) => ({ id, label: name, owner: owners[id] })));
}

/** @type {[string, HTMLElement][]} */
const unnamed = [];

/** Follows a server's name with " of ann". All that are drawn together share one request. @param {string} id */
export function ofOwner(id) {
  const element = h("span");
  if (!unnamed.length) queueMicrotask(() => nameOwners(unnamed.splice(0)).catch(console.warn));
  unnamed.push([id, element]);
  return element;
}

/** @param {typeof unnamed} batch */
async function nameOwners(batch) {
  const owners = await loadOwners(batch.map(([id]) => id));
  for (const [id, element] of batch) fill(element, owners[id] && ` of ${owners[id].user}`);
}
