// What needs an admin's attention now: the faults of `jetbridge status` and of some notices, each with its next step.

import { can, get, OURS } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { counted, sum, withLocalTimes } from "../lib/format.js";
import { icon } from "./icons.js";
import { live } from "./live.js";
import { loadNotices, noticeLink, noticeText } from "./notices.js";
import { happened } from "./sentences.js";
import { badge, card, link, manualLink, withCommands } from "./ui.js";

/** @typedef {[Tone, Child, ...Child[]]} Item its tone, its title and its details */

const SHOWN = 5;
const NAMED = 5;
const ONLY_IN_NOTICES = ["gpus_left", "left_gpu_wanted", "inherited", "card_errors"];

/** @param {AbortSignal} signal */
export const attentionCard = (signal) =>
  can("jetbridge:status") &&
  live(
    signal,
    () => Promise.all([get(`${OURS}/status`), loadNotices({ current: true }).catch(() => [])]),
    render,
    () => 60,
  );

/** @param {[StatusView, NoticeView[]]} loaded */
function render([status, notices]) {
  const ofStatus = [ofHosts, ofGpus, ofBackups, ofService].flatMap((find) => [...find(status)]);
  const found = [...ofNotices(notices), ...ofStatus];
  const items = [...found.filter(([tone]) => tone === "bad"), ...found.filter(([tone]) => tone !== "bad")].map(item);
  const more = items.splice(SHOWN);
  const list = [
    items.length > 0 && h("ul", "attention", items),
    more.length > 0 && h("details", "folded", h("summary", "", `${more.length} more`), h("ul", "attention", more)),
  ];
  return card("Needs attention", list, !items.length && badge("Nothing", "good"));
}

/** @param {Item} found */
function item([tone, title, ...details]) {
  const text = details.map((each) => (typeof each === "string" ? withCommands(withLocalTimes(each)) : each));
  return h("li", tone, icon("warn"), h("div", "", h("strong", "", title), h("div", "hint", text)));
}

/** @param {string[]} names @param {number} all */
const some = (names, all = names.length) =>
  names.slice(0, NAMED).join(", ") + (all > NAMED ? ` and ${all - NAMED} more` : "");

/** @param {string} host */
const hostLink = (host) => link(host, ["hosts", host]);

/** @param {NoticeView[]} notices @returns {Generator<Item>} */
function* ofNotices(notices) {
  for (const each of notices)
    if (ONLY_IN_NOTICES.includes(each.kind)) yield ["warn", noticeLink(each), noticeText(each)];
}

/** @param {StatusView} status @returns {Generator<Item>} */
function* ofHosts(status) {
  const { hosts, down_hosts, links, space } = status;
  if (hosts.down) {
    const title = hosts.down === 1 ? "A host is down" : `${hosts.down} hosts are down`;
    const text = `No server can start or stop on ${some(down_hosts, hosts.down)}.`;
    yield ["bad", link(title, ["fleet"], { state: "down" }), text];
  }
  for (const { low, host, use, text } of space.file_systems)
    if (low) yield ["bad", "A disk is nearly full", `${host ?? use}: ${text}`];
  for (const [host, count] of Object.entries(status.paused_on_full_disk))
    yield ["bad", ["A full disk has paused servers on ", hostLink(host)], `Free space to resume ${count}.`];
  const problems = {
    "Device discovery fails on ": status.probe_errors,
    "The report to Placement fails on ": status.report_errors,
    "Guests are cut off on ": status.network_problems,
    "The helper fails on ": status.helper_problems,
    "The agent is not served on ": links.problems,
  };
  for (const [title, byHost] of Object.entries(problems))
    for (const [host, text] of Object.entries(byHost)) yield ["bad", [title, hostLink(host)], text];
  for (const [host, address] of Object.entries(links.duplicates))
    yield ["bad", ["A second machine has the credential of ", hostLink(host)], `It is at ${address}, and is refused.`];
  if (status.unfiltered_network) yield ["bad", "New servers get an unfiltered network", status.unfiltered_network];
  for (const { host, error } of status.failed_hosts) yield ["warn", ["A start failed on ", hostLink(host)], error];
}

