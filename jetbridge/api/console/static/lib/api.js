// Calls the API. The token travels in a header and never in a cookie, so another site cannot make the browser send it.

import { withLocalTimes } from "./format.js";

export const COMPUTE = "/compute/v2.1";
export const OURS = "/jetbridge/v1";
export const CONSOLE = `${OURS}/console`;
export const IDENTITY = "/identity/v3";
const TOKENS = `${IDENTITY}/auth/tokens`;
const TOKEN = "jetbridge.token";

export class ApiError extends Error {
  /** @param {number} status @param {string} message @param {Record<string, any>} details the fault's other fields */
  constructor(status, message, details = {}) {
    super(withLocalTimes(message));
    this.details = details;
    this.status = status;
    /** @type {SentenceView | undefined} */
    this.sentence = details.sentence ?? details["jetbridge:sentence"];
  }
}

/** @type {SessionView} */
export const session = {
  user: "",
  user_id: "",
  project: "",
  project_id: "",
  projects: {},
  roles: [],
  rules: [],
  version: "",
  embedded: { images: false, networks: false, routed: false, volumes: false, users: false },
};

/** Whether the policy grants a rule. This only hides controls: the API checks every request. @param {string} rule */
export const can = (rule) => session.rules.includes(rule);

/** Whether the user works with hosts and the scheduler. Pages leave out their terms for everyone else. */
export const isOperator = () => can("jetbridge:hosts:list");

/** @returns {Record<string, string>} */
export function authorization() {
  const token = sessionStorage.getItem(TOKEN);
  return token ? { "X-Auth-Token": token } : {};
}

/** Returns the error of a response, in any of the APIs' formats. @param {number} status @param {string} text */
export function refusal(status, text) {
  try {
    const fault = JSON.parse(text);
    const details = [fault, ...Object.values(fault)].find((each) => each?.message);
    return new ApiError(status, details.message, details);
  } catch {
    return new ApiError(status, `The API responded with status ${status}.`);
  }
}

/** @param {string} method @param {string} path @param {unknown} [body] @param {Record<string, string>} [more] */
async function request(method, path, body, more) {
  const response = await fetch(path, {
    method,
    credentials: "omit", // also suppresses the browser's own password dialog
    cache: "no-store",
    headers: {
      "Content-Type": "application/json",
      "OpenStack-API-Version": "compute 2.96",
      ...authorization(),
      ...more,
    },
    body: JSON.stringify(body),
  }).catch(() => {
    throw new ApiError(0, "The Jetbridge API did not respond.");
  });
  if (response.ok) return response;
  if (response.status === 401 && !path.startsWith(IDENTITY)) dispatchEvent(new Event("signed-out"));
  throw refusal(response.status, await response.text());
}

/**
 * @template {string} Method
 * @template {string} Path
 * @param {Method} method @param {Path} path @param {unknown} [body] @param {Record<string, string>} [headers]
 * @returns {Promise<ResultOf<Method, Path>>}
 */
export async function send(method, path, body, headers) {
  return JSON.parse((await (await request(method, path, body, headers)).text()) || "{}");
}

/** Formats a query string without its empty values. @param {Record<string, unknown>} values */
export function search(values) {
  const pairs = Object.entries(values).flatMap(([name, value]) => (value ? [[name, String(value)]] : []));
  return pairs.length ? `?${new URLSearchParams(pairs)}` : "";
}

/**
 * @template {string} Path
 * @param {Path} path @param {Record<string, unknown>} query
 */
export const get = (path, query = {}) => send("GET", /** @type {Path} */ (path + search(query)));

/**
 * Joins a base path and segments, which are escaped.
 * @template {string} Base
 * @template {string[]} Segments
 * @param {Base} base @param {Segments} segments
 */
export function url(base, ...segments) {
  const escaped = segments.map((each) => encodeURIComponent(each).replaceAll("%3A", ":"));
  return /** @type {RouteOf<Base, Segments>} */ ([base, ...escaped].join("/"));
}

/** @param {Record<string, string>} form */
export async function signIn({ user, password, project, domain, project_domain }) {
  sessionStorage.removeItem(TOKEN);
  const identity = {
    methods: ["password"],
    password: { user: { name: user, password, domain: { name: domain || "Default" } } },
  };
  const scope = project ? { project: { name: project, domain: { name: project_domain || domain } } } : undefined;
  const response = await request("POST", TOKENS, { auth: { identity, scope } });
  sessionStorage.setItem(TOKEN, response.headers.get("X-Subject-Token") ?? "");
}

/** The change revokes the user's tokens, so this signs in again. @param {string} original_password @param {string} password */
export async function changePassword(original_password, password) {
  await request("POST", url(IDENTITY, "users", session.user_id, "password"), { user: { original_password, password } });
  await signIn({ user: session.user, password });
}

export async function signOut() {
  try {
    await request("DELETE", TOKENS, undefined, { "X-Subject-Token": sessionStorage.getItem(TOKEN) ?? "" });
  } finally {
    sessionStorage.clear();
    location.replace("/ui/");
  }
}
