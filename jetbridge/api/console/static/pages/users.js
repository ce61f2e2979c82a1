// The users of the embedded identity service, and their invitations.

import { changeButton, deleteButton, dialog, field, message, select } from "../components/forms.js";
import { live, refreshAll } from "../components/live.js";
import { adminHeading } from "../components/sections.js";
import { actions, badge, button, card, code, hint, link, mono, table, tag } from "../components/ui.js";
import { get, OURS, send, session, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { time } from "../lib/format.js";

const USERS = `${OURS}/users`;
const ROLES = {
  member: "Member: runs the project's servers",
  reader: "Reader: only views them",
  admin: "Admin: manages everything",
};

/** Leaves out the roles that another one implies. @param {UserView} user */
function ownRoles({ roles }) {
  const highest = ["admin", "member", "reader"].find((role) => roles.includes(role));
  return roles.filter((role) => role === highest || !(role in ROLES));
}

/** @param {Visit} visit */
export default function usersPage({ signal }) {
  /** @param {UserList} data */
  function render({ users }) {
    const projects = [...new Set(users.map((each) => each.project))];
    return [
      table(["Name", "Project", "Roles", "Status", ""], users.map(row)),
      h(
        "datalist",
        { id: "projects" },
        projects.map((value) => h("option", { value })),
      ),
    ];
  }
  return [
    adminHeading("Users", {
      text: "The members of a project share its servers and quotas.",
      actions: button("Invite user", invite, "primary"),
    }),
    card(
      "All projects",
      live(signal, () => get(USERS), render),
    ),
  ];
}

/** @param {UserView} user */
function row(user) {
  const path = url(USERS, user.id);
  return [
    h("strong", "", user.name),
    link(user.project, ["quotas"], { project: user.project_id }),
    h("span", "row tight", ownRoles(user).map(tag)),
    [
      user.status === "invited" ? badge("Invited", "info") : badge("Active", "good"),
      user.invitation_expires_at && hint("Invitation valid until ", time(user.invitation_expires_at)),
    ],
    actions(
      changeButton(
        "Edit",
        user.name,
        () => membership(user),
        ({ project, roles }) => send("PATCH", path, { project, roles: roles.split(",") }),
      ),
      changeButton(
        "New invitation",
        user.name,
        () => h("p", "", "The user chooses a new password with it. An earlier invitation stops working."),
        () => send("POST", `${path}/invitation`, {}).then(showInvitation),
        "Create invitation",
      ),
      user.id !== session.user_id &&
        deleteButton(user.name, "The user's sessions and tunnels end. The project keeps its servers.", path),
    ),
  ];
}

/** @param {UserView} [user] */
function membership(user) {
  const roles = user ? ownRoles(user).join() : "member";
  return [
    field("Project", h("input", { name: "project", list: "projects", required: Boolean(user), value: user?.project }), [
      "Choose a project, or type a new name.",
      !user && " If it is empty, the project has the name of the user.",
    ]),
    field("Role", select("roles", Object.entries({ [roles]: roles, ...ROLES }), roles)),
  ];
}

function invite() {
  const name = h("input", { name: "name", required: true, autocomplete: "off", autocapitalize: "none" });
  dialog("Invite a user", [field("User name", name), membership()], "Create invitation", async (values) => {
    const body = { name: values.name, project: values.project || values.name, roles: [values.roles] };
    const { user, invitation } = await send("POST", USERS, body);
    if (invitation) showInvitation({ user, invitation });
    refreshAll();
  });
}

/** @param {InvitedUser} result */
function showInvitation({ user, invitation }) {
  message(`Invitation for ${user.name}`, [
    h(
      "p",
      "",
      "Send this link privately. It works once, until ",
      invitation.expires_at && time(invitation.expires_at),
      ", and is shown only now.",
    ),
    code(invitation.url),
    hint("It opens in a browser, and also works with ", mono("jetbridge login LINK"), "."),
  ]);
}
