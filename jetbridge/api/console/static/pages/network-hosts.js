// What an admin decides for the routed network: the offered floating IPs, and what guests may reach.

import { changeButton, deleteButton, field, number, select } from "../components/forms.js";
import { live } from "../components/live.js";
import { actions, card, hint, mono, table } from "../components/ui.js";
import { can, get, OURS, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";

const PATH = `${OURS}/network`;
const UPDATE = "jetbridge:network:update";

/** @param {string | number} first @param {string | number} last */
const span = (first, last) => (first === last ? `${first}` : `${first}–${last}`);

/** @param {string} name @param {Record<string, unknown>} [more] */
const text = (name, more) => h("input", { name, maxlength: 255, autocomplete: "off", ...more });

/** @param {AbortSignal} signal */
export const hostAccess = (signal) =>
  can("jetbridge:network:show") &&
  live(
    signal,
    () => get(PATH),
    ({ offers, allowances, destinations }) => [
      destinationsCard(destinations),
      allowancesCard(allowances),
      can(UPDATE) && offersCard(offers),
    ],
  );

/** @param {HostAllowanceView | DestinationView} entry */
const sourcePorts = ({ privileged_ports }) => (privileged_ports ? "All" : "Above 1023");

const sourcePortsField = () =>
  field(
    "Source ports",
    select("ports", [
      ["", "Above 1023"],
      ["all", "All"],
    ]),
    "With all, an NFS server trusts guests like their host.",
  );

const projectField = () => field("Project", select("project", [["", "All"], ...Object.entries(session.projects)]));

/** @param {DestinationView[]} destinations */
function destinationsCard(destinations) {
  const rows = destinations.map((each) => [
    [mono(each.target), hint(each.description)],
    each.project ?? "All",
    sourcePorts(each),
    actions(can(UPDATE) && deleteButton(each.target, "Its open connections end.", url(PATH, "destinations", each.id))),
  ]);
  const fields = () => [
    field("Destination", text("target", { required: true }), "An address, a prefix, internet, lan or everything."),
    projectField(),
    sourcePortsField(),
    field("Description (optional)", text("description")),
  ];
  /** @param {Record<string, string>} values */
  const allow = ({ target, project, ports, description }) =>
    send("POST", `${PATH}/destinations`, {
      target: target.trim(),
      project: project || null,
      privileged_ports: ports === "all",
      description,
    });
  return card(
    "Destinations that guests may reach",
    rows.length ? table(["Destination", "Project", "Source ports", ""], rows) : hint("Guests have no outbound access."),
    can(UPDATE) && changeButton("Allow destination", "", fields, allow, "Allow"),
  );
}

/** @param {HostAllowanceView[]} allowances */
function allowancesCard(allowances) {
  const rows = allowances.map((each) => {
    const { id, protocol, port_min, port_max, all_hosts, host, project, description } = each;
    const service = `${protocol.toUpperCase()} ${span(port_min, port_max)}`;
    return [
      [service, hint(description)],
      all_hosts ? "All" : (host ?? "One"),
      project ?? "All",
      sourcePorts(each),
      actions(can(UPDATE) && deleteButton(service, "Guests can no longer reach it.", url(PATH, "allowances", id))),
    ];
  });
  const fields = () => [
    field(
      "Protocol",
      select("protocol", [
        ["tcp", "TCP"],
        ["udp", "UDP"],
      ]),
    ),
    field("Port", number("port", 2049, { max: 65535 })),
    field("Host (optional)", text("host"), "Without one, every host and controller."),
    projectField(),
    sourcePortsField(),
    field("Description (optional)", text("description")),
  ];
  /** @param {Record<string, string>} values */
  const allow = ({ protocol, port, host, project, ports, description }) =>
    send("POST", `${PATH}/allowances`, {
      protocol,
      port_min: port,
      port_max: port,
      host: host.trim() || null,
      project: project || null,
      privileged_ports: ports === "all",
      description,
    });
  return card(
    "Host services that guests may reach",
    rows.length ? table(["Service", "Host", "Project", "Source ports", ""], rows) : hint("Only DHCP and DNS."),
    can(UPDATE) && changeButton("Allow service", "", fields, allow, "Allow"),
  );
}

/** @param {FloatingOffer[]} offers */
function offersCard(offers) {
  const rows = offers.map(({ id, network, ranges, size, free }) => {
    const addresses = ranges.map(({ first, last }) => span(first, last)).join(", ");
    return [
      mono(addresses),
      network,
      `${free} of ${size}`,
      actions(deleteButton(addresses, "Projects can no longer get them.", url(PATH, "offers", id), "Withdraw")),
    ];
  });
  const fields = () => [
    hint("No other machine may use them, and the LAN's DHCP server must not lease them."),
    field("First address", text("first", { required: true })),
    field("Last address", text("last", { required: true })),
    field("Prefix of the LAN (optional)", text("subnet"), "Without one, as the hosts report it."),
  ];
  /** @param {Record<string, string>} values */
  const offer = ({ first, last, subnet }) =>
    send("POST", `${PATH}/offers`, { first: first.trim(), last: last.trim(), subnet: subnet.trim() || null });
  return card(
    "Offered floating IPs",
    rows.length ? table(["Addresses", "Pool", "Free", ""], rows) : hint("None is offered."),
    changeButton("Offer addresses", "", fields, offer, "Offer"),
  );
}
