// Keeps unsent input while the sign-in form is shown. It stays in the page's memory, and is never stored.

import { h } from "../lib/dom.js";
import { notice } from "./ui.js";

/** A form has this attribute from the first input until it was sent. */
export const EDITED = "form[data-edited]";
const SECRETS = "[type=password], [autocomplete=one-time-code], [data-secret]";

/** @param {HTMLInputElement | HTMLTextAreaElement} control */
const isSecret = (control) => control.value && (control.matches(SECRETS) || control.value.includes("PRIVATE KEY"));

/** Empties the form's secrets, and names them above it. @param {HTMLFormElement} form */
function forgetSecrets(form) {
  const controls = /** @type {(HTMLInputElement | HTMLTextAreaElement)[]} */ ([
    ...form.querySelectorAll("input, textarea"),
  ]);
  const secrets = controls.filter(isSecret);
  for (const control of secrets) {
    Object.assign(control, { defaultValue: "", value: "" });
    control.dispatchEvent(new Event("input", { bubbles: true }));
  }
  const labels = secrets.map((control) => control.labels?.[0].firstChild?.textContent);
  form.querySelector(".kept")?.remove();
  if (labels.length)
    form.prepend(
      h(
        "div",
        "kept",
        notice("warn", "Your input is kept, except for secrets", `Fill in again: ${labels.join(", ")}.`),
      ),
    );
}

/**
 * Takes the open dialogs off the screen, and the secrets out of all forms.
 * Returns the function that shows the dialogs again, or nothing if there is no input to keep.
 * @param {HTMLElement} main
 */
export function setAside(main) {
  const open = [...document.querySelectorAll("dialog")];
  const dialogs = open.filter((dialog) => dialog.querySelector("form"));
  for (const dialog of open) if (!dialogs.includes(dialog)) dialog.close(); // a message can show a secret
  if (!dialogs.length && !main.querySelector(EDITED)) return undefined;
  for (const part of [main, ...dialogs]) for (const form of part.querySelectorAll("form")) forgetSecrets(form);
  for (const dialog of dialogs) dialog.remove();
  return () => {
    for (const dialog of dialogs.filter((each) => each.open)) {
      dialog.open = false; // unlike close(), this does not end the dialog
      document.body.append(dialog);
      dialog.showModal();
    }
  };
}
