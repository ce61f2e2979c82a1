// Lists and adds the user's SSH keys.

import { COMPUTE, can, get, OURS, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { quoted } from "../lib/format.js";
import { download } from "../lib/transfer.js";
import { dialog, field, select, shownFor } from "./forms.js";
import { randomText } from "./passwords.js";
import { toast } from "./ui.js";

export const KEYS = `${COMPUTE}/os-keypairs`;
/** The last microversion in which the API generates a key pair. */
const GENERATES = { "OpenStack-API-Version": "compute 2.91" };

/** @typedef {{name: string, fingerprint: string, public_key: string, is_default: boolean}} Key */

/** At most one `is_default`. A form chooses no other, which may be lost or a namesake's. @returns {Promise<Key[]>} */
export async function loadKeys() {
  const [{ keypairs }, { name }] = await Promise.all([get(KEYS), get(`${OURS}/default-key-pair`)]);
  return keypairs.map((/** @type {any} */ { keypair }) => ({ ...keypair, is_default: keypair.name === name }));
}

/** @param {Key[]} keys */
export const defaultKey = (keys) => keys.find((each) => each.is_default)?.name;

/** Leaves out the comment. @param {string} line */
const material = (line) => (line.startsWith("-----") ? line.trim() : line.trim().split(/\s+/)[1]);

/** Returns those of the pairs that have the server's key. A name proves nothing: it can be used again. @param {Server} server @param {Key[]} keys */
export async function pairsOf({ id, key_name }, keys) {
  if (!key_name || !can("jetbridge:servers:show")) return [];
  const { public_key } = (await get(url(OURS, "servers", id))).server;
  return keys.filter((key) => public_key && material(key.public_key) === material(public_key));
}

const defaultName = () => session.user.replace(/[^\w-]/g, "-");

const newName = () => `${defaultName()}-${randomText(4)}`;

/** Has the API generate a key pair, downloads its private key, and returns its name. */
export async function createKey(name = newName()) {
  const { keypair } = await send("POST", KEYS, { keypair: { name } }, GENERATES);
  const file = fileName(keypair) ?? `${name}.key`;
  download(file, new Blob([keypair.private_key]));
  toast(`Downloaded ${file}. A server's page shows how to use it.`);
  return name;
}

/**
 * Returns the name of a generated pair's downloaded file. The tag in the key's comment tells it from the file of an
 * earlier pair of that name. The pairs of older releases have no tag.
 * @param {Key} key
 */
function fileName({ name, public_key }) {
  const generated = public_key.trim().match(/ Generated-by-Jetbridge(-[0-9a-f]+)?$/);
  return generated ? `${name}${generated[1] ?? ""}.key` : undefined;
}

/** Like `fileName`, but quoted for a shell. @param {Key} key */
export function keyFile(key) {
  const file = fileName(key);
  return file && quoted(file);
}

/** @param {(name: string) => unknown} added */
export function addKey(added) {
  const source = select("source", [
    ["paste", "Use my public key"],
    ["new", "Create a key pair"],
  ]);
  const text = h("textarea", { name: "public_key", rows: 4, required: true, placeholder: "ssh-ed25519 AAAA…" });
  const file = h("input", { type: "file", accept: ".pub" });
  file.addEventListener("change", async () => {
    text.value = (await file.files?.[0]?.slice(0, 16384).text()) ?? "";
  });
  const nameInput = h("input", { name: "name", required: true, value: defaultName() });
  // This changes the field only until the user has typed in it.
  source.addEventListener("change", () => {
    nameInput.defaultValue = source.value === "new" ? newName() : defaultName();
  });
  const fields = [
    field("Key name", nameInput),
    field("Source", source),
    shownFor(source, "paste", [
      field("Public key", text, "The line in a file such as ~/.ssh/id_ed25519.pub."),
      field("Or choose that file", file),
    ]),
    shownFor(source, "new", h("p", "hint", "Your browser downloads the private key once. Jetbridge keeps no copy.")),
  ];
  dialog("Add an SSH key", fields, "Add key", async ({ name, public_key }) => {
    if (public_key?.includes("PRIVATE KEY"))
      throw new Error("This is a private key, so it was not sent. Use the file that ends in .pub.");
    await (public_key ? send("POST", KEYS, { keypair: { name, public_key } }) : createKey(name));
    added(name);
  });
}
