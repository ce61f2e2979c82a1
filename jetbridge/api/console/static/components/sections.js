// The sections of the navigation, and the pages of the Admin section.

import { can, isOperator, session } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { href } from "../lib/route.js";
import { heading } from "./ui.js";

const adminPages = () =>
  Object.entries({
    flavors: can("os_compute_api:os-flavor-manage:create") && "Flavors",
    users: session.embedded.users && can("identity:list_users") && "Users",
    quotas: can("jetbridge:quotas:update") && "Quotas",
    start: can("jetbridge:hosts:list") && "First steps",
  }).filter(([, label]) => label);

/** Returns the id, label and first page of each section that the user may open. The first is the start page. */
export function sections() {
  const [admin] = adminPages();
  return Object.entries({
    ...(isOperator() ? { fleet: "Fleet", servers: "Servers" } : { servers: "Servers", fleet: "Capacity" }),
    queue: can("jetbridge:queue:list") && "Queue",
    volumes: session.embedded.volumes && "Volumes",
    network: session.embedded.routed && "Network",
    images: session.embedded.images && "Images",
    journeys: can("jetbridge:servers:journey") && "Journeys",
    usage: can("jetbridge:usage") && "Usage",
    admin: admin && "Admin",
    learn: "Learn",
  }).flatMap(([id, label]) => (label ? { id, label, path: id === "admin" ? admin[0] : id } : []));
}

/** @param {string} title @param {Parameters<typeof heading>[1]} parts */
export const adminHeading = (title, parts) => [
  heading(title, parts),
  h(
    "nav",
    { class: "tabs", "aria-label": "Admin pages" },
    adminPages().map(([path, label]) =>
      h("a", { href: href([path]), "aria-current": label === title && "page" }, label),
    ),
  ),
];
