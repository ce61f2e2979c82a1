// The fields and notices for rescuing a server, and for giving it a new login.

import { byId, field, select, shownFor } from "../components/forms.js";
import { loadImages } from "../components/images.js";
import { loadKeys } from "../components/keys.js";
import { mono, notice } from "../components/ui.js";
import { h } from "../lib/dom.js";

/** No key pair can have this name. */
const PASTED = "*";

/** Leaves out the fields that ask for the default. @param {Record<string, string>} values */
export function given(values) {
  if (values.public_key?.includes("PRIVATE KEY"))
    throw new Error("This is a private key, so it was not sent. Use the file that ends in .pub.");
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value && value !== PASTED));
}

/** @param {string[][]} first the choices before the user's key pairs */
export async function keyFields(first) {
  const pairs = (await loadKeys()).map(({ name }) => [name, name]);
  const key = select("key_name", [...first, ...pairs, [PASTED, "Paste a public key"]]);
  const text = h("textarea", { name: "public_key", rows: 4, required: true, placeholder: "ssh-ed25519 AAAA…" });
  return [field("SSH key", key), shownFor(key, PASTED, field("Public key", text))];
}

/** @param {Server} server */
export async function rescueFields(server) {
  const images = await loadImages();
  return [
    field("Image or ISO", select("rescue_image_ref", [["", "The server's own image"], ...byId(images)])),
    await keyFields([["", server.key_name ? "The server's key" : "None"]]),
    field(
      "Password (optional)",
      h("input", { name: "adminPass", type: "password", autocomplete: "new-password" }),
      "For logging in to the rescue system's console.",
    ),
  ];
}

/** @param {Server} server @param {LoginOffer | null} [login] @param {ServerEvent} [latest] the action whose message the page shows already */
export function repairNotices(server, login, latest) {
  return [
    server.status === "RESCUE" &&
      notice("warn", "This server runs a rescue system", [
        "Find the server's disks with ",
        mono("lsblk -o NAME,SERIAL,SIZE"),
        ". Stopping or rebooting the rescue system ends the rescue.",
      ]),
    login?.unknown_keys && login.message !== latest?.message
      ? notice("info", "The guest had other keys at its last change of login", login.message)
      : null,
    login &&
      login.state !== "applied" &&
      login.message !== latest?.message &&
      (login.state === "offered"
        ? notice("info", "A new login is offered", login.message)
        : notice("warn", "The guest did not take the new login", login.message)),
  ];
}
