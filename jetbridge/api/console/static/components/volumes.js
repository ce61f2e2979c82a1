// Lists volumes, and attaches and detaches one.

import { COMPUTE, can, get, send, session, url } from "../lib/api.js";
import { words } from "../lib/format.js";
import { deleteButton } from "./forms.js";
import { badge } from "./ui.js";

export const BLOCK_STORAGE = "/volume/v3";
export const ATTACH = "os_compute_api:os-volumes-attachments:create";

/** @type {Record<string, Tone>} */
const SETTLED = { available: "good", "in-use": "info" };

/** @returns {Promise<Volume[]>} */
export const loadVolumes = async () =>
  session.embedded.volumes ? (await get(`${BLOCK_STORAGE}/volumes/detail`)).volumes : [];

/** @param {{status: string}} item */
export const isChanging = ({ status }) => status.endsWith("ing") && !status.startsWith("error");

/** @param {{status: string}} item a volume or a snapshot */
export const volumeBadge = (item) =>
  isChanging(item)
    ? badge(`${words(item.status)}…`, "info")
    : badge(words(item.status), SETTLED[item.status] ?? (item.status.startsWith("error") ? "bad" : "quiet"));

/** @param {Volume} volume */
export const volumeLabel = ({ name, id, size }) => `${name || id} (${size} GiB)`;

/** @param {string} server @param {string} volumeId */
export const attach = (server, volumeId) =>
  send("POST", url(COMPUTE, "servers", server, "os-volume_attachments"), { volumeAttachment: { volumeId } });

/** @param {string} server @param {string} volume @param {string} name */
export const detachButton = (server, volume, name) =>
  can("os_compute_api:os-volumes-attachments:delete") &&
  deleteButton(
    name,
    "Unmount it in the guest first. The volume keeps its data.",
    url(COMPUTE, "servers", server, "os-volume_attachments", volume),
    "Detach",
    [server],
  );
