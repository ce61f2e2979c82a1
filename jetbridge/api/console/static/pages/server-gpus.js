// A server's devices, whether its GPUs work, and the warnings about its guest.

import { kindName } from "../components/devices.js";
import { badge, card, hint, link, mono, notice, table, withCommands } from "../components/ui.js";
import { isOperator } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, time } from "../lib/format.js";

/** @type {Record<GuestGpu["state"], [string, Tone]>} */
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
    guest?.guest_warnings
      .filter(({ code }) => code !== guest.readiness.code)
      .map(({ message }) => notice("warn", "Warning about this guest", message)),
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

/** Has a row for each model, because a guest cannot tell which card of its host is which. @param {HoldingView[]} held @param {GuestGpus | null} [gpuState] */
export function devicesCard(held, gpuState) {
  const gpus = gpuState && gpuState.code !== "not-running" ? gpuState.gpus : [];
  const models = new Set([...gpus.map((each) => each.product_name), ...held.map((each) => each.model)]);
  if (!models.size) return null;
  const rows = [...models].map((model) => {
    const devices = held.filter((each) => each.model === model);
    return [
      h("strong", "", devices.length > 1 && `${devices.length} × `, model),
      ...(gpus.length ? [gpus.filter((each) => each.product_name === model).map(inGuest)] : []),
      ...(isOperator() ? [devices.map(onHost)] : []),
      devices.length > 0 && time(devices[0].started_at),
    ];
  });
  const columns = [
    "Model",
    ...(gpus.length ? ["In the guest"] : []),
    ...(isOperator() ? ["On the host"] : []),
    "Since",
  ];
  // The page's notice has the next step for the worst fault.
  const inNotice = gpuState && faultNotice(gpuState) && gpuState.message;
  const steps = new Set(gpus.filter((each) => each.state !== "ready").map((each) => each.message));
  return card("Devices", [
    table(columns, rows),
    [...steps].map((text) => text !== inNotice && hint(withCommands(text))),
  ]);
}

/** @param {GuestGpu} gpu */
const inGuest = ({ state, guest_address, driver }) =>
  h("div", "row", badge(...STATES[state]), mono(guest_address), mono(driver));

/** @param {HoldingView} device */
const onHost = ({ host, address, device_key, kind }) =>
  h(
    "div",
    "row",
    host ? link(mono(device_key), ["hosts", host, "devices", address]) : mono(device_key),
    kindName(kind),
  );

/** Returns what the list of servers shows beside the devices. @param {Server} server @param {GuestState} [guest] */
export function guestBadges(server, guest) {
  const [gpuState, warnings] = [guest?.gpu_state, guest?.guest_warnings.length];
  const badges = [
    gpuState && gpuState.code !== "not-running" && gpuState.state !== "unknown" && badge(...STATES[gpuState.state]),
    guest?.recipes.some((each) => each.state === "failed") && badge("Setup failed", "bad"),
    warnings ? badge(counted(warnings, "warning"), "warn") : undefined,
  ];
  return badges.map((each) => each && [" ", link(each, ["servers", server.id])]);
}
