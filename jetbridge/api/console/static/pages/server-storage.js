// A server's volumes and dataset shares.

import { changeButton, field, select } from "../components/forms.js";
import { live } from "../components/live.js";
import { actions, badge, card, hint, link, mono, table } from "../components/ui.js";
import {
  ATTACH,
  attach,
  detachButton,
  isChanging,
  loadVolumes,
  volumeBadge,
  volumeLabel,
} from "../components/volumes.js";
import { COMPUTE, can, get, OURS, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";

/** @typedef {{volumeId: string, delete_on_termination: boolean}} Attachment */

/** @param {Server} server @param {AbortSignal} signal */
export function volumesCard(server, signal) {
  /** @returns {Promise<[{volumeAttachments: Attachment[]}, Volume[]]>} */
  const load = () => Promise.all([get(url(COMPUTE, "servers", server.id, "os-volume_attachments")), loadVolumes()]);
  /** @param {Awaited<ReturnType<typeof load>>} data */
  function render([{ volumeAttachments }, volumes]) {
    const rows = volumeAttachments.map(({ volumeId, delete_on_termination }) => {
      const volume = volumes.find((each) => each.id === volumeId);
      return [
        [
          h("strong", "", volume ? volumeLabel(volume) : mono(volumeId)),
          delete_on_termination && hint("Deleted with the server"),
        ],
        volume && volumeBadge(volume),
        mono(`/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_${volumeId}`),
        actions(detachButton(server.id, volumeId, volume?.name || volumeId)),
      ];
    });
    const free = volumes.filter((each) => each.status === "available");
    const fields = () =>
      field(
        "Volume",
        select(
          "volume",
          free.map((each) => [each.id, volumeLabel(each)]),
        ),
      );
    return (
      (rows.length > 0 || session.embedded.volumes) &&
      card(
        "Volumes",
        rows.length
          ? table(["Volume", "Status", "In the guest", ""], rows)
          : hint("None is attached. A ", link("volume", ["volumes"]), " keeps data when the server is deleted."),
        free.length > 0 &&
          can(ATTACH) &&
          changeButton("Attach volume", "", fields, ({ volume }) => attach(server.id, volume), "Attach"),
      )
    );
  }
  return (
    can("os_compute_api:os-volumes-attachments:index") &&
    live(signal, load, render, ([, volumes]) => (volumes.some(isChanging) ? 1 : 10))
  );
}

/** @param {Server} server @param {AbortSignal} signal */
export function sharesCard(server, signal) {
  /** @param {Share} share */
  const row = ({ name, description, mount_point, writable, available }) => [
    [h("strong", "", name), hint(description)],
    mono(mount_point),
    available ? (writable ? "Writable" : "Read-only") : badge("No longer offered", "warn"),
  ];
  return (
    can("jetbridge:shares:list") &&
    live(
      signal,
      () => get(url(OURS, "servers", server.id, "shares")),
      ({ shares }) => shares.length > 0 && card("Shares", table(["Share", "Mounted at", "Access"], shares.map(row))),
      () => 0,
    )
  );
}
