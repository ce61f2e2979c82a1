// The launch form.

import { durationField, statedIn } from "../components/durations.js";
import { fitBadge, flavorLimits, flavorSummary, loadCapacity, noFlavors } from "../components/flavors.js";
import { checkbox, field, form, number, options, shownFor } from "../components/forms.js";
import { addImageButton, imageChoices, loadImages } from "../components/images.js";
import { loadKeys } from "../components/keys.js";
import { live } from "../components/live.js";
import { chosenGroups, groupBoxes, loadGroups, loadNetworks, networkChoices } from "../components/network.js";
import { keepPassword, showPasswordOfAll } from "../components/passwords.js";
import { loadRecipes, recipeFields, recipeProperties } from "../components/recipes.js";
import { serversNamed } from "../components/servers.js";
import { card, empty, heading, hint, link } from "../components/ui.js";
import { COMPUTE, can, get, isOperator, OURS, send, session } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { duration, shortDuration } from "../lib/format.js";
import { href, remember } from "../lib/route.js";
import { checkTimes, dryRun } from "./launch-dry-run.js";
import { imageField } from "./launch-image.js";
import { loginFields, userData } from "./launch-login.js";
import { bootVolumes, loadStorage, storageFields, storageRequest } from "./launch-storage.js";
import { userDataField } from "./launch-user-data.js";
import { commandField, jobRequest, resumeField } from "./server-job.js";

/** An admin can also choose the private flavors of other projects. @returns {Promise<Omit<LaunchOptions, "flavors"> & {flavors: import("./launch-image.js").Offer[]}>} */
async function loadOptions() {
  const [offered, all] = await Promise.all([get(`${OURS}/launch-options`), isOperator() && loadCapacity()]);
  /** @param {FlavorCapacity} flavor */
  const withImages = (flavor) => offered.flavors.find((/** @type {Named} */ each) => each.id === flavor.id) ?? flavor;
  return { ...offered, flavors: all ? all.map(withImages) : offered.flavors };
}

const load = () =>
  Promise.all([
    loadOptions(),
    loadImages(),
    loadRecipes(),
    loadKeys(),
    loadStorage(),
    session.embedded.routed ? loadGroups() : [],
    loadNetworks(),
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
function launchForm({ query, signal }, [offered, images, recipes, keys, storage, groups, networks]) {
  const { flavors, defaults } = offered;
  if (!flavors.length) return card("Flavor", noFlavors());
  if (!images.length)
    return card(
      "Image",
      empty("No images yet", "A server starts from a cloud image, such as Debian's.", addImageButton("primary")),
    );
  const chosen =
    flavors.find((each) => [each.id, each.name].includes(query.get("flavor") ?? "")) ??
    flavors.find((each) => each.id === defaults.flavor) ??
    flavors.find((each) => each.fits) ??
    flavors[0];
  /** @param {FlavorCapacity} flavor */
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
          // This runs before the form's listener, whose dry run reads the wait.
          input() {
            remember({ flavor: flavor.id });
            adaptTo(flavor);
          },
        },
      }),
      h("div", "", h("strong", "", flavor.name), hint(flavorSummary(flavor)), hint(flavorLimits(flavor))),
      fitBadge(flavor),
    );
  const wait = h("input", { name: "wait", autocomplete: "off" });
  const waitHelp = h("span", "");
  const software = recipeFields(recipes);
  const listed = images.filter((each) => !each.hidden || each.id === query.get("image"));
  const sources = [...imageChoices(listed), ...bootVolumes(storage.volumes)];
  const fallback = listed.find((each) => !each.iso)?.id;
  const image = imageField(sources, offered.images, query.get("image"), fallback, software.forNewServer);
  let isWaitEdited = false;
  wait.addEventListener("input", () => {
    isWaitEdited = true;
  });
  /** @param {FlavorCapacity} flavor */
  function adaptTo(flavor) {
    const { waits, max_wait_seconds } = flavor;
    wait.disabled = !max_wait_seconds;
    if (!isWaitEdited) wait.value = max_wait_seconds && !waits ? shortDuration(max_wait_seconds) : "";
    wait.placeholder = waits ? shortDuration(max_wait_seconds) : "0";
    waitHelp.textContent = max_wait_seconds
      ? `If nothing is free, the server waits this long for its turn: up to ${duration(max_wait_seconds)}, or 0 to fail at once.`
      : "An administrator has forbidden waiting for this flavor.";
    image.forFlavor(flavor);
  }
  adaptTo(chosen);
  const verdict = h("div", { role: "status" });
  const login = loginFields(keys);
  const routed = networks.find((each) => each.routed);
  const network = h(
    "select",
    { name: "network" },
    options([...networkChoices(networks), ["", "No network"]], defaults.network),
  );
  // A key or a password that the form makes up is never folded away.
  const hasNewSecret = login.isNew();
  const defaultsLine = h("span", "hint");
  const more = h(
    "details",
    "folded",
    h("summary", "", "More options", defaultsLine),
    h(
      "div",
      "stack",
      h("div", "columns", image.field, field("Number of servers", number("count", 1, { max: 1000 }))),
      software,
      !hasNewSecret && h("div", "columns", login.fields),
      h("div", "columns", durationField(), field("Wait for busy GPUs (optional)", wait, waitHelp)),
      commandField("Job (optional)", false),
      resumeField(),
      checkbox("without_gpus", "Boot without the GPUs and take no turn, to install and upload first"),
      storageFields(storage, images),
      field("Network", network),
      routed &&
        groups.length > 1 &&
        shownFor(network, routed.id, [
          hint("Security groups. If you choose none, the server gets the group default."),
          groupBoxes(groups, (group) => group.name === "default"),
        ]),
      userDataField(),
    ),
  );
  more.addEventListener("invalid", () => Object.assign(more, { open: true }), { capture: true });
  const fields = [
    field(
      "Name",
      h("input", { name: "name", required: true, maxlength: 255, autocomplete: "off", value: query.get("name") }),
    ),
    h("fieldset", "choices", h("legend", "", "GPU and size"), flavors.map(choice)),
    image.remarks,
    software.licences,
    hasNewSecret && h("div", "columns", login.fields),
    login.advice,
    more,
    verdict,
  ];
  const element = form(fields, "Launch", (values) => launch(values, login.keyName), {
    cancel: h("a", { class: "button", href: href(["servers"]) }, "Cancel"),
  });
  element.classList.add("card", "launch");
  const summarise = () => fill(defaultsLine, foldedChoices(more));
  element.addEventListener("input", summarise);
  more.addEventListener("toggle", summarise);
  summarise();
  if (can("jetbridge:servers:explain")) verdict.append(dryRun(element, signal));
  return element;
}

