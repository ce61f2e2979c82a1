// Teaches the four device models and their common failures.

import { edges, jobPanel, serviceMap } from "../components/map.js";
import { card, facts, heading, hint, mono, table, tabs } from "../components/ui.js";
import { h } from "../lib/dom.js";
import { withQuery } from "../lib/route.js";
import { exampleJourney } from "./learn-journey.js";
import { exercise, questions } from "./learn-quiz.js";

const COMMON = edges(
  "client>api api>conductor conductor>scheduler scheduler>placement conductor>compute compute>libvirt",
);

const MODELS = [
  {
    name: "Alias passthrough",
    summary: "A whole device, requested by name.",
    branch: "",
    difference: "The base path. Placement counts only CPUs, memory and disk.",
    flavor: "pci_passthrough:alias=T4:1",
    counted: "The scheduler, in pools of identical free devices",
    assigned: "The compute agent, in the claim",
    xml: "<hostdev type='pci'>",
  },
  {
    name: "PCI in Placement",
    summary: "The same alias, counted by Placement.",
    branch: "scheduler>placement compute>placement",
    difference: "The host reports each card as a provider, and the scheduler allocates from it.",
    flavor: "pci_passthrough:alias=T4:1",
    counted: "Placement, by default as CUSTOM_PCI_10DE_1EB8",
    assigned: "The compute agent, in the claim",
    xml: "<hostdev type='pci'>",
  },
  {
    name: "vGPU",
    summary: "A share of a GPU.",
    branch: "scheduler>placement compute>placement compute>libvirt",
    difference:
      "Branches off at Placement and skips the PCI pools. The host creates a mediated device, identified by a UUID.",
    flavor: "resources:VGPU=1",
    counted: "Placement, as VGPU on the provider of each card",
    assigned: "The compute agent, on that card",
    xml: "<hostdev type='mdev'>",
  },
  {
    name: "Cyborg",
    summary: "A device of the accelerator service.",
    branch: "api>accelerator conductor>accelerator compute>accelerator",
    difference:
      "Branches off at the API, which reads the profile. The conductor binds a request, and the host waits for it.",
    flavor: "accel:device_profile=v100",
    counted: "Placement, in the class that the profile names",
    assigned: "The accelerator service",
    xml: "<hostdev> from the attach handle",
  },
];

/** Symptom, cause and check, by phase. */
const FAILURES = {
  "Service start": [
    [
      "The service refuses an alias",
      "Two aliases with one name disagree on device_type or numa_policy.",
      "jetbridge lint jetbridge.conf",
    ],
    [
      "The agent refuses device_spec",
      "It uses devname with report_in_placement, or VFs of one PF disagree on class or traits.",
      "jetbridge lint jetbridge.conf",
    ],
    [
      "The agent refuses report_in_placement",
      "The option was switched off after devices had been reported.",
      "openstack resource provider list",
    ],
  ],
  Request: [
    [
      "400: the alias is not defined",
      "The flavor has a typo, or the API's configuration lacks the alias.",
      "openstack flavor show FLAVOR",
    ],
  ],
  Scheduling: [
    [
      "No valid host: PciPassthroughFilter",
      "No single host has enough free devices. An SR-IOV capable GPU needs device_type type-PF.",
      "jetbridge explain SERVER",
    ],
    [
      "No valid host: NUMATopologyFilter",
      "The free devices are on another NUMA node than the free CPUs, or their node is unknown.",
      "jetbridge pools",
    ],
    [
      "No valid host: Placement",
      "No provider has the resource class and traits, or enabled_mdev_types does not match the card.",
      "jetbridge explain SERVER",
    ],
  ],
  Claim: [
    [
      "The build moves to another host",
      "Another server claimed the device first. Filtering does not consume a device.",
      "jetbridge journey SERVER",
    ],
    [
      "A device stays claimed",
      "The agent died during a build. Its next periodic pass frees the device.",
      "jetbridge audit",
    ],
  ],
  "Guest start": [
    [
      "The group is not viable",
      "Another function of the IOMMU group is still on a host driver.",
      "jetbridge scan --host HOST",
    ],
  ],
};

/** @type {{id: string, label: string, view: (visit: Visit) => Child}[]} */
const CHAPTERS = [
  { id: "", label: "The journey", view: exampleJourney },
  { id: "models", label: "The four models", view: models },
  { id: "failures", label: "Common failures", view: failures },
  { id: "quiz", label: "Test yourself", view: () => [questions(), exercise()] },
];

/** @param {Visit} visit */
export default function learnPage(visit) {
  const { query } = visit;
  const at = Math.max(
    0,
    CHAPTERS.findIndex(({ id }) => id === query.get("chapter")),
  );
  const next = CHAPTERS[at + 1];
  return [
    heading("Learn", { text: "How one line in a flavor becomes a device in a guest." }),
    tabs("chapter", Object.fromEntries(CHAPTERS.map(({ id, label }) => [id, label])), CHAPTERS[at].id),
    CHAPTERS[at].view(visit),
    next &&
      h(
        "div",
        "row end",
        h(
          "a",
          { class: "button primary", href: withQuery({ chapter: next.id }), on: { click: () => scrollTo(0, 0) } },
          `Next: ${next.label}`,
        ),
      ),
  ];
}

function models() {
  const job = jobPanel();
  const cards = MODELS.map((model) => {
    const map = serviceMap(job, true);
    map.draw(
      COMMON,
      edges(model.branch).map((edge) => ({ ...edge, label: "", tone: "info" })),
    );
    return h(
      "section",
      "card",
      h("div", "", h("h2", "", model.name), hint(model.summary)),
      map,
      h("p", "", model.difference),
      facts({
        "In the flavor": mono(model.flavor),
        "Counted by": model.counted,
        "Assigned by": model.assigned,
        "In the XML": mono(model.xml),
      }),
    );
  });
  return h(
    "div",
    "stack comparison",
    hint("Thin arrows are the path that all models share. Thick arrows show where a model differs."),
    h("div", "side-by-side", cards),
    job,
  );
}

function failures() {
  return h(
    "div",
    "stack failures",
    Object.entries(FAILURES).map(([phase, rows], at) =>
      card(
        `${at + 1}. ${phase}`,
        table(
          ["Symptom", "Cause", "Check"],
          rows.map(([symptom, cause, check]) => [h("strong", "", symptom), cause, mono(check)]),
        ),
      ),
    ),
  );
}
