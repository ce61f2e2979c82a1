// Three questions, and an exercise that matches each stage to its job.

import { icon } from "../components/icons.js";
import { button, card, hint, notice } from "../components/ui.js";
import { fill, h } from "../lib/dom.js";

/** Each answer comes with its explanation. */
const QUESTIONS = [
  {
    text: "What is the default resource class of a Tesla T4 (10de:1eb8) in Placement?",
    correct: 1,
    answers: [
      ["PGPU", "A device has this class only if the configuration or the accelerator service names it."],
      ["CUSTOM_PCI_10DE_1EB8", "The default is CUSTOM_PCI_, the vendor ID and the product ID."],
      ["VGPU", "That class counts shares of a card, not whole devices."],
    ],
  },
  {
    text: "Does the scheduler's filter consume a device on a host that passes?",
    correct: 2,
    answers: [
      ["Yes, it becomes claimed", "Many hosts can pass, but only one builds the server."],
      ["Yes, it becomes allocated", "A device is allocated only after its guest has started."],
      ["No, it stays available", "The filter only tests the fit. The claim on the chosen host takes the device."],
    ],
  },
  {
    text: "How is a mediated vGPU identified in the guest's XML?",
    correct: 0,
    answers: [
      ["By a UUID", "The <hostdev type='mdev'> element names the mediated device by its UUID."],
      ["By the card's PCI address", "Several vGPUs share one card, so its address cannot identify one."],
      ["By its type, such as nvidia-566", "The type sets the size. Many vGPUs have the same type."],
    ],
  },
];

const JOBS = {
  Alias: "Gives a kind of device a name that flavors can use",
  Request: "Stores what the server needs, before any host is considered",
  Filter: "Rejects hosts whose pools have too few matching devices",
  Allocation: "Reserves amounts of resources in Placement",
  Claim: "Assigns specific devices under the host's lock",
  XML: "Tells libvirt which host device to give to the guest",
};

/** Shows the response to an answer, which on a phone may lie below the screen. @param {HTMLElement} result @param {Child} response */
function respond(result, response) {
  fill(result, response);
  result.scrollIntoView({ block: "nearest" });
}

export function questions() {
  return h(
    "div",
    "columns questions",
    QUESTIONS.map(({ text, correct, answers }, number) => {
      const result = h("div", { role: "status" });
      const choices = answers.map(([answer, why], at) => {
        const change = () =>
          respond(
            result,
            at === correct ? notice("good", "Correct", why) : notice("warn", "Not quite. Try again.", why),
          );
        return h("label", "choice", h("input", { type: "radio", name: `question-${number}`, on: { change } }), answer);
      });
      return card(`Question ${number + 1}`, h("fieldset", "choices", h("legend", "", text), choices, result));
    }),
  );
}

export function exercise() {
  const result = h("div", { class: "response", role: "status" });
  const stages = Object.keys(JOBS);
  let picked = "";

  /** @param {string} stage */
  function pick(stage) {
    picked = stage;
    for (const chip of chips) chip.ariaPressed = String(chip.textContent === stage);
  }

  /** @param {string} stage the stage that has this job @param {HTMLElement} slot */
  function place(stage, slot) {
    if (!picked) return fill(result, notice("info", "Select a stage first"));
    if (picked !== stage)
      return fill(result, notice("warn", `That is not the job of the stage ${picked}. Try another job.`));
    fill(slot, icon("good"), stage);
    chips[stages.indexOf(stage)].disabled = true;
    pick("");
    const left = chips.filter((chip) => !chip.disabled);
    fill(result, notice("good", left.length ? `Correct. ${left.length} to go.` : `All matched: ${stages.join(" → ")}`));
    left[0]?.focus();
  }

  function restart() {
    for (const chip of chips) chip.disabled = false;
    for (const each of [result, ...targets.querySelectorAll(".slot")]) fill(each);
    pick("");
  }

  const chips = stages.map((stage) => {
    /** @param {DragEvent} event */
    function dragstart(event) {
      event.dataTransfer?.setData("text/plain", stage);
      pick(stage);
    }
    return h(
      "button",
      {
        type: "button",
        class: "button",
        draggable: "true",
        "aria-pressed": "false",
        on: { click: () => pick(stage), dragstart },
      },
      stage,
    );
  });
  const targets = h(
    "div",
    "targets",
    Object.entries(JOBS)
      .sort(([, a], [, b]) => a.localeCompare(b))
      .map(([stage, job]) => {
        const slot = h("span", "slot");
        /** @param {Event} event */
        function drop(event) {
          event.preventDefault();
          place(stage, slot);
        }
        return h(
          "button",
          { type: "button", class: "choice", on: { click: drop, drop, dragover: (event) => event.preventDefault() } },
          slot,
          job,
        );
      }),
  );
  const body = h(
    "div",
    "stack",
    hint("Drag a stage onto its job. Or select the stage and then the job, by touch or with Tab and Enter."),
    h("div", "row", chips),
    targets,
    result,
  );
  return card("Match each stage to its job", body, button("Start again", restart));
}
