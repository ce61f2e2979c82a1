// The project's quotas and their use.

import { can, get, OURS, session } from "../lib/api.js";
import { decimal, size } from "../lib/format.js";
import { meter } from "./devices.js";
import { live } from "./live.js";
import { card, hint, table } from "./ui.js";

/** @type {Record<string, string>} */
const NAMES = {
  instances: "Servers",
  cores: "vCPUs",
  ram: "Memory",
  image_size_total: "Image storage",
  volumes: "Volumes",
  snapshots: "Volume snapshots",
  gigabytes: "Volume storage in GiB",
  root_disk_growth: "Growth of root disks in GiB",
  floatingip: "Floating IPs",
  security_group: "Security groups",
  security_group_rule: "Security group rules",
  port: "Ports",
};

/** @param {QuotaView} quota */
export const plainName = ({ resource, models, aliases }) =>
  models.join(", ") || aliases.join(", ") || (NAMES[resource] ?? resource);

/** Two rows can name the same model, so a device's has the API's names too. @param {QuotaView} quota */
export function resourceName(quota) {
  const { resource, models, aliases } = quota;
  const others = models.length ? [...aliases, resource] : aliases.length ? [resource] : [];
  return [plainName(quota), others.length > 0 && hint([...new Set(others)].join(" · "))];
}

/** @param {QuotaView} quota @param {number} value */
export const amount = ({ unit }, value) => (unit ? size(value) : decimal(value));

/** Shows nothing for a project without limits. @param {AbortSignal} signal */
export function quotaCard(signal) {
  /** @param {QuotaList} data */
  function render({ quotas }) {
    const rows = quotas.flatMap((quota) => {
      const { limit, used } = quota;
      return limit < 0 || used === null
        ? []
        : [[resourceName(quota), [`${amount(quota, used)} of ${amount(quota, limit)}`, meter(used, limit)]]];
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
