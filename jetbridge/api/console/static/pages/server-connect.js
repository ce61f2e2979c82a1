// How to reach a running guest.

import { card, code, hint, mono, notice } from "../components/ui.js";
import { can, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { href } from "../lib/route.js";

/** @param {Server} server */
export const consoleButton = (server) =>
  ["ACTIVE", "PAUSED", "VERIFY_RESIZE", "RESCUE"].includes(server.status) &&
  can("os_compute_api:os-remote-consoles") &&
  h("a", { class: "button", href: href(["servers", server.id, "console"]) }, "Console");

/** @param {Server} server */
export function connectCard(server) {
  if (!["ACTIVE", "RESCUE"].includes(server.status) || !Object.keys(server.addresses).length) return null;
  // The user pastes these lines into a shell, and a colleague may have chosen the name.
  const name = /^\w[\w.-]*$/.test(server.name) ? server.name : server.id;
  /** @param {Child} purpose @param {string} command */
  const step = (purpose, command) => h("div", "field", hint(purpose), code(command));
  if (!session.embedded.networks) {
    const [first] = Object.values(server.addresses).flat();
    return (
      first && card("Connect", step("From a machine that reaches the server's network:", `ssh USER@${first.addr}`))
    );
  }
  return card(
    "Connect",
    h(
      "div",
      "stack",
      !server.key_name &&
        server.status === "ACTIVE" &&
        notice("warn", "This server has no SSH key", "Add one with New SSH key, under More actions."),
      step(
        ["Log in. USER is the image's account, such as ", mono("debian"), " or ", mono("ubuntu"), "."],
        `jetbridge ssh USER@${name}`,
      ),
      step("Reach a port of the guest, such as Jupyter's, at localhost.", `jetbridge forward ${name} 8888`),
      step(
        ["For scp, rsync and editors, run this once. The guest is then ", mono(`${name}.jetbridge`), "."],
        "jetbridge ssh --config >> ~/.ssh/config",
      ),
      session.embedded.users &&
        hint(
          "On your own computer, first run ",
          mono(`jetbridge login 'INVITATION' --user ${session.user}`),
          " with your invitation's link.",
        ),
    ),
  );
}
