// The launch form's user data, with a warning while cloud-init would ignore it. The service has the rule.

import { field } from "../components/forms.js";
import { messageOf } from "../components/live.js";
import { notice } from "../components/ui.js";
import { CONSOLE, read } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { userData } from "./launch-login.js";

const TYPING_PAUSE_MS = 300;

/** @param {string} text */
const warningOf = async (text) =>
  (await read("POST", `${CONSOLE}/user-data-check`, { user_data: userData(text, "") })).warning;

export function userDataField() {
  const input = h("textarea", { name: "user_data", rows: 4, placeholder: "#cloud-config", spellcheck: "false" });
  const warning = h("div", { "aria-live": "polite" });
  let timer = 0;
  async function check() {
    const text = input.value;
    const problem = text && (await warningOf(text).catch(messageOf));
    if (text === input.value) fill(warning, problem && notice("warn", "Check the user data", problem));
  }
  input.addEventListener("input", () => {
    clearTimeout(timer);
    timer = setTimeout(check, TYPING_PAUSE_MS);
  });
  return [field("User data (optional)", input, "cloud-init runs it at the first boot."), warning];
}
