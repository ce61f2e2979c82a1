// The commands that install the jetbridge command on the user's computer, and log in with it.

import { CONSOLE, get, OURS, session } from "../lib/api.js";
import { config } from "../lib/config.js";
import { h } from "../lib/dom.js";
import { quoted } from "../lib/format.js";
import { downloadFromApi } from "../lib/transfer.js";
import { message } from "./forms.js";
import { messageOf } from "./live.js";
import { button, code, hint, link } from "./ui.js";

/** @typedef {ClientDownload & {needs_key: boolean}} Client */

/** @returns {Promise<Client>} */
export async function loadClient() {
  const mayLackPassword = Boolean((await config).sso_issuer);
  const needs_key = mayLackPassword && !(await get(`${OURS}/account`)).user.has_password;
  return { ...(await get(`${CONSOLE}/client`)), needs_key };
}

/** @param {ClientDownload} client */
export function loginCommand({ url, fingerprint }) {
  const pin = fingerprint ? ` --fingerprint ${fingerprint}` : "";
  return `jetbridge login ${quoted(baseOf(url))} --user ${quoted(session.user)}${pin}`;
}

/** @param {string | null} url */
const baseOf = (url) => (url || location.origin).replace(/\/$/, "");

/** @param {Child} purpose @param {string[]} commands */
export const step = (purpose, ...commands) => h("div", "field", hint(purpose), code(commands.join("\n")));

/** @param {Client} client */
export function clientSteps(client) {
  const { auth_strategy, needs_key } = client;
  const base = baseOf(client.url);
  const address = quoted(base);
  const download = () =>
    downloadFromApi(`${OURS}/client/installer`, (error) => message("The download failed", messageOf(error)));
  const onWindows = navigator.userAgent.includes("Windows");
  const withKey = ["Create a login key on your ", link("Account", ["account"]), " page, and paste it when this asks:"];
  return [
    h("div", "", button("Download the client", download)),
    step(
      `Install it${onWindows ? " in PowerShell" : ""}. It needs Python 3.11 or later, such as python.org's, and adds only the jetbridge command.`,
      onWindows ? 'py -I "$HOME\\Downloads\\install-jetbridge.py"' : "python3 -I ~/Downloads/install-jetbridge.py",
    ),
    auth_strategy === "http_basic"
      ? step(needs_key ? withKey : "Log in with your password:", loginCommand(client))
      : step(
          [
            "Name this service",
            auth_strategy === "keystone" && ", in a shell that has your OpenStack credentials",
            ":",
          ],
          onWindows ? `$env:JETBRIDGE_URL = '${base}'` : `export JETBRIDGE_URL=${address}`,
        ),
  ];
}
