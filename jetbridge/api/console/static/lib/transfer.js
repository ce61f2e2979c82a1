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

/** Has the browser download a large file of the API by itself. @param {string} path @param {(error: Error) => void} failed */
export function downloadFromApi(path, failed) {
  const frame = h("iframe", { name: `download-${Date.now()}`, hidden: true });
  const values = Object.entries({ path, token: authorization()["X-Auth-Token"] ?? "" });
  const form = h(
    "form",
    { method: "post", action: "/ui/download", target: frame.name, hidden: true },
    values.map(([name, value]) => h("input", { type: "hidden", name, value })),
  );
  document.body.append(frame, form);
  // The frame loads a document only if the response is an error.
  frame.addEventListener("load", () => {
    const shown = frame.contentDocument;
    if (shown?.URL !== "about:blank") failed(refusal(500, shown?.body.textContent ?? ""));
  });
  form.submit();
  form.remove();
}
