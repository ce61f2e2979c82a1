// The map of the services, on which journeys and the Learn page draw their paths.

import { fill, h, svg } from "../lib/dom.js";
import { icon } from "./icons.js";

/** @typedef {{from: string, to: string}} Edge */
/** @typedef {Edge & {label: string, tone: string}} Highlight */

/** @type {Record<string, {name: string, at: number[], job: string}>} */
const SERVICES = {
  client: {
    name: "Client",
    at: [0, 1],
    job: "The openstack command, an SDK or this console. It names a flavor, never a device.",
  },
  api: {
    name: "API",
    at: [1, 1],
    job: "Checks the request, translates the flavor into device requests and stores them.",
  },
  conductor: {
    name: "Conductor",
    at: [2, 1],
    job: "Coordinates the build. It asks for a host and retries elsewhere if that host fails.",
  },
  scheduler: {
    name: "Scheduler",
    at: [2, 0],
    job: "Filters and ranks the hosts by their pools of free devices. It consumes no device.",
  },
  placement: {
    name: "Placement",
    at: [3, 0],
    job: "Counts the resources of each provider and records each server's allocation.",
  },
  compute: {
    name: "Compute",
    at: [3, 1],
    job: "The agent on each host. It claims specific devices, builds the guest and undoes failed builds.",
  },
  libvirt: {
    name: "libvirt",
    at: [4, 1],
    job: "Runs the guest from its XML and passes each <hostdev> to QEMU through VFIO.",
  },
  accelerator: {
    name: "Accelerator",
    at: [2, 2],
    job: "Cyborg or the embedded service. It owns its devices and binds them to accelerator requests.",
  },
  network: {
    name: "Network",
    at: [3, 2],
    job: "Neutron or the embedded service. It binds ports, including those of SR-IOV functions.",
  },
  volume: {
    name: "Volumes",
    at: [1, 2],
    job: "Cinder or the embedded service. It records which server has each volume, and how the host reaches it.",
  },
};

/** Parses "a>b c>d". @param {string} text @returns {Edge[]} */
export const edges = (text) => [...text.matchAll(/(\w+)>(\w+)/g)].map(([, from, to]) => ({ from, to }));

const WIRES = edges(
  "client>api api>conductor conductor>scheduler scheduler>placement conductor>compute compute>libvirt compute>placement conductor>accelerator compute>network conductor>volume",
);
const [WIDTH, HEIGHT, MARGIN] = [92, 64, 8];
const NARROW = matchMedia("(max-width: 720px)");

/** Returns the service of a hop's source or target, such as "compute:gpu1". @param {string} name */
export const serviceOf = (name) => (name === "neutron" ? "network" : name.split(":")[0]);

/** @param {string} name */
export const serviceName = (name) => SERVICES[serviceOf(name)]?.name ?? name;

export const jobPanel = () => h("p", { class: "job", role: "status" }, "Select a service to see its job.");

/** @param {HTMLElement} panel shows the job of the selected service @param {boolean} upright */
export function serviceMap(panel, upright = NARROW.matches) {
  /** @param {number[]} at */
  const centre = ([along, across]) => (upright ? [across * 124, along * 108] : [along * 176, across * 112]);

  /** Returns the line between the borders of two services. It bends around any service in between. @param {Edge} edge */
  function line({ from, to }) {
    const [a, b] = [SERVICES[from].at, SERVICES[to].at];
    const far = Math.abs(a[0] - b[0]) > 1;
    const bend = centre([(a[0] + b[0]) / 2, (a[1] + b[1]) / 2 - (far && a[1] === b[1] ? 0.85 : 0)]);
    const [start, end] = [centre(a), centre(b)].map(([x, y]) => {
      const share = Math.min((WIDTH / 2 + 3) / Math.abs(bend[0] - x), (HEIGHT / 2 + 3) / Math.abs(bend[1] - y));
      return [x + (bend[0] - x) * share, y + (bend[1] - y) * share];
    });
    const angle = (Math.atan2(end[1] - bend[1], end[0] - bend[0]) * 180) / Math.PI;
    return {
      d: `M${start}Q${bend} ${end}`,
      tip: `translate(${end}) rotate(${angle})`,
      middle: bend.map((value, axis) => (start[axis] + end[axis] + 2 * value) / 4),
      level: !far && start[1] === end[1],
      far,
    };
  }

  /** @param {Edge} edge @param {string} kind */
  function arrow(edge, kind) {
    const { d, tip } = line(edge);
    return svg("g", `edge ${kind}`, svg("path", { d }), svg("path", { d: "M-6-5L0 0L-6 5", transform: tip }));
  }

  /** @param {Highlight} edge */
  function traveller(edge) {
    const { d, middle, level, far } = line(edge);
    const half = edge.label.length * 3.3 + 9;
    const [x, y] = level
      ? [middle[0], middle[1] - 48]
      : far
        ? [middle[0], middle[1] - 20]
        : [middle[0] + half + 14, middle[1]];
    return svg(
      "g",
      edge.tone,
      svg("circle", { class: "packet", r: 6, css: { "offset-path": `path("${d}")` } }),
      svg(
        "g",
        { class: "edge-label", transform: `translate(${x} ${y})` },
        svg("rect", { x: -half, y: -11, width: 2 * half, height: 22, rx: 11 }),
        svg("text", { y: 4 }, edge.label),
      ),
    );
  }

  const nodes = Object.entries(SERVICES).map(([id, { name, at, job }]) => {
    const click = () => fill(panel, h("strong", "", name), " · ", job);
    /** @param {KeyboardEvent} event */
    function keydown(event) {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      click();
    }
    const node = svg(
      "g",
      { role: "button", tabindex: 0, transform: `translate(${centre(at)})`, on: { click, keydown } },
      svg("rect", { x: -WIDTH / 2, y: -HEIGHT / 2, width: WIDTH, height: HEIGHT, rx: 12 }),
      icon(id, { x: -11, y: -22, width: 22, height: 22 }),
      svg("text", { y: 19 }, name),
    );
    return { id, node };
  });
  const [paths, labels] = [svg("g"), svg("g", { "aria-hidden": "true" })];
  const [right, bottom] = centre([4, 2]);
  const top = HEIGHT / 2 + (upright ? MARGIN : 30);
  const viewBox = [-WIDTH / 2 - MARGIN, -top, right + WIDTH + 2 * MARGIN, top + bottom + HEIGHT / 2 + MARGIN].join(" ");
  const element = svg(
    "svg",
    { class: "map", viewBox, role: "group", "aria-label": "Map of the services" },
    WIRES.map((edge) => svg("path", { class: "wire", d: line(edge).d })),
    paths,
    nodes.map(({ node }) => node),
    labels,
  );

  /** @param {Edge[]} travelled @param {Highlight[]} highlights those with a label are animated */
  function draw(travelled, highlights) {
    const drawable = (/** @type {Edge} */ { from, to }) => from !== to && from in SERVICES && to in SERVICES;
    fill(
      paths,
      travelled.filter(drawable).map((edge) => arrow(edge, "travelled")),
      highlights.filter(drawable).map((edge) => arrow(edge, edge.tone)),
    );
    fill(labels, highlights.filter((edge) => drawable(edge) && edge.label).map(traveller));
    for (const { id, node } of nodes) {
      const target = highlights.find((edge) => edge.to === id);
      const visited = [...travelled, ...highlights].some((edge) => edge.from === id || edge.to === id);
      node.setAttribute("class", `service ${target ? `active ${target.tone}` : visited ? "visited" : ""}`);
    }
  }
  return Object.assign(element, { draw });
}
