// The user's e-mail address for notices.

import { can, get, OURS, send } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { changeButton, deleteButton, directButton, field, form } from "./forms.js";
import { live, refreshAll } from "./live.js";
import { badge, card, empty, hint } from "./ui.js";

const EMAIL = `${OURS}/email`;
const load = () => get(EMAIL);
const never = () => 0;

/** @param {AbortSignal} signal */
export const emailCard = (signal) =>
  can("jetbridge:email:update") && card("Notices by e-mail", live(signal, load, render, never));

/** @param {EmailResult} data */
function render({ email }) {
  const { available, address, unconfirmed } = email;
  if (!available)
    return [
      empty("This service sends no mail", "An administrator can set it up."),
      address && h("div", "row", h("strong", "", address), removeButton(address)),
    ];
  if (!address && !unconfirmed)
    return [
      h("p", "", "Get a mail when your turn comes, and before your server stops."),
      form(addressField(), "Send code", (values) => requestCode(values).then(refreshAll)),
    ];
  return [address && confirmed(address, email.enabled), unconfirmed && codeForm(unconfirmed)];
}

/** @param {string} address @param {boolean} enabled */
function confirmed(address, enabled) {
  const toggle = () => send("PATCH", EMAIL, { enabled: !enabled });
  return [
    h("div", "row", h("strong", "", address), enabled ? badge("Mail is on", "good") : hint("Mail is off")),
    h(
      "div",
      "row",
      directButton(enabled ? "Turn mail off" : "Turn mail on", "", toggle),
      changeButton("Change address", "", () => addressField(address), requestCode, "Send code"),
      removeButton(address),
    ),
  ];
}

/** @param {string} address */
function codeForm(address) {
  const input = h("input", { name: "code", required: true, inputmode: "numeric", autocomplete: "one-time-code" });
  const cancel = changeButton("Send a new code", "", () => addressField(address), requestCode, "Send code");
  const confirm = (/** @type {Record<string, string>} */ { code }) =>
    send("POST", `${EMAIL}/confirm`, { code }).then(refreshAll);
  return form(field("Code", input, `It was sent to ${address}, and is valid for a day.`), "Confirm", confirm, {
    cancel,
  });
}

const addressField = (value = "") =>
  field(
    "E-mail address",
    h("input", { name: "address", type: "email", value, required: true, maxlength: 254, autocomplete: "email" }),
  );

/** @param {Record<string, string>} values */
const requestCode = ({ address }) => send("PUT", EMAIL, { address });

/** @param {string} address */
const removeButton = (address) => deleteButton(address, "You get no more notices by mail.", EMAIL, "Remove");
