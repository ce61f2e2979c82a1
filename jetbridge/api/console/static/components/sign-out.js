// Signs out, or says that the session is still valid.

import { forgetSession, signOut } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { dialog } from "./forms.js";
import { messageOf } from "./live.js";
import { button, hint, notice } from "./ui.js";

export async function signOutOrExplain() {
  try {
    await signOut();
  } catch (error) {
    const body = [
      notice("bad", "The service has not confirmed the end of your session", messageOf(error)),
      h("div", "", button("Only forget it in this tab", forgetSession)),
      hint("Then nobody can use this tab as you, but a copy of the session's token works until it expires."),
    ];
    dialog("You are still signed in", body, "Sign out", signOut);
  }
}
