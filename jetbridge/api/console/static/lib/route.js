// Deep links. The URL's fragment holds the page and its state: #/servers/ID?tab=events.

import { search, url } from "./api.js";

/** @param {string[]} segments @param {Record<string, unknown>} query */
export const href = (segments, query = {}) => url("#", ...segments) + search(query);

export function current() {
  const [path, query] = location.hash.slice(1).split("?");
  try {
    return { segments: path.split("/").filter(Boolean).map(decodeURIComponent), query: new URLSearchParams(query) };
  } catch {
    return { segments: [path], query: new URLSearchParams() };
  }
}

/** Returns a link to this page with changed query values. @param {Record<string, unknown>} changes */
export function withQuery(changes) {
  const { segments, query } = current();
  return href(segments, { ...Object.fromEntries(query), ...changes });
}

/** Stores page state in the URL without loading the page again. @param {Record<string, unknown>} changes */
export const remember = (changes) => history.replaceState(null, "", withQuery(changes));
