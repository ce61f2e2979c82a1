// Sends a change once, and finds its reply by the request's key when that is late or lost.

export const KEY_HEADER = "Jetbridge-Request-Key";

/** @typedef {{status: number, text: string}} Reply The status is 0 if none came. */
/** @typedef {(key: string) => Promise<Reply>} Transmit */
/** @typedef {(key: string) => Promise<RequestOutcome | undefined>} LookUp It has no result while the service is unreachable. */

const PATIENCE_MS = 5000;
const LOOK_UP_MS = 1000;
/** A request that the service does not know may still be on its way. */
const MAX_MISSES = 3;

/**
 * The changes that have no reply yet. One without an `outcome` was given up, and keeps its key for the person's next try.
 * @type {Map<string, {key: string, outcome?: Promise<Reply | RequestOutcome>}>}
 */
const unanswered = new Map();

/** @param {number} milliseconds @returns {Promise<undefined>} */
const pause = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** `crypto.randomUUID` needs HTTPS. */
const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** A proxy's error page does not say what the service did. @param {Reply} reply */
export const isLost = ({ status, text }) => status === 0 || (status >= 502 && !text.startsWith("{"));

/**
 * Returns the change's reply, or else an outcome that is `accepted` or `unknown`. It waits as long as the service is away.
 * @param {string} change equal for equal requests @param {Transmit} transmit @param {LookUp} lookUp
 * @param {boolean} takesLong whether a late reply is normal
 */
export async function once(change, transmit, lookUp, takesLong = false) {
  const request = unanswered.get(change) ?? { key: randomKey() };
  unanswered.set(change, request);
  request.outcome ??= settle(request.key, transmit, lookUp, takesLong);
  const outcome = await request.outcome;
  request.outcome = undefined;
  // After any other change, the same request means a new one, as in Stop, Start, Stop.
  if (!("state" in outcome) || outcome.state !== "unknown")
    for (const [name, other] of unanswered) if (!other.outcome) unanswered.delete(name);
  return outcome;
}

/** @param {string} key @param {Transmit} transmit @param {LookUp} lookUp @param {boolean} takesLong @returns {Promise<Reply | RequestOutcome>} */
async function settle(key, transmit, lookUp, takesLong) {
  const sent = transmit(key);
  let reply = await (takesLong ? sent : Promise.race([sent, pause(PATIENCE_MS)]));
  let misses = 0;
  while (!reply || isLost(reply)) {
    const outcome = await lookUp(key);
    if (outcome?.status) return { status: outcome.status, text: outcome.body ?? "" };
    if (reply && outcome?.state === "accepted") return outcome;
    if (reply && outcome?.state === "unknown" && ++misses === MAX_MISSES) return outcome;
    dispatchEvent(new Event("unanswered"));
    if (reply) await pause(LOOK_UP_MS);
    else reply = await Promise.race([sent, pause(LOOK_UP_MS)]);
  }
  return reply;
}