/** @param {StatusView} status @returns {Generator<Item>} */
function* ofGpus({ conditions, other_devices, suspect_cards, idle_gpus, flavor_problems, servers }) {
  const { ok, cleaning, disabled, accelerator, ...faults } = conditions;
  const faulty = sum([...Object.values(faults), ...Object.values(other_devices).map((each) => each.faulty ?? 0)]);
  if (faulty) {
    const title = link(counted(faulty, "faulty device"), ["fleet"], { state: "faulty" });
    yield ["bad", title, "See ", manualLink("Handle a bad device", "how-to/bad-devices.md"), "."];
  }
  for (const { host, address } of suspect_cards)
    yield ["warn", link("A card is suspect after a failed start", ["hosts", host]), `${host}: ${address}`];
  for (const each of idle_gpus)
    yield ["warn", "A GPU is free while a request waits", happened(each), ` ${each.advice}`];
  for (const { code, location, cause, fix } of flavor_problems) {
    const ofHost = code === "flavor.missing" || code === "flavor.too-large";
    const title = link(ofHost ? "The flavors leave GPUs unused" : "A flavor can no longer start", ["flavors"]);
    yield ["warn", title, `${location.replace(/^flavor /, "")}: ${cause}. To fix this, ${fix}.`];
  }
  if (servers.error) {
    const title = link(counted(servers.error, "failed server"), ["servers"], { status: "ERROR" });
    yield ["warn", title, "A server's page says why it failed."];
  }
}

/** @param {StatusView} status @returns {Generator<Item>} */
function* ofBackups({ backups: { enabled, overdue, failed, night_error, on_own_disk, repository, recent_hours } }) {
  if (!enabled) {
    const how = manualLink("Set up the nightly backup", "how-to/backup.md");
    yield ["warn", "No backup is set up", "A failed disk would lose its servers and volumes. ", how, "."];
    return;
  }
  const names = overdue.first.map(({ kind, name, id }) =>
    kind === "control-plane" ? "the control plane" : name || id,
  );
  const advice = "See `journalctl -u jetbridge-backup`.";
  if (overdue.count)
    yield ["bad", `No backup in the last ${recent_hours} hours`, `Of ${some(names, overdue.count)}. ${advice}`];
  if (on_own_disk) {
    const fix = "Name another disk with `jetbridge backups setup`.";
    yield ["bad", "The backups are on the disk that they protect", `${on_own_disk} would be lost with it. ${fix}`];
  }
  if (repository.damage) yield ["bad", "The backups are damaged", repository.damage];
  const error = night_error ?? failed.first[0]?.error ?? repository.check_error ?? repository.retention_error;
  if (error) yield ["warn", "The last backup had an error", error];
}

/** @param {StatusView} status @returns {Generator<Item>} */
function* ofService({ services, placement, certificate, channels, restarts_due, other_versions, unrecorded_disks }) {
  for (const { binary, host, state } of services)
    if (state === "down") yield ["bad", `${binary} is down`, `On ${host}.`];
  if (placement.error) yield ["bad", "Placement does not respond", placement.error];
  if (certificate?.warning) yield ["bad", "The certificate must be renewed", certificate.warning];
  for (const { name, error } of channels) if (error) yield ["bad", `Notices do not reach ${name}`, error];
  const [due, differing] = [Object.keys(restarts_due), other_versions.map((each) => each.host)];
  if (due.length) yield ["warn", "A restart is due", `An update has replaced code on ${some(due)}.`];
  if (differing.length) yield ["warn", "Services have different versions", `See ${some(differing)}.`];
  if (unrecorded_disks)
    yield ["warn", `No record of ${counted(unrecorded_disks, "disk")}`, "After a restore, run `jetbridge adopt`."];
}
