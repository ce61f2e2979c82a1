// Exports a server to a file, creates a server from such a file, and shows the state of the nightly backup.

import { flavorSummary, loadCapacity } from "../components/flavors.js";
import { changeButton, checkbox, field, message, select } from "../components/forms.js";
import { loadKeys } from "../components/keys.js";
import { live, messageOf } from "../components/live.js";
import { loadNetworks, networkChoices } from "../components/network.js";
import { ofOwner } from "../components/owners.js";
import { badge, hint, link, notice } from "../components/ui.js";
import { can, get, OURS, search, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { near, size } from "../lib/format.js";
import { href } from "../lib/route.js";
import { downloadFromApi, upload } from "../lib/transfer.js";

/** The start of an export holds its description. */
const MANIFEST_BYTES = 2 * 2 ** 20;

const NAMED = 10;

/** Renders what the nightly backup covers, or null if it is not set up. @param {AbortSignal} signal @param {(backups: BackupView[] | null) => Child} render */
const withBackups = (signal, render) =>
  can("jetbridge:backups:list") &&
  live(
    signal,
    () => get(`${OURS}/backups`),
    ({ enabled, backups }) => render(enabled ? backups : null),
    () => 300,
  );

/** @param {AbortSignal} signal */
export const overdueBackups = (signal) =>
  withBackups(signal, (backups) => {
    const overdue = (backups ?? []).filter((each) => each.overdue);
    const names = overdue.slice(0, NAMED).map(({ id, kind, name }, index) => {
      const volume = kind === "volume" ? `volume ${name || id}` : "the control plane";
      return [index > 0 && ", ", kind === "server" ? [link(name ?? id, ["servers", id]), ofOwner(id)] : volume];
    });
    const more = overdue.length > NAMED && ` and ${overdue.length - NAMED} more`;
    const next = "An administrator can find the cause with jetbridge status.";
    return overdue.length > 0 && hint(badge("No recent backup", "warn"), " ", names, more, ". ", next);
  });

/** @param {Server} server @param {AbortSignal} signal */
export const lastBackup = (server, signal) =>
  withBackups(signal, (backups) => {
    if (!backups) return "Nightly backups are not set up";
    const own = backups.find((each) => each.id === server.id);
    if (own?.opted_out) return "Off, by the property jetbridge:backup";
    return [
      own?.saved_at ? near(own.saved_at, { exact: true }) : "None yet",
      own?.error && hint(`The last one failed. ${own.error}`),
    ];
  });

/** @param {Server} server */
export const exportFields = async (server) => [
  server["os-extended-volumes:volumes_attached"].length > 0 && checkbox("volumes", "Include its volumes"),
  h("progress", { hidden: true, max: 100, "aria-label": "Preparation" }),
];

/** @param {Server} server @param {Record<string, string>} values @param {AbortSignal} closed */
export async function exportServer(server, values, closed) {
  const exports = url(OURS, "servers", server.id, "exports");
  const progress = document.querySelector("dialog progress") ?? {};
  let job = (await send("POST", exports, { volumes: Boolean(values.volumes) })).export;
  while (job.state === "preparing") {
    Object.assign(progress, { hidden: false, value: job.progress });
    await new Promise((resolve) => setTimeout(resolve, 500));
    closed.throwIfAborted();
    job = (await get(url(exports, String(job.id)))).export;
  }
  Object.assign(progress, { hidden: true });
  if (job.state !== "ready") throw new Error(job.error ?? job.state);
  downloadFromApi(`${exports}/${job.id}/file`, (error) => message("The download failed", messageOf(error)));
  message(`Downloading ${server.name}.tar`, [
    h(
      "p",
      "",
      `Your browser saves ${size(Math.ceil((job.size ?? 0) / 2 ** 20))}. The file is not encrypted, so keep it private.`,
    ),
    job.left_out.length > 0 && notice("info", "The export leaves out", `${job.left_out.join("; ")}.`),
  ]);
}

export function importButton() {
  const file = h("input", { type: "file", required: true, accept: ".tar" });
  const progress = h("progress", { hidden: true, "aria-label": "Upload" });
  async function fields() {
    const [flavors, networks, keys] = await Promise.all([loadCapacity(), loadNetworks(), loadKeys()]);
    const same = ["", "As in the export"];
    return [
      field("File", file, "A file that Export or jetbridge export wrote."),
      field("Server name", h("input", { name: "name", maxlength: 255, placeholder: same[1] })),
      field(
        "Flavor",
        select("flavor", [same, ...flavors.map((each) => [each.id, `${each.name} (${flavorSummary(each)})`])]),
      ),
      field("Network", select("network", [same, ...networkChoices(networks)])),
      field("SSH key", select("key_name", [["", "Add no key"], ...keys.map(({ name }) => [name, name])])),
      progress,
    ];
  }
  /** @param {Record<string, string>} values @param {AbortSignal} signal */
  async function submit(values, signal) {
    const [content] = file.files ?? [];
    const path = `${OURS}/imports`;
    await upload("POST", path + search({ ...values, check: true }), content.slice(0, MANIFEST_BYTES), {
      progress,
      signal,
    });
    /** @type {ResultOf<"POST", typeof path>} */
    const result = await upload("POST", path + search(values), content, { progress, signal });
    if (result.import.id) location.assign(href(["servers", result.import.id]));
  }
  return (
    can("jetbridge:servers:import") &&
    Object.assign(changeButton("Import server", "", fields, submit, "Import"), { className: "button" })
  );
}
