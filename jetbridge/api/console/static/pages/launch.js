// The launch form.

import { fitBadge, flavorSummary, loadCapacity, noFlavors } from "../components/flavors.js";
import { byId, field, form, options, select, shownFor } from "../components/forms.js";
import { addImageButton, loadImages } from "../components/images.js";
import { addKey, loadKeys } from "../components/keys.js";
import { live } from "../components/live.js";
import { chosenGroups, groupBoxes, loadGroups } from "../components/network.js";
import { button, card, empty, heading, hint, link } from "../components/ui.js";
import { COMPUTE, CONSOLE, can, get, send, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { href, remember } from "../lib/route.js";
import { dryRun } from "./launch-dry-run.js";
import { bootVolumes, loadStorage, storageCard, storageRequest } from "./launch-storage.js";

/** @returns {Promise<{networks: (Named & {routed: boolean})[]}>} */
const loadNetworks = () => get(`${CONSOLE}/networks`);

/** The API leaves a hint that is no duration to filter plug-ins, so the form must catch a typo. */
const WAIT = "0|([0-9]{1,4} ?[wdhms] ?)+";

const load = () =>
  Promise.all([
    loadCapacity(),
    loadImages(),
    loadNetworks(),
    loadKeys(),
    loadStorage(),
    session.embedded.routed ? loadGroups() : [],
  ]);

/** @param {Visit} visit */
export default function launchPage(visit) {
  return [
    heading("Launch a server", { trail: [link("Servers", ["servers"])] }),
    live(
      visit.signal,
      load,
      (choices) => launchForm(visit, choices),
      () => 0,
    ),
  ];
}

/** @param {Visit} visit @param {Awaited<ReturnType<typeof load>>} choices */
function launchForm({ query, signal }, [flavors, images, { networks }, keys, storage, groups]) {
  if (!flavors.length) return card("Flavor", noFlavors());
  if (!images.length)
    return card(
      "Image",
      empty("No images yet", "A server starts from a cloud image, such as Debian's.", addImageButton("primary")),
    );
  const chosen =
    flavors.find((each) => each.id === query.get("flavor")) ?? flavors.find((each) => each.fits) ?? flavors[0];
  /** @param {Capacity} flavor */
  const choice = (flavor) =>
    h(
      "label",
      "choice",
      h("input", {
        type: "radio",
        name: "flavor",
        value: flavor.id,
        checked: flavor === chosen,
        on: {
          change() {
            remember({ flavor: flavor.id });
            showWait(flavor);
          },
        },
      }),
      h("div", "", h("strong", "", flavor.name), hint(flavorSummary(flavor))),
      fitBadge(flavor),
    );
  const wait = h("input", {
    name: "wait",
    placeholder: "2h",
    pattern: WAIT,
    title: "A duration such as 90m, 2h or 1d12h",
    autocomplete: "off",
  });
  const waitHelp = h("span", "");
  /** @param {Capacity} flavor */
  function showWait({ waits, max_wait_seconds }) {
    const unasked = waits ? "it waits that long" : "a launch fails while they are busy";
    wait.disabled = !max_wait_seconds;
    waitHelp.textContent = max_wait_seconds
      ? `Up to ${duration(max_wait_seconds)}. If you leave it empty, ${unasked}.`
      : "An administrator has forbidden waiting for this flavor.";
  }
  showWait(chosen);
  const verdict = h("div", { role: "status" });
  const key = select("key", [...keys.map(({ name }) => [name, name]), ["", "No SSH key"]]);
  const newKey = () =>
    addKey((name) => {
      key.prepend(...options([[name, name]]));
      key.value = name;
    });
  const routed = networks.find((each) => each.routed);
  const network = h("select", { name: "network" }, options([...byId(networks), ["", "No network"]], routed?.id));
  const settings = [
    h(
      "div",
      "columns wide-left",
      field("Name", h("input", { name: "name", required: true, maxlength: 255, autocomplete: "off" })),
      field(
        "Number of servers",
        h("input", { name: "count", type: "number", min: 1, max: 1000, value: 1, required: true }),
      ),
    ),
    field("Image", select("image", [...byId(images), ...bootVolumes(storage.volumes)], query.get("image"))),
    h("div", "columns", field("Network", network), field("SSH key", key, button("Add SSH key", newKey, "plain"))),
    routed &&
      groups.length > 1 &&
      shownFor(network, routed.id, [
        hint("Security groups. If you choose none, the server gets the group default."),
        groupBoxes(groups, (group) => group.name === "default"),
      ]),
    field("Wait for busy GPUs (optional)", wait, waitHelp),
    field(
      "Console password (optional)",
      h("input", { name: "password", type: "password", autocomplete: "new-password" }),
      "For the image's default account, on the console only. It is stored as user data, which admins can read.",
    ),
    field(
      "User data (optional)",
      h("textarea", { name: "user_data", rows: 4, placeholder: "#cloud-config", spellcheck: "false" }),
      "cloud-init runs it at the first boot.",
    ),
  ];
  const fields = h(
    "div",
    "columns",
    h(
      "div",
      "stack",
      card("Flavor", h("div", { class: "choices", role: "radiogroup", "aria-label": "Flavor" }, flavors.map(choice))),
      storageCard(storage, images),
    ),
    card("Server", h("div", "stack", settings, verdict)),
  );
  const element = form(fields, "Launch", launch, {
    cancel: h("a", { class: "button", href: href(["servers"]) }, "Cancel"),
  });
  if (can("jetbridge:servers:explain")) verdict.append(dryRun(element, signal));
  return element;
}

/** @param {string} text @param {string} password */
function userData(text, password) {
  if (text && password)
    throw new Error("Give a console password or user data, not both. Cloud-config has the key password for this.");
  const config = password && `#cloud-config\n${JSON.stringify({ password, chpasswd: { expire: false } })}\n`;
  const bytes = Array.from(new TextEncoder().encode(config || text), (byte) => String.fromCharCode(byte));
  return btoa(bytes.join("")) || undefined;
}

/** @param {Record<string, string>} values */
async function launch(values) {
  const { name, flavor, network, key, count, password, user_data, wait } = values;
  const { disks, hints } = storageRequest(values);
  const { server } = await send("POST", `${COMPUTE}/servers`, {
    server: {
      name: name.trim(),
      flavorRef: flavor,
      ...disks,
      networks: network ? [{ uuid: network }] : "none",
      security_groups: chosenGroups(values).map((id) => ({ name: id })),
      min_count: Number(count),
      key_name: key || undefined,
      user_data: userData(user_data, password),
    },
    "os:scheduler_hints": { ...hints, wait: wait?.trim() || undefined },
  });
  if (Number(count) > 1) location.assign(href(["servers"]));
  else
    location.assign(
      can("jetbridge:servers:journey") ? href(["journeys", server.id], { follow: 1 }) : href(["servers", server.id]),
    );
}
