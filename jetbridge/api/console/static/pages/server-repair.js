// The fields and notices for rescuing a server, and for giving it a new login.

import { field, select, shownFor } from "../components/forms.js";
import { imageChoices, loadImages } from "../components/images.js";
import { createKey, defaultKey, loadKeys, pairsOf } from "../components/keys.js";
import { keptPassword, suggestedPassword } from "../components/passwords.js";
import { hint, mono, notice } from "../components/ui.js";
import { h } from "../lib/dom.js";

/** No key pair can have these names. */
const PASTED = "*";
const NEW_KEY = "**";

/** Leaves out the fields that ask for the default. @param {Record<string, string>} values */
export function given(values) {
  if (values.public_key?.includes("PRIVATE KEY"))
    throw new Error("This is a private key, so it was not sent. Use the file that ends in .pub.");
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value && value !== PASTED));
}

/** @param {{name: string}[]} keys @param {string[][]} first the choices before these key pairs @param {string} [selected] */
function keyFields(keys, first = [], selected = undefined) {
  const pairs = keys.map(({ name }) => [name, name]);
  const key = select("key_name", [...first, ...pairs, [PASTED, "Paste a public key"]], selected);
  const text = h("textarea", { name: "public_key", rows: 4, required: true, placeholder: "ssh-ed25519 AAAA…" });
  return [
    field("SSH key", key),
    shownFor(key, PASTED, field("Public key", text)),
    shownFor(key, NEW_KEY, hint("Your browser downloads the private key. Jetbridge keeps no copy.")),
  ];
}

/** The server's present key is never the default of its replacement. @param {Server} server */
export async function newKeyFields(server) {
  const keys = await loadKeys();
  const usual = defaultKey(keys);
  const selected = usual && !defaultKey(await pairsOf(server, keys)) ? usual : NEW_KEY;
  return keyFields(keys, [[NEW_KEY, "Create a key pair for me"]], selected);
}

/** Like `given`, but first creates the key pair if that was chosen. A further try uses the same pair. @param {Record<string, string>} values */
export async function withNewKey(values) {
  if (values.key_name !== NEW_KEY) return given(values);
  const menu = document.querySelector("dialog [name=key_name]");
  const key_name = await createKey();
  menu?.prepend(h("option", { value: key_name, selected: true }, key_name));
  menu?.dispatchEvent(new Event("change"));
  return given({ ...values, key_name });
}

/** The key under which the tab keeps the rescue system's password. @param {Server} server */
export const rescueOf = (server) => `${server.id}.rescue`;

/** The defaults give a way in: a password for the console, and a key if the server or the user has one. @param {Server} server */
export async function rescueFields(server) {
  const [images, keys] = await Promise.all([loadImages(), loadKeys()]);
  const hasOwnKey = defaultKey(await pairsOf(server, keys));
  return [
    field("Image or ISO", select("rescue_image_ref", [["", "The server's own image"], ...imageChoices(images)])),
    keyFields(keys, [["", server.key_name ? "The server's key" : "None"]], hasOwnKey ? "" : defaultKey(keys)),
    field("Password (optional)", suggestedPassword("adminPass"), "For logging in to the rescue system's console."),
  ];
}

/** @param {Server} server @param {LoginOfferView | null} [login] @param {ServerEvent} [latest] the action whose message the page shows already */
export function repairNotices(server, login, latest) {
  const password = keptPassword(rescueOf(server));
  return [
    server.status === "RESCUE" &&
      notice(
        "warn",
        "This server runs a rescue system",
        [
          "Find the server's disks with ",
          mono("lsblk -o NAME,SERIAL,SIZE"),
          ". Stopping or rebooting the rescue system ends the rescue.",
        ],
        password && [
          "In Console, log in with the password ",
          mono(password),
          " as root, or as the image's os_admin_user.",
        ],
      ),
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
