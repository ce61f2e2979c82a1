// Lists images, and uploads one.

import { CONSOLE, can, get, OURS, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { upload } from "../lib/transfer.js";
import { checkbox, dialog, field, select } from "./forms.js";
import { refreshAll } from "./live.js";
import { ownFirst } from "./owners.js";
import { button, toast } from "./ui.js";

export const IMAGES = "/image/v2/images";

/** The images that can boot, also those of an external Glance. */
export const loadImages = async () => (await get(`${CONSOLE}/images`)).images;

/** @param {ImageChoice[]} images */
export const imageChoices = (images) =>
  ownFirst(images.map(({ id, name, owner }) => ({ id, label: name || id, owner })));

/** The API checks the content against this format, but takes any data as raw. @param {File} file */
async function formatOf(file) {
  const has = async (/** @type {string} */ magic, at = 0) => (await file.slice(at, at + magic.length).text()) === magic;
  if (await has("QFI")) return "qcow2";
  if ((await has("\u{fffd}7zXZ")) || (await has("\x1f\u{fffd}")) || (await has("(\u{fffd}/\u{fffd}")))
    throw new Error(`${file.name} is compressed. Unpack it first.`);
  if (await has("CD001", 32769)) return "iso";
  const [first, second] = new Uint8Array(await file.slice(510, 512).arrayBuffer());
  if (first === 0x55 && second === 0xaa) return "raw";
  if (!file.size) throw new Error(`${file.name} is empty. Download it again.`);
  if (/^\s*</.test(await file.slice(0, 512).text()))
    throw new Error(`${file.name} is a web page, not a disk image. Check the download's address.`);
  throw new Error(
    `${file.name} is not a qcow2 or ISO image, and has no boot sector. Unpack an archive first. Convert another format with \`qemu-img convert -O qcow2 IN OUT\`.`,
  );
}

export const addImageButton = (kind = "") =>
  session.embedded.images && can("add_image") && button("Add image", addImage, kind);

function addImage() {
  const file = h("input", { type: "file", required: true });
  const name = h("input", { name: "name", required: true, maxlength: 255 });
  // This changes the field only until the user has typed in it.
  file.addEventListener("change", () => {
    name.defaultValue = file.files?.[0]?.name.replace(/\.\w+$/, "") ?? "";
  });
  const progress = h("progress", { hidden: true, "aria-label": "Upload" });
  const fields = [
    field("File", file, "A cloud image in qcow2 or raw format, such as debian-13-generic-amd64.qcow2, or an ISO file."),
    field("Image name", name),
    field(
      "Firmware",
      select("firmware", [
        ["", "Detect"],
        ["uefi", "UEFI"],
        ["bios", "BIOS"],
      ]),
    ),
    can("publicize_image") && checkbox("public", "Every project may use it", true),
    progress,
  ];
  dialog("Add an image", fields, "Upload", async (values, signal) => {
    const [content] = file.files ?? [];
    const { id } = await send("POST", IMAGES, {
      name: values.name.trim(),
      disk_format: await formatOf(content),
      container_format: "bare",
      visibility: values.public ? "public" : "private",
      hw_firmware_type: values.firmware || undefined,
    });
    try {
      await upload("PUT", url(IMAGES, id, "file"), content, { progress, signal });
      await send("POST", url(OURS, "images", id, "detect-firmware"));
    } catch (error) {
      await send("DELETE", url(IMAGES, id)).catch(console.warn);
      throw error;
    }
    toast(`Added image ${values.name}`);
    refreshAll();
  });
}
