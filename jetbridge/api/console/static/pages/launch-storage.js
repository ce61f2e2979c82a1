// The launch form's volumes, CD and dataset shares.

import { byId, checkbox, field, options } from "../components/forms.js";
import { hint, mono } from "../components/ui.js";
import { loadVolumes, volumeLabel } from "../components/volumes.js";
import { can, get, OURS, session } from "../lib/api.js";
import { h } from "../lib/dom.js";

/** Prefixes of field names. The first also marks a volume in the list of images. */
export const [VOLUME, SHARE] = ["volume:", "share:"];

/** @returns {Promise<{volumes: Volume[], shares: ShareView[]}>} */
export const loadStorage = async () => ({
  volumes: (await loadVolumes()).filter((each) => each.status === "available"),
  shares: can("jetbridge:shares:list") ? (await get(`${OURS}/shares`)).shares : [],
});

/** @param {Volume[]} volumes */
export const bootVolumes = (volumes) =>
  volumes.filter((each) => each.bootable === "true").map((each) => [VOLUME + each.id, `Volume ${volumeLabel(each)}`]);

/** @param {Awaited<ReturnType<typeof loadStorage>>} storage @param {ImageChoice[]} images */
export function storageFields({ volumes, shares }, images) {
  const isos = images.filter((each) => each.iso);
  /** @param {string} title @param {Child[]} boxes */
  const group = (title, boxes) => boxes.length > 0 && h("fieldset", "field", h("legend", "", title), boxes);
  /** @param {ShareView} share */
  const shareBox = ({ name, writable, description, mount_point, ties_server }) =>
    checkbox(SHARE + name, [
      name,
      hint(description && `${description} · `, writable ? "Writable at " : "Read-only at ", mono(mount_point)),
      ties_server && hint("It ties the server to its host, even if another host has a free GPU."),
    ]);
  return [
    group("Dataset shares", shares.map(shareBox)),
    group(
      "Attach volumes",
      volumes.map((each) => checkbox(VOLUME + each.id, volumeLabel(each))),
    ),
    session.embedded.volumes &&
      field(
        "New volume in GiB (optional)",
        h("input", { name: "new_volume", type: "number", min: 1 }),
        "An empty disk that stays when the server is deleted.",
      ),
    isos.length > 0 &&
      field(
        "Further CD (optional)",
        h("select", { name: "cd" }, options([["", "None"], ...byId(isos)])),
        "Such as the drivers for an installer.",
      ),
  ];
}

/** Returns the parts of the create request that name disks and shares. @param {Record<string, string>} values */
export function storageRequest(values) {
  /** @param {string} prefix @param {string[]} names */
  const ids = (prefix, names = Object.keys(values)) =>
    names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
  const [root] = ids(VOLUME, [values.image]);
  const kept = { destination_type: "volume", delete_on_termination: false };
  const mappings = [
    ...[...new Set([root ?? [], ids(VOLUME)].flat())].map((uuid) => ({
      ...kept,
      source_type: "volume",
      uuid,
      boot_index: uuid === root ? 0 : -1,
    })),
    ...(values.new_volume
      ? [{ ...kept, source_type: "blank", volume_size: Number(values.new_volume), boot_index: -1 }]
      : []),
    ...(values.cd ? [{ source_type: "image", uuid: values.cd, device_type: "cdrom" }] : []),
  ];
  const share = ids(SHARE);
  return {
    disks: { imageRef: root ? "" : values.image, block_device_mapping_v2: mappings.length ? mappings : undefined },
    hints: share.length ? { share } : undefined,
  };
}
