// The sign-in form, for a password file or Keystone.

import { field, form } from "../components/forms.js";
import { session, signIn } from "../lib/api.js";
import { h } from "../lib/dom.js";

/** @param {string} strategy @param {() => Promise<void>} signedIn */
export function signInPage(strategy, signedIn) {
  document.title = "Sign in · Jetbridge";
  const fields = [
    field(
      "User name",
      h("input", {
        name: "user",
        required: true,
        autocomplete: "username",
        autocapitalize: "none",
        value: session.user,
      }),
    ),
    field(
      "Password",
      h("input", { name: "password", type: "password", required: true, autocomplete: "current-password" }),
    ),
    strategy === "keystone" && [
      field("Project", h("input", { name: "project", required: true, value: session.project })),
      h(
        "div",
        "columns",
        field("User domain", h("input", { name: "domain", required: true, value: "Default" })),
        field("Project domain", h("input", { name: "project_domain", placeholder: "The same" })),
      ),
    ],
  ];
  return h(
    "main",
    "sign-in",
    h("img", { src: "/ui/icon.svg", alt: "", width: 48, height: 48 }),
    h(
      "div",
      "",
      h("h1", "", "Sign in to Jetbridge"),
      h(
        "p",
        "lead",
        session.user
          ? "Your session has ended. Sign in to continue."
          : "Use the same account as for the openstack command.",
      ),
    ),
    h(
      "div",
      "card",
      form(fields, "Sign in", (values) => signIn(values).then(signedIn)),
    ),
  );
}
