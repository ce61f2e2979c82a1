// Moves files between the user's computer and the API.

import { authorization, change, LostReply, refusal } from "./api.js";
import { h } from "./dom.js";

/** @param {string} name @param {Blob} content */
export function download(name, content) {
  const href = URL.createObjectURL(content);
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/**
 * Streams a file from disk, and returns the service's result. `fetch` cannot report an upload's progress.
 * @param {string} method @param {string} path @param {Blob} file
 * @param {{progress: HTMLProgressElement, signal: AbortSignal}} watch
 */
export async function upload(method, path, file, { progress, signal }) {
  signal.throwIfAborted();
  const request = new XMLHttpRequest();
  let isSent = false;
  request.upload.onprogress = ({ loaded, total }) => Object.assign(progress, { max: total, value: loaded });
  request.upload.onload = () => {
    isSent = true;
  };
  signal.addEventListener("abort", () => isSent || request.abort());
  /** @type {import("./api.js").Transmit} */
  const transmit = (headers) =>
    new Promise((resolve) => {
      request.open(method, path);
      for (const [name, value] of Object.entries({ ...headers, "Content-Type": "application/octet-stream" }))
        request.setRequestHeader(name, value);
      request.onloadend = () => resolve({ status: request.status, text: request.responseText });
      request.send(file);
    });
  progress.hidden = false;
  try {
    return await change([method, path, file.size], transmit, true);
  } catch (error) {
    if (isSent) throw error;
    signal.throwIfAborted();
    throw error instanceof LostReply && !error.wasAccepted
      ? new Error("The upload was interrupted. Check the connection and the quota.")
      : error;
  } finally {
    progress.hidden = true;
  }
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
