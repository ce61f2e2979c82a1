// A server's time limit, its extension, and the limit that an admin sets for it.

import { STATED } from "../components/durations.js";
import { releasesOnStop } from "../components/flavors.js";
import { dialog, editButton, field } from "../components/forms.js";
import { jobWarning } from "../components/job-warning.js";
import { refreshAll, watched } from "../components/live.js";
import { button, mono, notice } from "../components/ui.js";
import { can, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { soon, time, typedDuration } from "../lib/format.js";

export const EXTEND = "jetbridge:servers:extend";
const SOON_MS = 3_600_000;
const OWN_LIMIT = "jetbridge:time_limit_seconds";

/** @param {Server} server */
export const limitButton = (server) =>
  can("jetbridge:servers:time_limit") &&
  editButton(
    "Set time limit",
    server.name,
    () => get(url(OURS, "servers", server.id, "deadline")),
    async ({ own_limit_seconds }) => [
      await jobWarning(server.id, "turn", "It is interrupted if it still runs at the new deadline."),
      field(
        "Limit",
        h("input", { name: "limit", value: typedDuration(own_limit_seconds) }),
        "For example 8h or 2d, from now and from each later claim of its devices. The server is then stopped and released. Leave it empty for no limit but the flavor's.",
      ),
    ],
    ({ limit }) => send("PUT", url(OURS, "servers", server.id, "deadline"), { limit: limit.trim() || null }),
    "Set time limit",
  );

/** @param {Server} server @param {AbortSignal} signal */
export function deadlineNotice(server, signal) {
  const path = url(OURS, "servers", server.id, "deadline");
  /** @param {DeadlineView} limit */
  function render({ deadline, latest, reservation_end }) {
    function extend() {
      const input = field("Extend by", h("input", { name: "extend", value: "1h", required: true }), [
        "For example 30m, 8h or 2d.",
        latest && [" Members can extend it until ", time(latest), "."],
      ]);
      dialog(`Extend: ${server.name}`, input, "Extend", (values) => send("POST", path, values).then(refreshAll));
    }
    const mayExtend = can(EXTEND) && (latest !== deadline || can(`${EXTEND}:beyond_max`));
    const hasOwnMaximum = server[OWN_LIMIT] || server.flavor.extra_specs?.["jetbridge:time_limit_max"];
    const needsChoice = can(EXTEND) && !mayExtend && !hasOwnMaximum;
    const tone = (/** @type {string} */ end) => (Date.parse(end) - Date.now() < SOON_MS ? "warn" : "info");
    if (reservation_end && !(deadline && deadline < reservation_end))
      return notice(tone(reservation_end), "This server runs in a reservation", [
        "It will be stopped ",
        soon(reservation_end, true),
        ", when that ends. Its disk is kept.",
      ]);
    return (
      deadline &&
      notice(
        tone(deadline),
        "This server has a time limit",
        [
          `It will be ${releasesOnStop(server) || server[OWN_LIMIT] || server[STATED] ? "stopped" : "shelved"} `,
          soon(deadline, true),
          ". Its GPUs then become free for others, and its disk is kept.",
          needsChoice && [" An administrator can let you extend it, with ", mono("jetbridge allow extend"), "."],
        ],
        mayExtend && button("Extend", extend),
      )
    );
  }
  return can("jetbridge:servers:show") && watched(signal, () => get(path), render);
}
