// Calls the API. The token travels in a header and never in a cookie, so another site cannot make the browser send it.

export const COMPUTE = "/compute/v2.1";
export const OURS = "/jetbridge/v1";
export const CONSOLE = `${OURS}/console`;
const TOKENS = "/identity/v3/auth/tokens";
const TOKEN = "jetbridge.token";

export class ApiError extends Error {
  /** @param {number} status @param {string} message */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** @type {Session} */
export const session = { user: "", project: "", projects: {}, rules: [], version: "" };

/** Whether the policy grants a rule. This only hides controls: the API checks every request. @param {string} rule */
export const can = (rule) => session.rules.includes(rule);

/** @param {string} method @param {string} path @param {unknown} [body] @param {Record<string, string>} [more] */
async function request(method, path, body, more) {
  const token = sessionStorage.getItem(TOKEN);
  const response = await fetch(path, {
    method,
    credentials: "omit", // also suppresses the browser's own password dialog
    cache: "no-store",
    headers: {
      "Content-Type": "application/json",
      "OpenStack-API-Version": "compute 2.96",
      ...(token && { "X-Auth-Token": token }),
      ...more,
    },
    body: JSON.stringify(body),
  }).catch(() => {
    throw new ApiError(0, "The Jetbridge API did not respond.");
  });
  if (response.ok) return response;
  if (response.status === 401 && path !== TOKENS) dispatchEvent(new Event("signed-out"));
  const fault = await response.json().catch(() => ({}));
  const message = [fault, ...Object.values(fault)].find((each) => each?.message)?.message;
  throw new ApiError(response.status, message ?? `The API responded with status ${response.status}.`);
}

/** @param {string} method @param {string} path @param {unknown} [body] */
export async function send(method, path, body) {
  return JSON.parse((await (await request(method, path, body)).text()) || "{}");
}

/** Formats a query string without its empty values. @param {Record<string, unknown>} values */
export function search(values) {
  const pairs = Object.entries(values).flatMap(([name, value]) => (value ? [[name, String(value)]] : []));
  return pairs.length ? `?${new URLSearchParams(pairs)}` : "";
}

/** @param {string} path @param {Record<string, unknown>} query */
export const get = (path, query = {}) => send("GET", path + search(query));

/** Joins a base path and segments, which are escaped. @param {string} base @param {string[]} segments */
export const url = (base, ...segments) =>
  [base, ...segments.map((each) => encodeURIComponent(each).replaceAll("%3A", ":"))].join("/");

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

export async function signOut() {
  try {
    await request("DELETE", TOKENS, undefined, { "X-Subject-Token": sessionStorage.getItem(TOKEN) ?? "" });
  } finally {
    sessionStorage.removeItem(TOKEN);
    location.replace("/ui/");
  }
}
