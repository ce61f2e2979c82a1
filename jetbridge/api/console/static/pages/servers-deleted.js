// The deleted servers whose disks are still kept, and what a delete's dialog says about the way back.

import { changeButton, field } from "../components/forms.js";
import { live } from "../components/live.js";
import { actions, card, hint, notice, table, toast } from "../components/ui.js";
import { COMPUTE, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { duration, near } from "../lib/format.js";

/** @param {Server} server */
export async function wayBack(server) {
  /** @type {DeletionPreview} */
  const { kept_seconds, reason } = await get(url(OURS, "servers", server.id, "deletion"));
  return kept_seconds
    ? h("p", "", `The page Servers can undelete it for ${duration(kept_seconds)}, unless its host needs the space.`)
    : notice("warn", "There is no way back", `The delete is permanent, because ${reason}.`);
}

/** @param {DeletedServerView} server */
const undeleteButton = ({ id, name }) =>
  changeButton(
    "Undelete",
    name,
    () => [
      h("p", "", "The server returns stopped, with its disk. Its volumes and floating IPs are not attached again."),
      field("Name", h("input", { name: "name", required: true, value: name })),
    ],
    async (values) => {
      /** @type {Undeletion} */
      const { name: newName, warnings } = await send("POST", url(OURS, "deleted-servers", id, "undelete"), values);
      toast([`${newName} is back`, ...warnings].join("; "));
    },
  );

/** @param {DeletedServerView} server */
const eraseButton = ({ id, name, user, is_own }) =>
  changeButton(
    "Erase",
    name,
    () => [
      !is_own && notice("warn", `Server ${name} belonged to ${user}`),
      h("p", "", "Its disk is erased permanently."),
    ],
    () => send("POST", url(COMPUTE, "servers", id, "action"), { forceDelete: null }),
    "Erase",
    "danger",
  );

/** @param {DeletedServerList} list */
const deletedTable = ({ servers }) =>
  servers.length > 0 &&
  card("Recently deleted", [
    table(
      ["Name", "Owner", "Deleted", "Kept until", ""],
      servers.map((server) => [
        [h("strong", "", server.name), hint(server.flavor)],
        server.user,
        near(server.deleted_at),
        near(server.kept_until),
        actions(server.may_undelete && [undeleteButton(server), eraseButton(server)]),
      ]),
    ),
    hint("A host erases a disk earlier if it needs the space."),
  ]);

/** @param {AbortSignal} signal */
export const deletedServers = (signal) => live(signal, () => get(`${OURS}/deleted-servers`), deletedTable);
