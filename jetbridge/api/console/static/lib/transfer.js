// Moves files between the user's computer and the API.

import { ApiError, authorization, refusal } from "./api.js";
import { h } from "./dom.js";

/** @param {string} name @param {Blob} content */
export function download(name, content) {
  const href = URL.createObjectURL(content);
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/**
 * Streams a file from disk, and returns the response's text. `fetch` cannot report an upload's progress.
 * @param {string} method @param {string} path @param {Blob} file
 * @param {{progress: HTMLProgressElement, signal: AbortSignal}} watch
 * @returns {Promise<string>}
 */
export function upload(method, path, file, { progress, signal }) {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const request = new XMLHttpRequest();
    request.open(method, path);
    for (const [name, value] of Object.entries({ ...authorization(), "Content-Type": "application/octet-stream" }))
      request.setRequestHeader(name, value);
    progress.hidden = false;
    request.upload.onprogress = ({ loaded, total }) => Object.assign(progress, { max: total, value: loaded });
    request.onload = () =>
      request.status < 300 ? resolve(request.responseText) : reject(refusal(request.status, request.responseText));
    request.onerror = () => reject(new ApiError(0, "The upload was interrupted. Check the connection and the quota."));
    request.onabort = () => reject(signal.reason);
    request.onloadend = () => Object.assign(progress, { hidden: true });
    signal.addEventListener("abort", () => request.abort());
    request.send(file);
  });
}
