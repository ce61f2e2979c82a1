// The list of flavors, for admins.

import { deviceList, fitBadge, loadCapacity } from "../components/flavors.js";
import { changeButton, deleteButton, editButton, field } from "../components/forms.js";
import { live } from "../components/live.js";
import { unlessChanged } from "../components/rechecks.js";
import { adminHeading } from "../components/sections.js";
import { actions, button, card, empty, hint, mono, notice, table } from "../components/ui.js";
import { COMPUTE, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { size } from "../lib/format.js";
import { createFlavor, FLAVORS, loadSpecs, parseSpecs, specLines } from "./flavor-form.js";
import { rulesButton } from "./flavor-rules.js";

/** @typedef {Named & {vcpus: number, ram: number, disk: number, extra_specs: Record<string, string>}} Flavor */

const PROPOSALS = `${OURS}/flavor-proposals`;

/** @returns {Promise<[{flavors: Flavor[]}, FlavorCapacity[], FlavorProposals]>} */
const load = () =>
  Promise.all([
    get(`${COMPUTE}/flavors/detail`, { is_public: "None", sort_key: "name" }),
    loadCapacity(),
    get(PROPOSALS),
  ]);

/** @param {Visit} visit */
export default function flavorsPage({ signal }) {
  return [
    adminHeading("Flavors", {
      text: "The server sizes that users choose from.",
      actions: button("Create flavor", createFlavor, "primary"),
    }),
    live(signal, load, render, () => 30),
  ];
}

/** @param {Awaited<ReturnType<typeof load>>} data */
function render([{ flavors }, capacity, proposed]) {
  const rows = flavors.map((flavor) => {
    const counted = capacity.find((each) => each.id === flavor.id);
    return [
      h("strong", "", flavor.name),
      [counted && deviceList(counted.models), specLines(flavor.extra_specs).map((line) => hint(mono(line)))],
      flavor.vcpus,
      size(flavor.ram),
      flavor.disk ? `${flavor.disk} GiB` : "Image size",
      counted && [fitBadge(counted), counted.limited_by === "flavor" && hint(counted.reason)],
      actions(
        rulesButton(flavor),
        specsButton(flavor),
        deleteButton(flavor.name, "Servers of this flavor keep running.", url(FLAVORS, flavor.id)),
      ),
    ];
  });
  return [
    proposals(proposed.flavors),
    card(
      "All flavors",
      rows.length
        ? table(["Name", "Devices and extra specs", "vCPUs", "Memory", "Disk", "Capacity", ""], rows)
        : empty("No flavors yet", "Create one for each server size."),
    ),
  ];
}

/** @param {ProposedFlavor[]} flavors */
function proposals(flavors) {
  const fields = () => [
    flavors.map(({ name, vcpus, ram, disk }) =>
      h("p", "", h("strong", "", name), hint(`${vcpus} vCPUs · ${size(ram)} memory · ${disk} GiB disk`)),
    ),
    unlessChanged(flavors, async () => (await get(PROPOSALS)).flavors, "The suggestions have changed"),
  ];
  return (
    flavors.length > 0 &&
    notice(
      "info",
      "Some flavors for your GPUs are missing",
      changeButton("Create suggested flavors", "", fields, () => send("POST", PROPOSALS), "Create"),
    )
  );
}

/** @param {Flavor} flavor */
function specsButton({ id, name }) {
  const path = url(FLAVORS, id, "os-extra_specs");
  /** @param {Record<string, string>} extra_specs */
  const fields = (extra_specs) =>
    field(
      "Extra specs",
      Object.assign(h("textarea", { name: "specs", rows: 6, spellcheck: "false" }), {
        value: specLines(extra_specs).join("\n"),
      }),
      "One KEY=VALUE on each line. Existing servers keep their keys, except the wait. For another size, create a new flavor.",
    );
  return editButton(
    "Edit",
    name,
    () => loadSpecs(id),
    fields,
    async ({ specs }, before) => {
      const wanted = parseSpecs(specs);
      const changed = Object.entries(wanted).filter(([key, value]) => before[key] !== value);
      if (changed.length) await send("POST", path, { extra_specs: Object.fromEntries(changed) });
      for (const key of Object.keys(before)) if (!(key in wanted)) await send("DELETE", url(path, key));
    },
  );
}
