// The dialogs that create, change and delete a reservation.

import { ApiError, CONSOLE, can, get, OURS, send, url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { duration, localValue, zoneName } from "../lib/format.js";
import { flavorSummary } from "./flavors.js";
import { changeButton, editButton, field, number, select } from "./forms.js";
import { jobWarning } from "./job-warning.js";
import { ownerWarnings } from "./owners.js";
import { hint, notice } from "./ui.js";

/** @typedef {TimelineParty & {id: string}} Booked a reservation that the user can look up */

const RESERVATIONS = `${OURS}/reservations`;
const MINUTE = 60_000;

const yourTime = () => `Your local time, which is ${zoneName(new Date())} today`;

/**
 * Loads the reservation, and warns of the other people and the jobs that a change would affect.
 * @param {Booked} booked @param {string} [effect] on a job
 */
async function withWarnings({ id, user, is_mine }, effect = "This interrupts the job.") {
  const { reservation } = await get(url(RESERVATIONS, id));
  const servers = reservation.servers.map((each) => each.id);
  const warnings = [
    !is_mine && notice("warn", `This reservation belongs to ${user}`),
    await ownerWarnings(servers),
    await Promise.all(servers.map((server) => jobWarning(server, "turn", effect))),
  ];
  return { ...reservation, warnings };
}

/** @param {Booked} booked */
export function endButton(booked) {
  const input = h("input", { name: "end", type: "datetime-local", required: true });
  const load = () => withWarnings(booked, "It is interrupted if it still runs at the new end.");
  /** @param {Awaited<ReturnType<typeof load>>} present */
  function fields({ warnings, end }) {
    input.value = localValue(new Date(end));
    return [warnings, field("End", input, `${yourTime()}. The reservation's servers run until then.`)];
  }
  /** @param {Record<string, string>} changed @param {{end: string}} present */
  async function save(changed, { end }) {
    try {
      await send("PATCH", url(RESERVATIONS, booked.id), { reservation: { end: new Date(changed.end).toISOString() } });
    } catch (error) {
      if (!(error instanceof ApiError && Date.parse(error.details.latest) > Date.parse(end))) throw error;
      input.value = localValue(new Date(error.details.latest));
      throw new Error("The GPUs are promised to others by then. The End field now holds the latest possible time.");
    }
  }
  return can("jetbridge:reservations:update") && editButton("Change end", booked.name ?? "", load, fields, save);
}

/** @param {Booked} booked */
export function removeButton(booked) {
  async function fields() {
    const { warnings, status } = await withWarnings(booked);
    const effect =
      status === "active"
        ? "Its running servers are stopped and released. They keep their disks."
        : "Its GPUs become free for others.";
    return [warnings, h("p", "", effect)];
  }
  const submit = () => send("DELETE", url(RESERVATIONS, booked.id));
  return (
    can("jetbridge:reservations:delete") &&
    changeButton("Delete", booked.name ?? "", fields, submit, "Delete", "danger")
  );
}

/** The number of servers is limited to what the chosen flavor could ever have. @param {ReservableFlavor[]} flavors */
function sizeFields(flavors) {
  if (!flavors.length)
    throw new Error(
      "No flavor can be reserved. It needs GPUs that are in service and within your quota, and must not be preemptible.",
    );
  const menu = select(
    "flavor",
    flavors.map((each) => [each.id, `${each.name} (${flavorSummary(each)})`]),
  );
  const count = number("count", 1);
  const help = h("span");
  function showLimit() {
    const { most } = flavors[menu.selectedIndex];
    count.max = String(most);
    help.textContent = `At most ${most}.`;
  }
  menu.addEventListener("input", showLimit);
  showLimit();
  return h("div", "columns wide-left", field("Flavor", menu), field("Servers", count, help));
}

export function reserveButton() {
  const start = h("input", { name: "start", type: "datetime-local" });
  async function fields() {
    const { max_duration_seconds: longest, max_advance_seconds: furthest } = await get(RESERVATIONS);
    const { flavors } = await get(`${CONSOLE}/reservable`);
    start.value = "";
    return [
      field("Reservation name (optional)", h("input", { name: "name", maxlength: 255, autocomplete: "off" })),
      sizeFields(flavors),
      h(
        "div",
        "columns wide-left",
        field("Start", start, [
          `${yourTime()}. Leave it empty to start at once.`,
          furthest && ` At most ${duration(furthest)} ahead.`,
        ]),
        field(
          "Duration",
          h("input", { name: "duration", value: "8h", required: true }),
          longest && `At most ${duration(longest)}.`,
        ),
      ),
      hint(
        "Your project's servers of this flavor use the reservation. At its end they are stopped, and keep their disks.",
      ),
    ];
  }
  /** @param {Record<string, string>} values */
  async function submit({ name, flavor, count, duration }) {
    const begins = start.value ? new Date(start.value).toISOString() : "now";
    try {
      await send("POST", RESERVATIONS, {
        reservation: { name: name || undefined, flavor, count: Number(count), start: begins, duration },
      });
    } catch (error) {
      if (!(error instanceof ApiError && error.details.earliest)) throw error;
      if (error.sentence?.code === "refused.reservation_too_far") throw error;
      const earliest = new Date(Math.ceil(Date.parse(error.details.earliest) / MINUTE) * MINUTE);
      start.value = localValue(earliest);
      throw new Error(
        "The GPUs are not free then. The Start field now holds the earliest possible time. Select Reserve to take it.",
      );
    }
  }
  return can("jetbridge:reservations:create") && changeButton("Reserve GPUs", "", fields, submit, "Reserve");
}
