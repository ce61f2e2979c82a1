// The controls that enable, disable and drain a host.

import { dialog, field } from "../components/forms.js";
import { refreshAll } from "../components/live.js";
import { currentWarning } from "../components/rechecks.js";
import { button, notice } from "../components/ui.js";
import { COMPUTE, can, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { href } from "../lib/route.js";

/** An empty reason keeps the stored one. @param {string} host @param {"enabled" | "disabled"} status @param {string} [reason] */
async function setService(host, status, reason) {
  const [service] = (await get(`${COMPUTE}/os-services`, { host, binary: "nova-compute" })).services;
  const disabled_reason = (status === "disabled" && (reason || service.disabled_reason)) || undefined;
  await send("PUT", url(COMPUTE, "os-services", service.id), { status, disabled_reason });
}

/** @param {string} host */
function drainWarning(host) {
  async function runningDrain() {
    const { drain } = await get(url(OURS, "hosts", host, "drain"));
    return drain?.running && !drain.cancelled ? { id: drain.id } : undefined;
  }
  const effect = "Enabling it stops the drain. The current move finishes, and no other starts.";
  return (
    can("jetbridge:hosts:drain") &&
    currentWarning(runningDrain, () => notice("warn", `${host} is being drained`, effect))
  );
}

/** @param {Host} host */
export function hostActions({ host, state, servers, volumes }) {
  if (state === "down" || !can("os_compute_api:os-services:update")) return null;
  const enable = state === "disabled";
  const label = enable ? "Enable" : "Disable";
  function ask() {
    const body = async () =>
      enable
        ? [await drainWarning(host), h("p", "", "The host takes new servers again.")]
        : [
            h("p", "", "The host takes no new servers. Its servers keep running."),
            field("Reason", h("input", { name: "reason" })),
          ];
    return dialog(`${label} ${host}`, body, label, ({ reason }) =>
      setService(host, enable ? "enabled" : "disabled", reason).then(refreshAll),
    );
  }
  const drain = h("a", { class: "button", href: href(["hosts", host, "drain"]) }, "Drain");
  return [button(label, ask), servers + volumes > 0 && can("jetbridge:hosts:drain") && drain];
}
