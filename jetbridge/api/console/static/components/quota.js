// The project's quotas and their use.

import { can, get, OURS, session } from "../lib/api.js";
import { decimal, size } from "../lib/format.js";
import { meter } from "./devices.js";
import { live } from "./live.js";
import { card, hint, table } from "./ui.js";

/** @typedef {{resource: string, limit: number, used: number | null, unit: string | null, aliases: string[]}} Quota */

/** Shows nothing for a project without limits. @param {AbortSignal} signal */
export function quotaCard(signal) {
  /** @param {{quotas: Quota[]}} data */
  function render({ quotas }) {
    const rows = quotas.flatMap(({ resource, limit, used, unit, aliases }) => {
      const shown = unit ? size : decimal;
      return limit < 0 || used === null
        ? []
        : [
            [
              [resource, hint(aliases.join(", "))],
              [`${shown(used)} of ${shown(limit)}`, meter(used, limit)],
            ],
          ];
    });
    return rows.length > 0 && card(`Quotas of project ${session.project}`, table(["Resource", "In use"], rows));
  }
  return (
    can("jetbridge:quotas:show") &&
    live(
      signal,
      () => get(`${OURS}/quotas`),
      render,
      () => 30,
    )
  );
}
