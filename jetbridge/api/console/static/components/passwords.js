// The fields for choosing a password.

import { h } from "../lib/dom.js";
import { field } from "./forms.js";

export function newPassword() {
  const attributes = { type: "password", required: true, minlength: 8, autocomplete: "new-password" };
  const [first, second] = [h("input", { ...attributes, name: "password" }), h("input", attributes)];
  const compare = () => second.setCustomValidity(first.value === second.value ? "" : "The passwords differ.");
  for (const each of [first, second]) each.addEventListener("input", compare);
  return [field("New password", first), field("Repeat the password", second)];
}