/** Says what the closed fold holds: the image, the software and the key. @param {HTMLElement} fold */
function foldedChoices(fold) {
  const chosen = (/** @type {string} */ name) => fold.querySelector(`[name=${name}] :checked`)?.textContent;
  const software = [...fold.querySelectorAll("[name^=recipe]:checked + span")].map(
    (each) => each.firstChild?.textContent,
  );
  return [chosen("image"), ...software, chosen("key") && `SSH key: ${chosen("key")}`].filter(Boolean).join(" · ");
}

/** @param {Record<string, string>} values @param {() => Promise<string | undefined>} keyName */
async function launch(values, keyName) {
  const { flavor, network, count, password, user_data, wait, command } = values;
  const name = values.name.trim();
  if (Number(count) === 1 && (await serversNamed(name)).length)
    throw new Error(`The project already has a server named ${name}. Choose another name, or delete that server.`);
  if (values.resume && !command) throw new Error("Only a job can resume. Enter its command, or untick Resume.");
  await checkTimes(values);
  const { disks, hints } = storageRequest(values);
  const { server } = await send("POST", `${COMPUTE}/servers`, {
    server: {
      name,
      flavorRef: flavor,
      ...disks,
      networks: network ? [{ uuid: network }] : "none",
      security_groups: chosenGroups(values).map((id) => ({ name: id })),
      min_count: Number(count),
      metadata: recipeProperties(values),
      user_data: userData(user_data, password),
      key_name: await keyName(),
    },
    "os:scheduler_hints": { ...hints, wait: wait?.trim() || undefined },
    "jetbridge:job": command ? jobRequest(values) : undefined,
    "jetbridge:duration": statedIn(values),
    "jetbridge:without_gpus": values.without_gpus ? true : undefined,
  });
  keepPassword(server.id, password);
  if (Number(count) > 1) {
    addEventListener("hashchange", () => showPasswordOfAll(server.id, name), { once: true });
    location.assign(href(["servers"]));
  } else
    location.assign(
      can("jetbridge:servers:journey") ? href(["journeys", server.id], { follow: 1 }) : href(["servers", server.id]),
    );
}
