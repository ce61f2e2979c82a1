// The sign-in form, for a password file or Keystone, and the form that accepts an invitation.

import { field, form } from "../components/forms.js";
import { newPassword } from "../components/passwords.js";
import { link, toast } from "../components/ui.js";
import { redeem, session, signIn } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { href } from "../lib/route.js";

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
  return frame(
    "Sign in to Jetbridge",
    session.user
      ? "Your session has ended. Sign in to continue."
      : "Use the same account as for the jetbridge and openstack commands.",
    form(fields, "Sign in", (values) => signIn(values).then(signedIn)),
  );
}

/** @param {string} invitation its secret, and after a dot what only `jetbridge login` needs @param {() => Promise<void>} signedIn */
export function invitationPage(invitation, signedIn) {
  document.title = "Invitation · Jetbridge";
  const accept = form(newPassword(), "Accept invitation", async ({ password }) => {
    const secret = invitation.replace(/[\s>]/g, "").match(/^\w*/)?.[0]; // e-mail may wrap or quote the link
    const { user } = await redeem(secret, password);
    history.replaceState(null, "", href([]));
    await signIn({ user: user.name, password });
    await signedIn();
    toast(`Welcome. Your user name is ${user.name}.`);
  });
  return frame(
    "Welcome to Jetbridge",
    ["Choose a password for your account. Already have one? ", link("Sign in", [])],
    accept,
  );
}

/** @param {string} title @param {Child} text @param {Child} body */
const frame = (title, text, body) =>
  h(
    "main",
    "sign-in",
    h("img", { src: "/ui/icon.svg", alt: "", width: 48, height: 48 }),
    h("div", "", h("h1", "", title), h("p", "lead", text)),
    h("div", "card", body),
  );
