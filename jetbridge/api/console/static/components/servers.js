// What the list of servers, a server's page and the launch form all need to know of servers.

import { COMPUTE, CONSOLE, get } from "../lib/api.js";
import { loadQueue } from "./queue.js";
import { link } from "./ui.js";

/** @param {Server} server */
export const isBusy = (server) => server.status === "BUILD" || Boolean(server["OS-EXT-STS:task_state"]);

/** Returns the queue's entries for these servers. @param {Server[]} servers */
export const loadWaiting = async (servers) =>
  (servers.some(isBusy) ? await loadQueue() : []).filter(
    ({ state, server_id }) => state === "waiting" && servers.some(({ id }) => id === server_id),
  );

/** @param {Server[]} servers @param {QueueEntryView[]} waiting */
export const pollSeconds = (servers, waiting) => (servers.filter(isBusy).length > waiting.length ? 1 : 5);

/** @param {Server} server */
export const withoutGpus = (server) =>
  server.status === "ACTIVE" && server["jetbridge:footprint"] === "without_gpus" && "Runs without its GPUs";

/** @param {Server} server */
export function hostLink(server) {
  const host = server["OS-EXT-SRV-ATTR:host"];
  return host && link(host, ["hosts", host]);
}

/** @param {string[]} ids @returns {Promise<HoldingView[]>} */
export const loadHoldings = async (ids) => (await get(`${CONSOLE}/holdings`, { servers: ids.join() })).holdings;

/** The API takes a name as a regular expression. @param {string} text */
export const literal = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** @param {string} name @returns {Promise<Named[]>} */
export async function serversNamed(name, all_tenants = false) {
  const { servers } = await get(`${COMPUTE}/servers`, { name: `^${literal(name)}$`, all_tenants });
  return servers.filter((/** @type {Named} */ each) => each.name === name);
}
