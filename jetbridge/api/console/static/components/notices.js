// The most urgent notice, in a banner above every page, and the bell that counts them all.

import { can, get, OURS, send } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { href, current as route } from "../lib/route.js";
import { directButton } from "./forms.js";
import { icon } from "./icons.js";
import { live } from "./live.js";
import { happened } from "./sentences.js";
import { withCommands } from "./ui.js";

const NOTICES = `${OURS}/notices`;
/** These come first, in this order. Among the rest, the newest does. */
const URGENT = [
  "stop_warning",
  "access_ending",
  "crashed",
  "device_lost",
  "gpu_error",
  "unreachable",
  "wait_failed",
  "stopped",
  "started",
  "job_ended",
  "gpu_wanted",
  "disk_wanted",
];
/** These ask nothing of the reader, so only the bell shows them. */
const QUIET = ["rules_changed", "quota_changed", "volume_changed", "reachable", "resolved"];
const ON_SERVER_PAGE = ["stop_warning", "stopped", "crashed", "wait_failed", "unreachable", "job_ended", "given"];

/** @param {Record<string, unknown>} query @returns {Promise<NoticeView[]>} */
export const loadNotices = async (query) => (await get(NOTICES, query)).notices;

/** The title, as a link to the page of the notice's subject. @param {NoticeView} notice */
export const noticeLink = ({ title, path }) => h("a", { href: path }, title);

/** The sentence, and its advice while that applies. @param {NoticeView} notice */
export const noticeText = ({ sentence, current }) => [
  happened(sentence).map((part) => (typeof part === "string" ? withCommands(part) : part)),
  current && sentence.advice && ` ${sentence.advice}`,
];

/** Both stay empty without notices, and on an error, which the page itself reports. @param {AbortSignal} signal */
export function bellAndBanner(signal) {
  const bell = h("a", { class: "bell", href: href(["notices"]), title: "Notices" });
  /** @param {number} count */
  function ring(count) {
    bell.ariaLabel = count ? `Notices: ${count} current` : "Notices";
    fill(bell, icon("bell"), count > 0 && h("b", "", count > 99 ? "99+" : count));
  }
  async function load() {
    const notices = await loadNotices({ current: true }).catch(() => []);
    ring(notices.length);
    return route().segments[0] === "notices" ? null : mostUrgent(notices);
  }
  ring(0);
  const region = live(signal, load, banner, () => 60);
  addEventListener("hashchange", region.refresh, { signal });
  return [bell, h("div", "notice-bar", region)];
}

/** @param {NoticeView[]} notices */
function mostUrgent(notices) {
  const rank = (/** @type {NoticeView} */ { kind }) => (URGENT.includes(kind) ? URGENT.indexOf(kind) : URGENT.length);
  const due = (/** @type {NoticeView} */ each) => (each.kind === "stop_warning" && each.due_at) || "";
  const candidates = notices.filter((each) => !QUIET.includes(each.kind) && !isOnPage(each));
  return candidates.sort((a, b) => rank(a) - rank(b) || due(a).localeCompare(due(b)))[0] ?? null;
}

/** A server's page says by itself whose it is, why it is off, and when its turn ends. Fleet lists the faults. @param {NoticeView} notice */
function isOnPage({ server_id, kind, sentence, for_admins }) {
  if (for_admins) return (route().segments[0] ?? "fleet") === "fleet" && kind !== "inherited";
  const isOpen = route().segments.join("/") === `servers/${server_id}`;
  return isOpen && (ON_SERVER_PAGE.includes(kind) || "until" in sentence.fields);
}

/** @param {NoticeView | null} notice */
function banner(notice) {
  const tone = notice?.level === "info" ? "good" : "warn";
  return (
    notice &&
    h(
      "section",
      { class: tone, "aria-label": "Most urgent notice" },
      icon(tone),
      h("strong", "", noticeLink(notice)),
      h("p", "", noticeText(notice)),
      dismissButton("Dismiss", [notice]),
    )
  );
}

/** @param {string} label @param {NoticeView[]} notices */
export function dismissButton(label, notices) {
  const dismiss = () => send("POST", `${NOTICES}/dismiss`, { ids: notices.map((each) => each.id) });
  return can("jetbridge:notices:dismiss") && directButton(label, "", dismiss);
}
