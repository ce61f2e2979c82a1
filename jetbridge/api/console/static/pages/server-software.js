// Whether a guest is ready, and the software that it installs.

import { editButton } from "../components/forms.js";
import { LICENCE_KEY, loadRecipes, recipeFields, recipeProperties, recipeValues } from "../components/recipes.js";
import { badge, card, hint, mono, notice, table, withCommands } from "../components/ui.js";
import { COMPUTE, can, get, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";

/** @type {Record<GuestRecipe["state"], [string, Tone]>} */
const STATES = {
  pending: ["Waiting", "quiet"],
  running: ["Installing", "info"],
  done: ["Installed", "good"],
  skipped: ["Not needed", "quiet"],
  failed: ["Failed", "bad"],
  not_run: ["Not run", "warn"],
};

/** @type {Record<string, string>} */
const FAULTS = { "kernel-panic": "The guest has crashed", "disk-full": "The guest's disk is full" };

/** @param {Server} server @param {GuestState} [guest] */
export function readinessNotice(server, guest) {
  if (!guest) return undefined;
  const { state, code, message } = guest.readiness;
  if (state === "starting" || state === "installing") return notice("info", "The guest is not ready yet", message);
  // An unusable GPU has a notice of its own.
  if (state !== "failed" || (guest.gpu_state?.state === "unusable" && guest.gpu_state.code === code)) return undefined;
  const remedy = code === "licence-needed" && softwareButton(server, "Accept the licence");
  return notice("bad", FAULTS[code] ?? "The guest's setup failed", message, remedy);
}

/** @param {Server} server @param {GuestState} [guest] */
export function softwareCard(server, guest) {
  if (!guest || server.status === "ERROR") return undefined;
  const { readiness, recipes, cuda_version, pytorch_install } = guest;
  const rows = recipes.map(({ title, state, message }) => [
    h("strong", "", title),
    [badge(...STATES[state]), state !== "done" && message !== readiness.message && hint(withCommands(message))],
  ]);
  const body = rows.length ? table(["Software", "State"], rows) : hint("None is chosen.");
  const compute = [
    cuda_version && hint(`The GPUs compute, with CUDA ${cuda_version}.`),
    pytorch_install && hint("To install PyTorch, run this in the server: ", mono(pytorch_install)),
  ];
  return card("Software", [body, compute], softwareButton(server));
}

/** @param {Server} server */
function softwareButton(server, label = "Choose software") {
  const path = url(COMPUTE, "servers", server.id, "metadata");
  /** @returns {Promise<Record<string, string>>} */
  const load = async () => (await get(path)).metadata;
  /** @param {Record<string, string>} present */
  const fields = async (present) => [
    recipeFields(await loadRecipes(), present),
    hint("This applies at the server's next start or reboot. Nothing is uninstalled."),
  ];
  /** @param {Record<string, string>} changed */
  async function save(changed) {
    const present = await load();
    const metadata = recipeProperties({ ...recipeValues(present), ...changed });
    await send("POST", path, { metadata });
    if (LICENCE_KEY in present && !(LICENCE_KEY in metadata)) await send("DELETE", url(path, LICENCE_KEY));
  }
  return can("os_compute_api:server-metadata:create") && editButton(label, "", load, fields, save);
}
