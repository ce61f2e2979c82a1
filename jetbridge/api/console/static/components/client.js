// The commands that install the jetbridge command on the user's computer, and log in with it.

import { CONSOLE, get, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { quoted } from "../lib/format.js";
import { downloadFromApi } from "../lib/transfer.js";
import { message } from "./forms.js";
import { messageOf } from "./live.js";
import { button, code, hint } from "./ui.js";

const ENVIRONMENT = "~/.local/share/jetbridge";

/** @returns {Promise<ClientSetup>} */
export const loadClient = () => get(`${CONSOLE}/client`);

/** @param {Child} purpose @param {string[]} commands */
export const step = (purpose, ...commands) => h("div", "field", hint(purpose), code(commands.join("\n")));

/** @param {ClientSetup} client */
export function clientSteps({ wheel, url, fingerprint, auth_strategy }) {
  const address = quoted((url || location.origin).replace(/\/$/, ""));
  const download = () =>
    downloadFromApi(`${CONSOLE}/client/wheel`, (error) => message("The download failed", messageOf(error)));
  const pin = fingerprint ? ` --fingerprint ${fingerprint}` : "";
  return [
    h("div", "", button("Download the client", download)),
    step(
      "Install it. It needs Python 3.11 or later; on Windows, use WSL. Add the last line to your shell's profile too.",
      `python3 -m venv ${ENVIRONMENT}`,
      `${ENVIRONMENT}/bin/pip install ~/Downloads/${quoted(wheel)}`,
      `export PATH=${ENVIRONMENT}/bin:$PATH`,
    ),
    auth_strategy === "http_basic"
      ? step("Log in with your password:", `jetbridge login ${address} --user ${quoted(session.user)}${pin}`)
      : step(
          [
            "Name this service",
            auth_strategy === "keystone" && ", in a shell that has your OpenStack credentials",
            ":",
          ],
          `export JETBRIDGE_URL=${address}`,
        ),
  ];
}
