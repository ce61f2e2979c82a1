// What remains to be done before the first server runs.

import { COMPUTE, CONSOLE, can, get, OURS, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { launchButton, loadCapacity } from "./flavors.js";
import { addImageButton, loadImages } from "./images.js";
import { addKey, loadKeys } from "./keys.js";
import { live, refreshAll } from "./live.js";
import { badge, button, card, hint, linkButton, mono } from "./ui.js";

const hasServer = async () =>
  (await get(`${COMPUTE}/servers`, { limit: 1, all_tenants: can("os_compute_api:servers:index:get_all_tenants") }))
    .servers.length > 0;

const RULE_KEYS = ["jetbridge:wait", "jetbridge:time_limit", "jetbridge:idle_limit"];

async function hasRules() {
  /** @type {{flavors: {extra_specs: Record<string, string>}[]}} */
  const { flavors } = await get(`${COMPUTE}/flavors/detail`, { is_public: "None" });
  return flavors.some(({ extra_specs }) => RULE_KEYS.some((key) => key in extra_specs));
}

async function progress() {
  const admin = can("jetbridge:hosts:list");
  const [devices, flavors, images, keys, server, users, rules] = await Promise.all([
    admin && get(`${CONSOLE}/fleet`).then(({ models }) => models.length > 0),
    admin && loadCapacity().then((all) => all.some((each) => Object.keys(each.models).length > 0)),
    loadImages().then((all) => all.some((each) => !each.builtin)), // the built-in one has no operating system
    loadKeys().then((all) => all.length > 0),
    hasServer(),
    managesUsers() && get(`${OURS}/users`).then(({ users }) => users.length > 1),
    admin && hasRules(),
  ]);
  return { admin, devices, flavors, images, keys, server, users, rules };
}

const managesUsers = () => session.embedded.users && can("identity:list_users");

/** @param {boolean} done @param {string} title @param {Child} help @param {Child} [action] */
const step = (done, title, help, action) =>
  h("li", "spread", h("div", "", h("strong", "", title), hint(help)), done ? badge("Done", "good") : action);

/** @param {Awaited<ReturnType<typeof progress>>} done */
function checklist({ admin, devices, flavors, images, keys, server, users, rules }) {
  const steps = [
    admin &&
      step(devices, "Offer a GPU", [mono("jetbridge scan"), " on the host lists its devices and what each one needs."]),
    admin &&
      step(
        flavors,
        "Create a GPU flavor",
        "A flavor is a server size with its GPUs.",
        linkButton("Open flavors", ["flavors"]),
      ),
    (admin || !images) &&
      step(images, "Add an image", "Servers start from a cloud image, such as Debian's.", addImageButton()),
    step(
      keys,
      "Add your SSH key",
      "A server receives the key when it is launched. If you have none, the launch form creates one.",
      button("Add SSH key", () => addKey(refreshAll)),
    ),
    step(server, "Launch a server", "Its page then shows how to connect.", launchButton()),
    managesUsers() &&
      step(
        users,
        "Invite a colleague",
        ["For access from other machines, first run ", mono("jetbridge init --listen ADDRESS"), " on the host."],
        linkButton("Open users", ["users"]),
      ),
    admin &&
      step(
        rules,
        "Set rules for turns",
        [
          "Optional: a flavor's time limit and idle limit free its GPUs for the queue. With ",
          mono("jetbridge allow"),
          ", members can also extend turns, grow disks and book GPUs ahead.",
        ],
        linkButton("Set rules", ["flavors"]),
      ),
  ];
  return h("ol", "list steps", steps);
}

/** @param {AbortSignal} signal */
export const firstSteps = (signal) => live(signal, progress, checklist);

/** The list for the start page, until the user can see a server or hides it. @param {AbortSignal} signal */
export function firstStepsCard(signal) {
  const hidden = `jetbridge.first-steps.${session.user_id}`;
  function hide() {
    localStorage.setItem(hidden, "hidden");
    refreshAll();
  }
  return (
    can("os_compute_api:servers:create") &&
    live(
      signal,
      async () => !localStorage.getItem(hidden) && !(await hasServer()) && progress(),
      (done) => done && card("First steps", checklist(done), button("Hide", hide, "small")),
      (done) => (done ? 10 : 0),
    )
  );
}
