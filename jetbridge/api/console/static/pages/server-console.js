// A guest's serial console or display.

import { live, refreshAll } from "../components/live.js";
import { ofOwner } from "../components/owners.js";
import { badge, button, heading, hint, link, notice, tabs } from "../components/ui.js";
import { ApiError, COMPUTE, get, read, url } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";

const KINDS = {
  serial: {
    type: "serial",
    help: "Press Enter for a prompt, and Shift+Tab to leave the terminal. A new session replaces this one.",
  },
  vnc: { type: "novnc", help: "This is the emulated graphics card or a vGPU's display, never a passed-through GPU." },
};

/** @param {Visit} visit */
export default function consolePage({ params: [id], query, signal }) {
  const kind = query.get("kind") === "vnc" ? "vnc" : "serial";
  /** @returns {Promise<{server: Server, token?: string, refusal?: string}>} */
  async function load() {
    const { server } = await get(url(COMPUTE, "servers", id));
    try {
      const { remote_console } = await read("POST", url(COMPUTE, "servers", id, "remote-consoles"), {
        remote_console: { protocol: kind, type: KINDS[kind].type },
      });
      return { server, token: decodeURIComponent(remote_console.url).split("token=")[1] };
    } catch (error) {
      if (error instanceof ApiError && [400, 409].includes(error.status)) return { server, refusal: error.message };
      throw error;
    }
  }
  /** @param {Awaited<ReturnType<typeof load>>} data */
  function render({ server, token = "", refusal }) {
    const frame = h("iframe", {
      class: "guest",
      title: `Console of ${server.name}`,
      src: `/ui/guest.html#${new URLSearchParams({ kind, token })}`,
    });
    const status = h("span", { class: "row", role: "status" }, !refusal && badge("Connecting…", "info"));
    /** @param {MessageEvent} event */
    function showState({ source, data }) {
      if (!source || source !== frame.contentWindow) return;
      fill(
        status,
        data.state === "connected" ? badge("Connected", "good") : badge("Disconnected", "warn"),
        data.reason,
      );
    }
    addEventListener("message", showState, { signal });
    const reset = () => frame.contentWindow?.postMessage("ctrl-alt-del", location.origin);
    return [
      heading("Console", {
        trail: [link("Servers", ["servers"]), link([server.name, ofOwner(id)], ["servers", id])],
        badges: status,
        actions: [
          !refusal && kind === "vnc" && button("Send Ctrl+Alt+Del", reset),
          !refusal && button("Full screen", () => frame.requestFullscreen()),
          button("Reconnect", refreshAll),
        ],
      }),
      tabs("kind", { serial: "Serial console", vnc: "Display (VNC)" }, kind),
      refusal
        ? notice("warn", "This console is not available", refusal)
        : [frame, hint(KINDS[kind].help, " To log in here, the guest needs a password, which you can set at launch.")],
    ];
  }
  return live(signal, load, render, () => 0);
}
