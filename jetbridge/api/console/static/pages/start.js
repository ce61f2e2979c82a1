// The first steps on a new installation.

import { firstSteps } from "../components/first-steps.js";
import { adminHeading } from "../components/sections.js";
import { card } from "../components/ui.js";

/** @param {Visit} visit */
export default function startPage({ signal }) {
  return [
    adminHeading("First steps", { text: "From a new installation to a team at work." }),
    card("Checklist", firstSteps(signal)),
  ];
}
