// The operations on a server. The API lists the ones that are allowed; this file has their dialogs.

import { durationField, statedIn } from "../components/durations.js";
import { flavorLimits, flavorSummary, loadCapacity, releasesOnStop } from "../components/flavors.js";
import { byId, checkbox, dialog, field, message, number, options, select } from "../components/forms.js";
import { imageChoices, loadImages } from "../components/images.js";
import { jobWarning } from "../components/job-warning.js";
import { refreshAll } from "../components/live.js";
import { keepPassword, newPassword } from "../components/passwords.js";
import { happened, reasonAgainst } from "../components/sentences.js";
import { serversNamed } from "../components/servers.js";
import { button, hint, toast } from "../components/ui.js";
import { deletedVolumeWarnings } from "../components/volumes.js";
import { ApiError, COMPUTE, can, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { duration, shortDuration } from "../lib/format.js";
import { href } from "../lib/route.js";
import { exportFields, exportServer } from "./server-backup.js";
import { jobFields, submitJob } from "./server-job.js";
import { given, newKeyFields, rescueFields, rescueOf, withNewKey } from "./server-repair.js";
import { wayBack } from "./servers-deleted.js";

/**
 * @typedef {object} Action
 * @property {string} label
 * @property {string | ((server: Server) => Child)} effect shown before the user confirms
 * @property {(server: Server, values: Record<string, string>, closed: AbortSignal) => Promise<unknown>} run
 * @property {(server: Server) => Promise<Child>} [fields]
 * @property {boolean} [prominent] has its own button outside the menu
 * @property {boolean} [common] comes first in the menu
 * @property {boolean} [destroys]
 * @property {import("../components/job-warning.js").Ending} [ends] what it ends, if the server has a job
 */

/** Sends a Compute API action, with the dialog's values as its arguments. @param {string} name @param {object} [fixed] @returns {Action["run"]} */
const post = (name, fixed) => (server, values) =>
  send("POST", url(COMPUTE, "servers", server.id, "action"), {
    [name]: Object.keys(values).length ? values : (fixed ?? null),
  });

/** Sends a start that looked possible. If another request has been faster, it joins the queue. @param {Server} server @param {string} name @param {object} fields */
async function startOrWait(server, name, fields) {
  const start = (/** @type {object} */ wait) =>
    send("POST", url(COMPUTE, "servers", server.id, "action"), { [name]: { ...fields, ...wait } });
  try {
    await start({ wait_if_overtaken: true });
  } catch (error) {
    const wait = error instanceof ApiError && error.sentence?.fields.wait;
    if (!wait) throw error;
    await start({ wait });
  }
}

/** @param {Action["run"]} run @returns {Action["run"]} */
const thenLeave =
  (run) =>
  (...all) =>
    run(...all).then(() => location.assign(href(["servers"])));

/** @param {Server} server */
const deleteFields = async (server) => [await wayBack(server), await deletedVolumeWarnings(server)];

/** @param {Server} server @param {unknown} _ @param {AbortSignal} closed */
async function recreate({ id, name, flavor, image }, _, closed) {
  await send("DELETE", url(COMPUTE, "servers", id));
  // The launch form refuses a name that is still in use.
  while ((await serversNamed(name)).some((each) => each.id === id)) {
    await new Promise((resolve) => setTimeout(resolve, 500));
    closed.throwIfAborted();
  }
  location.assign(href(["launch"], { name, flavor: flavor.original_name, image: image.id }));
}

/** @param {Server} server */
async function flavorField(server) {
  const others = (await loadCapacity()).filter((each) => each.name !== server.flavor.original_name);
  return field(
    "New flavor",
    h(
      "select",
      { name: "flavorRef", required: true },
      options(
        others.map((each) => [
          each.id,
          `${each.name} (${[flavorSummary(each), flavorLimits(each)].filter(Boolean).join(" · ")})`,
        ]),
      ),
    ),
  );
}

/** @type {Record<string, Action>} */
const ACTIONS = {
  start: {
    label: "Start",
    prominent: true,
    effect: (server) =>
      server["jetbridge:footprint"]
        ? "The server gets GPUs and boots. If its host has none free, it moves to another host with its disks."
        : "The guest boots with the devices it holds.",
    run: (server, values) =>
      startOrWait(server, "jetbridge:start", { stay: Boolean(values.stay), duration: statedIn(values) }),
    fields: async (server) => [
      durationField(),
      server["jetbridge:footprint"] === "disks_only" && checkbox("stay", "Stay on its host"),
    ],
  },
  "start-without-gpus": {
    label: "Start without GPUs",
    common: true,
    effect: "The guest boots with its CPUs and memory only, for example to copy results.",
    run: (server) => startOrWait(server, "jetbridge:start", { without_gpus: true }),
  },
  "run-job": {
    label: "Run a job",
    prominent: true,
    effect: "The server starts at its turn, runs the command, and gives its GPUs back. You get a notice of the result.",
    run: (server, values) => submitJob(server, values),
    fields: jobFields,
  },
  "add-job": {
    label: "Add a job",
    prominent: true,
    effect: "It runs after the server's other jobs, in a turn of its own, even if one of them fails.",
    run: (server, values) => submitJob(server, values, { add: true }),
    fields: jobFields,
  },
  release: {
    label: "Release",
    prominent: true,
    effect:
      "Its GPUs, CPUs and memory become free for others. It keeps its disks and address, and can start when GPUs are free.",
    run: post("jetbridge:release"),
  },
  stop: {
    label: "Stop",
    ends: "list",
    prominent: true,
    effect: (server) =>
      releasesOnStop(server)
        ? "The guest shuts down, and its GPUs become free for others. It keeps its disks and address."
        : "The guest shuts down. It keeps its devices and its disk.",
    run: post("os-stop"),
  },
  reboot: {
    label: "Reboot",
    ends: "job",
    common: true,
    effect: "The guest is asked to restart.",
    run: post("reboot", { type: "SOFT" }),
  },
  "hard-reboot": {
    label: "Hard reboot",
    ends: "job",
    effect: "The guest is powered off and started again. Unsaved data is lost.",
    run: post("reboot", { type: "HARD" }),
  },
  pause: {
    label: "Pause",
    effect: "The guest's CPUs halt. It keeps its memory and its devices.",
    run: post("pause"),
  },
  unpause: {
    label: "Unpause",
    prominent: true,
    effect: "The guest continues where it was paused.",
    run: post("unpause"),
  },
  snapshot: {
    label: "Snapshot",
    common: true,
    effect: "The root disk is saved as a new image. The ephemeral disk and the TPM are not included.",
    run: post("createImage"),
    fields: async (server) =>
      field("Image name", h("input", { name: "name", required: true, value: `${server.name}-snapshot` })),
  },
  export: {
    label: "Export",
    common: true,
    effect: "The server's disks, UEFI variables and TPM are saved from one point in time, as a file on your computer.",
    run: exportServer,
    fields: exportFields,
  },
  shelve: {
    label: "Shelve",
    ends: "list",
    effect: "The guest shuts down and its disk is saved. Its devices become free for other servers.",
    run: post("shelve"),
  },
  unshelve: {
    label: "Unshelve",
    prominent: true,
    effect: "The server starts from its saved disk on a host with free devices.",
    run: (server, values) => startOrWait(server, "jetbridge:unshelve", { duration: statedIn(values) }),
    fields: async () => durationField(),
  },
  "change-flavor": {
    label: "Change flavor",
    common: true,
    effect: "No disk is copied. The next start gets the new flavor's devices. A disk that grows cannot shrink again.",
    run: post("jetbridge:changeFlavor"),
    fields: flavorField,
  },
  "grow-disk": {
    label: "Grow disk",
    common: true,
    effect: "The root disk grows at once and cannot shrink again. cloud-init grows its file system at the next boot.",
    run: (server, { size }) => send("PUT", url(OURS, "servers", server.id, "root-disk"), { size_gb: Number(size) }),
    fields: async (server) => {
      const { size_gb } = (await get(url(OURS, "servers", server.id, "root-disk"))).root_disk;
      return field("New size in GiB", number("size", size_gb, { min: size_gb }), `It has ${size_gb} GiB.`);
    },
  },
  give: {
    label: "Give away",
    common: true,
    effect:
      "The new owner gets the server's notices, and its further use counts as theirs. The guest keeps running, with its files and SSH keys. They can add their own with New SSH key.",
    run: (server, { user }) => send("PUT", url(OURS, "servers", server.id, "owner"), { user }),
    fields: async (server) => {
      /** @type {OwnerList} */
      const { users } = await get(url(OURS, "servers", server.id, "possible-owners"));
      const others = byId(users.filter(({ id }) => id !== server.user_id));
      return field("New owner", select("user", others), !others.length && "The project has no other member.");
    },
  },
  resize: {
    label: "Resize",
    effect: "The server restarts with the new flavor's devices. You then confirm or revert.",
    run: post("resize"),
    fields: flavorField,
  },
  migrate: {
    label: "Migrate",
    ends: "job",
    effect: "The server restarts on another host. You then confirm or revert.",
    run: post("migrate"),
  },
  confirm: {
    label: "Confirm",
    prominent: true,
    effect: "The previous devices are freed, and the previous copy of the disk is deleted.",
    run: post("confirmResize"),
  },
  revert: {
    label: "Revert",
    prominent: true,
    destroys: true,
    effect: "The server returns to its previous flavor, host and disk. Data written since the move is lost.",
    run: post("revertResize"),
  },
  rebuild: {
    label: "Rebuild",
    destroys: true,
    effect:
      "The root disk and the UEFI variables are erased and created again from the image. The ephemeral disk and the TPM are erased too, unless you keep them; no snapshot contains them. The server keeps its devices.",
    run: (server, { imageRef, ephemeral }, closed) =>
      post("rebuild", { imageRef, preserve_ephemeral: ephemeral === "keep" })(server, {}, closed),
    fields: async (server) => [
      field(
        "Image",
        h("select", { name: "imageRef", required: true }, options(imageChoices(await loadImages()), server.image.id)),
      ),
      field(
        "Ephemeral disk and TPM",
        h(
          "select",
          { name: "ephemeral" },
          options([
            ["keep", "Keep"],
            ["erase", "Erase"],
          ]),
        ),
      ),
    ],
  },
  rescue: {
    label: "Rescue",
    effect: (server) =>
      `The guest shuts down. A fresh system boots with the server's disks attached, so that you can repair them.${server["jetbridge:footprint"] ? " It gets no GPUs." : ""}`,
    run: (server, values, closed) =>
      post("rescue")(server, given(values), closed).then(() => keepPassword(rescueOf(server), values.adminPass)),
    fields: rescueFields,
  },
  unrescue: {
    label: "End rescue",
    prominent: true,
    effect: "The rescue system shuts down and its own disk is deleted. The server boots from its disk again.",
    run: post("unrescue"),
  },
  rekey: {
    label: "New SSH key",
    common: true,
    effect: "The guest applies the key at the server's next start or reboot. Its first-boot script does not run again.",
    run: async (server, { replace, ...key }, closed) =>
      post("jetbridge:rekey", { ...(await withNewKey(key)), replace: Boolean(replace) })(server, {}, closed),
    fields: async (server) => [
      await newKeyFields(server),
      checkbox("replace", "Remove the keys that the guest got from Jetbridge before"),
    ],
  },
  "change-password": {
    label: "New password",
    effect:
      "The guest sets it at the server's next start or reboot, for root or the image's os_admin_user. Use it in the console.",
    run: (server, { password }, closed) => post("changePassword", { adminPass: password })(server, {}, closed),
    fields: async () => newPassword(),
  },
  evacuate: {
    label: "Evacuate",
    ends: "job",
    destroys: true,
    effect:
      "The server is built again on another host. Its host must be forced down. Data on that host's local disk cannot follow.",
    run: post("evacuate", {}),
  },
  "upgrade-hardware": {
    label: "Upgrade hardware",
    effect:
      "From its next start or reboot, the guest has one CPU socket, direct disk I/O and memory near its GPU. Software that is licensed to the hardware may ask for a new activation.",
    run: post("jetbridge:upgradeHardware"),
  },
  "replace-devices": {
    label: "Replace devices",
    effect: "Each disabled or faulty device is exchanged for a healthy equivalent on the same host.",
    run: (server) => send("POST", url(OURS, "servers", server.id, "replace-devices"), {}),
  },
  "reset-state": {
    label: "Reset state",
    effect: "Only the recorded status changes. The guest is not touched.",
    run: post("os-resetState"),
    fields: async () =>
      field(
        "New status",
        h(
          "select",
          { name: "state" },
          options([
            ["active", "Running"],
            ["error", "Failed"],
          ]),
        ),
      ),
  },
  delete: {
    label: "Delete",
    ends: "list",
    common: true,
    destroys: true,
    effect: "The server is deleted with its disk. Its devices become free. Its volumes stay, unless marked otherwise.",
    run: thenLeave((server) => send("DELETE", url(COMPUTE, "servers", server.id))),
    fields: deleteFields,
  },
  recreate: {
    label: "Delete and launch again",
    ends: "list",
    destroys: true,
    effect: "This server is deleted. The launch form then opens with its name, flavor and image.",
    run: recreate,
    fields: deleteFields,
  },
  unlock: {
    label: "Unlock",
    prominent: true,
    effect: "The project's members can then change the server again, and its owner can delete it.",
    run: post("unlock"),
  },
  "force-delete": {
    label: "Force delete",
    ends: "list",
    destroys: true,
    effect: "The server and its disk are deleted permanently, and cannot be undeleted.",
    run: thenLeave(post("forceDelete")),
    fields: deletedVolumeWarnings,
  },
};

/** @type {Record<string, {label: string, name: string, fixed?: object, prominent?: boolean}>} */
const WAITING = {
  start: { label: "Join queue", name: "jetbridge:start", prominent: true },
  "start-without-gpus": { label: "Join queue without GPUs", name: "jetbridge:start", fixed: { without_gpus: true } },
  unshelve: { label: "Join queue", name: "jetbridge:unshelve", prominent: true },
};

/** The variant of an action that asks to wait. @param {[string, number]} entry its name and its longest wait @param {SentenceView} [refusal] @returns {Action} */
function waitingAction([action, longest], refusal) {
  const { label, name, fixed, prominent } = WAITING[action];
  const value = shortDuration(longest);
  return {
    label,
    prominent,
    effect: () => [
      refusal && [happened(refusal), " "],
      "The server waits in the queue, and starts when it is its turn.",
    ],
    run: (server, values, closed) =>
      post(name, { ...fixed, wait: values.wait, duration: statedIn(values) })(server, {}, closed),
    fields: async () => [
      field("Wait at most", h("input", { name: "wait", required: true, value }), `Up to ${duration(longest)}.`),
      !fixed && durationField("", refusal?.remedy === "start_for" ? (refusal.advice ?? "") : ""),
    ],
  };
}

/** @param {Server} server @param {Action} action */
function ask(server, { label, effect, fields, run, destroys, ends }) {
  /** @param {Record<string, string>} values @param {AbortSignal} closed */
  async function submit(values, closed) {
    await run(server, values, closed);
    toast(`${label} requested for ${server.name}`);
    refreshAll();
  }
  const body = async () => [
    ends && (await jobWarning(server.id, ends)),
    h("p", "", typeof effect === "string" ? effect : effect(server)),
    await fields?.(server),
  ];
  return dialog(`${label}: ${server.name}`, body, label, submit, destroys ? "primary danger" : "primary");
}

/** Runs an action with its defaults, and without a dialog. @param {Server} server @param {string} name */
export async function perform(server, name) {
  await ACTIONS[name].run(server, {}, new AbortController().signal);
  refreshAll();
}

/** Opens an action's dialog. With `offers`, it is the one that joins the queue. @param {Server} server @param {string} name @param {AllowedActions} [offers] */
export const askFor = (server, name, offers) =>
  ask(server, offers ? waitingAction([name, offers.can_wait[name]], offers.sentences[name]) : ACTIONS[name]);

/** The action that follows a sentence's advice, by its remedy. It gets a button of its own. @type {Record<string, string>} */
const REMEDIES = {
  reboot: "hard-reboot",
  delete: "delete",
  recreate: "recreate",
  other_flavor: "change-flavor",
};

/** Lists the actions that have no button, by reason. @param {Server} server @param {AllowedActions} offers */
function showWithheld(server, offers) {
  const names = Object.keys(offers.withheld).filter((name) => name in ACTIONS && !(name in offers.can_wait));
  const byReason = Map.groupBy(names, (name) => h("p", "", reasonAgainst(offers, name)).textContent);
  const items = [...byReason.values()].map((alike) =>
    h(
      "li",
      "",
      h("strong", "", alike.map((name) => ACTIONS[name].label).join(", ")),
      hint(reasonAgainst(offers, alike[0])),
    ),
  );
  message(`Not available now: ${server.name}`, h("ul", { class: "list", tabindex: 0 }, items));
}

/** @param {Server} server @param {AllowedActions} allowed @param {string | null} [remedy] */
export function actionBar(server, allowed, remedy) {
  const { actions, can_wait, sentences } = allowed;
  const names = [...actions];
  if (remedy === "recreate" && actions.includes("delete")) names.push("recreate");
  if (server.locked && can("os_compute_api:os-lock-server:unlock")) names.push("unlock");
  const waiting = Object.entries(can_wait).map((entry) => waitingAction(entry, sentences[entry[0]]));
  const offered = [...waiting, ...names.flatMap((name) => ACTIONS[name] ?? [])];
  const advised = ACTIONS[REMEDIES[remedy ?? ""] ?? (actions.includes("start") ? "" : "start-without-gpus")];
  const isProminent = (/** @type {Action} */ action) => action.prominent || action === advised;
  const control = (/** @type {Action} */ action) =>
    button(action.label, () => ask(server, action), action.destroys ? "danger" : "");
  const others = offered.filter((action) => !isProminent(action));
  const [common, advanced] = [others.filter((each) => each.common), others.filter((each) => !each.common)];
  const menu = h(
    "div",
    { class: "menu", id: "server-actions", popover: true },
    common.map(control),
    common.length > 0 && advanced.length > 0 && hint("Advanced"),
    advanced.map(control),
    button("Missing an action?", () => showWithheld(server, allowed), "plain"),
  );
  const opener = h("button", { type: "button", class: "button", popovertarget: menu.id }, "More actions");
  menu.addEventListener("beforetoggle", () => {
    const { bottom, right } = opener.getBoundingClientRect();
    Object.assign(menu.style, { top: `${bottom + scrollY + 6}px`, left: `max(0.5rem, min(${right}px, 100%) - 12rem)` });
  });
  return [offered.filter(isProminent).map(control), offered.length > 0 && [opener, menu]];
}
