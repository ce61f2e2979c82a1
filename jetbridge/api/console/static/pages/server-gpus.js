// Whether a server's GPUs work, and the warnings about its guest.

import { badge, card, hint, link, mono, notice, table, withCommands } from "../components/ui.js";
import { h } from "../lib/dom.js";
import { counted } from "../lib/format.js";

/** @type {Record<GuestStatus["state"], [string, Tone]>} */
const STATES = {
  ready: ["Ready", "good"],
  no_driver: ["No driver", "warn"],
  unusable: ["Unusable", "bad"],
  unknown: ["Unknown", "quiet"],
};

/** @param {GuestState} [guest] */
export function guestNotices(guest) {
  // While a driver is being installed, or after that has failed, the notice about readiness says more.
  const isExplained =
    guest?.gpu_state?.state === "no_driver" && ["starting", "installing", "failed"].includes(guest.readiness.state);
  return [
    guest?.gpu_state && !isExplained && faultNotice(guest.gpu_state),
    guest?.guest_warnings.map(({ message }) => notice("warn", "Warning about this guest", message)),
  ];
}

/** @param {GuestGpus} gpuState */
function faultNotice({ state, code, message, gpus }) {
  if (state === "ready" || state === "unknown") return undefined;
  const affected = gpus.filter((each) => each.code === code).length;
  const subject = gpus.length > 1 ? `${affected} of ${gpus.length} GPUs` : "The GPU";
  const [is, has] = affected > 1 ? ["are", "have"] : ["is", "has"];
  const title = state === "unusable" ? `${subject} ${is} unusable` : `${subject} ${has} no driver`;
  return notice(STATES[state][1], title, message);
}

/** @param {GuestGpus | null} [gpuState] */
export function gpusCard(gpuState) {
  if (!gpuState) return undefined;
  const rows = gpuState.gpus.map((each) => [
    h("strong", "", each.product_name),
    badge(...STATES[each.state]),
    each.guest_address && mono(each.guest_address),
    each.driver && mono(each.driver),
  ]);
  // The page's notice has the next step for the worst fault.
  const inNotice = faultNotice(gpuState) && gpuState.message;
  const steps = new Set(gpuState.gpus.filter((each) => each.state !== "ready").map((each) => each.message));
  return card("GPUs in the guest", [
    table(["Model", "State", "Address in the guest", "Driver"], rows),
    [...steps].map((text) => text !== inNotice && hint(withCommands(text))),
  ]);
}

/** Returns what the list of servers shows beside the devices. @param {Server} server @param {GuestState} [guest] */
export function guestBadges(server, guest) {
  const [gpuState, warnings] = [guest?.gpu_state, guest?.guest_warnings.length];
  const badges = [
    gpuState && gpuState.code !== "not-running" && badge(...STATES[gpuState.state]),
    guest?.recipes.some((each) => each.state === "failed") && badge("Setup failed", "bad"),
    warnings ? badge(counted(warnings, "warning"), "warn") : undefined,
  ];
  return badges.map((each) => each && [" ", link(each, ["servers", server.id])]);
}
