// The launch form's volumes, CD and dataset shares.

import { checkbox, field, options } from "../components/forms.js";
import { imageChoices } from "../components/images.js";
import { hint, mono } from "../components/ui.js";
import { freeVolumes, loadVolumeOwners, loadVolumes, volumeChoices } from "../components/volumes.js";
import { can, get, OURS, session } from "../lib/api.js";
import { h } from "../lib/dom.js";

/** Prefixes of field names. The first also marks a volume in the list of images. */
export const [VOLUME, SHARE] = ["volume:", "share:"];

/** @returns {Promise<{volumes: Volume[], shares: ShareView[]}>} */
export const loadStorage = async () => ({
  volumes: freeVolumes(await loadVolumes(), await loadVolumeOwners()),
  shares: can("jetbridge:shares:list") ? (await get(`${OURS}/shares`)).shares : [],
});

/** @param {Volume[]} volumes */
export function bootVolumes(volumes) {
  const bootable = volumes.filter((each) => each.bootable === "true");
  return volumeChoices(bootable).map(([id, label]) => [VOLUME + id, `Volume ${label}`]);
}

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
      volumeChoices(volumes).map(([id, label]) => checkbox(VOLUME + id, label)),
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
        h("select", { name: "cd" }, options([["", "None"], ...imageChoices(isos)])),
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
