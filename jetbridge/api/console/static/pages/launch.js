// The launch form.

import { fitBadge, flavorSummary, loadCapacity, noFlavors } from "../components/flavors.js";
import { byId, field, form, options } from "../components/forms.js";
import { live } from "../components/live.js";
import { card, code, empty, heading, hint, link } from "../components/ui.js";
import { COMPUTE, CONSOLE, can, get, send } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { href, remember } from "../lib/route.js";
import { dryRun } from "./launch-dry-run.js";

/** @returns {Promise<Named[]>} */
export const loadImages = async () => (await get(`${CONSOLE}/images`)).images;

/** @returns {Promise<[Capacity[], Named[], {networks: Named[]}, {keypairs: {keypair: Named}[]}]>} */
const load = () =>
  Promise.all([loadCapacity(), loadImages(), get(`${CONSOLE}/networks`), get(`${COMPUTE}/os-keypairs`)]);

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
function launchForm({ query, signal }, [flavors, images, { networks }, { keypairs }]) {
  if (!flavors.length) return card("Flavor", noFlavors());
  if (!images.length)
    return card(
      "Image",
      empty(
        "No images yet",
        "Upload one first:",
        code("openstack image create debian --disk-format qcow2 --file debian.qcow2"),
      ),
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
        on: { change: () => remember({ flavor: flavor.id }) },
      }),
      h("div", "", h("strong", "", flavor.name), hint(flavorSummary(flavor))),
      fitBadge(flavor),
    );
  const verdict = h("div", { role: "status" });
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
    field("Image", h("select", { name: "image" }, options(byId(images)))),
    h(
      "div",
      "columns",
      field("Network", h("select", { name: "network" }, options([...byId(networks), ["", "No network"]]))),
      field(
        "Key pair",
        h(
          "select",
          { name: "key" },
          options([...keypairs.map(({ keypair }) => [keypair.name, keypair.name]), ["", "No key pair"]]),
        ),
      ),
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
    card("Flavor", h("div", { class: "choices", role: "radiogroup", "aria-label": "Flavor" }, flavors.map(choice))),
    card("Server", h("div", "stack", settings, verdict)),
  );
  const element = form(fields, "Launch", launch, {
    cancel: h("a", { class: "button", href: href(["servers"]) }, "Cancel"),
  });
  if (can("jetbridge:servers:explain")) verdict.append(dryRun(element, signal));
  return element;
}

/** @param {Record<string, string>} values */
async function launch({ name, flavor, image, network, key, count, user_data }) {
  const bytes = Array.from(new TextEncoder().encode(user_data), (byte) => String.fromCharCode(byte));
  const { server } = await send("POST", `${COMPUTE}/servers`, {
    server: {
      name: name.trim(),
      flavorRef: flavor,
      imageRef: image,
      networks: network ? [{ uuid: network }] : "none",
      min_count: Number(count),
      key_name: key || undefined,
      user_data: btoa(bytes.join("")) || undefined,
    },
  });
  if (Number(count) > 1) location.assign(href(["servers"]));
  else
    location.assign(
      can("jetbridge:servers:journey") ? href(["journeys", server.id], { follow: 1 }) : href(["servers", server.id]),
    );
}
