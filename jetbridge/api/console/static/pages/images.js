// The images of the embedded image service.

import { checkbox, deleteButton, editButton, field } from "../components/forms.js";
import { addImageButton, IMAGES } from "../components/images.js";
import { live } from "../components/live.js";
import { actions, badge, card, empty, heading, hint, link, markerPager, PAGE, table } from "../components/ui.js";
import { CONSOLE, can, get, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { size, time, words } from "../lib/format.js";

/** @typedef {Named & {status: string, visibility: string, owner: string, disk_format: string | null, size: number | null, created_at: string, hw_firmware_type?: string}} Image */

const PATCH = { "Content-Type": "application/openstack-images-v2.1-json-patch" };

/** @param {Visit} visit */
export default function imagesPage({ query, signal }) {
  const marker = query.get("marker");
  async function load() {
    /** @type {{images: Image[]}} */
    const { images } = await get(IMAGES, { marker, limit: PAGE + 1 });
    const deletable = await get(`${CONSOLE}/deletable-images`, { images: images.map(({ id }) => id).join() });
    return { images, deletable: deletable.images };
  }
  /** @param {{images: Image[], deletable: string[]}} data */
  const render = ({ images, deletable }) =>
    images.length
      ? [
          table(
            ["Name", "Status", "Available to", "Format", "Size", "Added", ""],
            images.slice(0, PAGE).map((image) => row(image, deletable.includes(image.id))),
          ),
          markerPager(images, marker),
        ]
      : empty("No images yet", "Download your distribution's cloud image, and add it here.");
  return [
    heading("Images", { text: "The disks that servers start from.", actions: addImageButton("primary") }),
    card("Images and snapshots", live(signal, load, render)),
  ];
}

/** @param {Image} image @param {boolean} mayDelete */
function row(image, mayDelete) {
  const name = image.name || image.id;
  const own = image.owner in session.projects || can("publicize_image");
  const bootable = image.status === "active" && can("os_compute_api:servers:create");
  return [
    h("strong", "", bootable ? link(name, ["launch"], { image: image.id }) : name),
    badge(words(image.status), image.status === "active" ? "good" : "info"),
    ["public", "community"].includes(image.visibility)
      ? "Every project"
      : (session.projects[image.owner] ?? image.owner),
    [image.disk_format, image.hw_firmware_type === "uefi" && hint("UEFI")],
    image.size !== null && size(Math.ceil(image.size / 2 ** 20)),
    time(image.created_at),
    actions(
      own && can("modify_image") && imageButton(image),
      mayDelete && deleteButton(name, "The image is deleted permanently.", url(IMAGES, image.id)),
    ),
  ];
}

/** @param {Image} image */
function imageButton({ id, name }) {
  const path = url(IMAGES, id);
  /** @param {Image} image */
  const fields = (image) => [
    field("Image name", h("input", { name: "name", required: true, maxlength: 255, value: image.name })),
    checkbox("uefi", "Boot with UEFI", image.hw_firmware_type === "uefi"),
    can("publicize_image") && checkbox("public", "Every project may use it", image.visibility === "public"),
  ];
  return editButton(
    "Edit",
    name || id,
    () => get(path),
    fields,
    (changed) => {
      const changes = {
        ...("name" in changed && { name: changed.name }),
        ...("uefi" in changed && { hw_firmware_type: changed.uefi ? "uefi" : "bios" }),
        ...("public" in changed && { visibility: changed.public ? "public" : "private" }),
      };
      const patch = Object.entries(changes).map(([name, value]) => ({ op: "add", path: `/${name}`, value }));
      return send("PATCH", path, patch, PATCH);
    },
  );
}
