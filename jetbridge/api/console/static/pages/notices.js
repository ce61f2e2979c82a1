// The user's notices, current and earlier.

import { live } from "../components/live.js";
import { loadNotices, noticeLink, noticeText } from "../components/notices.js";
import { badge, card, empty, heading, hint, PAGE, pager, table } from "../components/ui.js";
import { h } from "../lib/dom.js";
import { time } from "../lib/format.js";

/** @param {Visit} visit */
export default function noticesPage({ query, signal }) {
  const offset = Math.max(0, Math.floor(Number(query.get("offset"))) || 0);

  /** @param {NoticeView[]} notices */
  function history(notices) {
    if (!notices.length)
      return empty("You have no notices", "You get one when your turn comes, and before your server is stopped.");
    const rows = notices
      .slice(offset, offset + PAGE)
      .map((each) => [
        time(each.created_at),
        [h("strong", "", noticeLink(each)), hint(noticeText(each))],
        each.current ? badge("Current", each.level === "info" ? "good" : "warn") : badge("Past", "quiet"),
      ]);
    return [table(["Time", "Notice", "State"], rows), pager(offset, notices.length > offset + PAGE)];
  }

  return [
    heading("Notices", { text: "What has happened to your servers and reservations." }),
    card(
      "Last 30 days",
      live(
        signal,
        () => loadNotices({}),
        history,
        () => 60,
      ),
    ),
  ];
}
