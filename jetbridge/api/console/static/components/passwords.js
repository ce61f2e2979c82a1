// The fields for choosing a password, and the passwords that the console suggests for guests.

import { session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { field, message } from "./forms.js";
import { card, code, hint } from "./ui.js";

export function newPassword() {
  const attributes = { type: "password", required: true, minlength: 8, autocomplete: "new-password" };
  const [first, second] = [h("input", { ...attributes, name: "password" }), h("input", attributes)];
  const compare = () => second.setCustomValidity(first.value === second.value ? "" : "The passwords differ.");
  for (const each of [first, second]) each.addEventListener("input", compare);
  return [field("New password", first), field("Repeat the password", second)];
}

/** Each is easy to tell from the others, and none needs the shift key. Their number divides 256. */
const CHARACTERS = "abcdefghijkmnpqrstuvwxyz23456789";

/** @param {number} length */
export const randomText = (length) =>
  Array.from(crypto.getRandomValues(new Uint8Array(length)), (byte) => CHARACTERS[byte % CHARACTERS.length]).join("");

let suggested = "";

/** An input that shows a random password. @param {string} name */
export function suggestedPassword(name) {
  suggested = [4, 4, 4].map(randomText).join("-");
  return h("input", { name, value: suggested, autocomplete: "off", spellcheck: "false", "data-secret": true });
}

/** @param {string} owner */
const storageKey = (owner) => `jetbridge.password.${session.user_id}.${owner}`;

/** Keeps a suggested password in this tab, for the server's page. One that the user typed is never kept. @param {string} owner @param {string} [password] */
export function keepPassword(owner, password) {
  if (password && password === suggested) sessionStorage.setItem(storageKey(owner), password);
  else sessionStorage.removeItem(storageKey(owner));
}

/** @param {string} owner */
export const keptPassword = (owner) => sessionStorage.getItem(storageKey(owner));

const NOTE_IT = "Note it down: only this tab remembers it.";

/** Shows the password that a server got at its launch. @param {string} id the server's */
export function passwordCard(id) {
  const password = keptPassword(id);
  return password && card("Console password", code(password), hint(NOTE_IT));
}

/** The API names only the first of several servers, so the others' pages cannot show it. @param {string} first @param {string} name */
export function showPasswordOfAll(first, name) {
  const password = keptPassword(first);
  if (password) message(`Console password of the servers ${name}`, [h("p", "", NOTE_IT), code(password)]);
}
