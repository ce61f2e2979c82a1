// Line icons on a 24 × 24 grid.

import { svg } from "../lib/dom.js";

const CIRCLE = "M12 3a9 9 0 1 0 0 18a9 9 0 1 0 0-18";
const DISK = "M4 6c0-4 16-4 16 0s-16 4-16 0v12c0 4 16 4 16 0V6";

/** @type {Record<string, string>} */
const PATHS = {
  fleet: "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z",
  servers: "M3 4h18v7H3zM3 14h18v7H3zM7 7.5h1M7 17.5h1",
  journeys: "M4 19h11a3.5 3.5 0 0 0 0-7H9a3.5 3.5 0 0 1 0-7h11M17 2l3 3-3 3",
  usage: "M5 20v-7M12 20V4M19 20V9",
  learn: "M12 6C9 4 6 4 3 5v14c3-1 6-1 9 1c3-2 6-2 9-1V5c-3-1-6-1-9 1v14",
  images: `${CIRCLE}M12 10a2 2 0 1 0 0 4a2 2 0 1 0 0-4`,
  volumes: DISK,
  volume: DISK,
  queue: `${CIRCLE}M12 7v5l3 3`,
  admin: "M4 7h16M4 17h16M9 4v6M15 14v6",
  key: "M8 11a5 5 0 1 0 0 10a5 5 0 1 0 0-10M11.5 12.5L21 3M17 7l3 3",
  help: `${CIRCLE}M9.5 9.5a2.5 2.5 0 1 1 4 2c-1 .6-1.5 1-1.5 2M12 17v.1`,
  bell: "M6 17V10a6 6 0 0 1 12 0v7M4 17h16M10 21h4",
  theme: `${CIRCLE}v18M12 8h5M12 12h7M12 16h5`,
  exit: "M10 4H4v16h6M9 12h12M17 8l4 4-4 4",
  good: "M5 13l4.5 4.5L19 7",
  bad: "M6 6l12 12M18 6L6 18",
  warn: "M12 3L2 20h20zM12 10v4M12 17v.1",
  info: "M12 7a5 5 0 1 0 0 10a5 5 0 1 0 0-10M12 10a2 2 0 1 0 0 4a2 2 0 1 0 0-4",
  quiet: `${CIRCLE}M8 12h8`,
  plus: "M12 5v14M5 12h14",
  play: "M7 4l13 8-13 8z",
  pause: "M8 5v14M16 5v14",
  back: "M15 5l-7 7 7 7",
  next: "M9 5l7 7-7 7",
  copy: "M9 9h11v11H9zM15 5V4H4v11h1",
  client: "M3 4h18v16H3zM7 9l3 3-3 3M13 15h4",
  api: "M8 7l-5 5 5 5M16 7l5 5-5 5M13.5 5l-3 14",
  conductor: "M3 12h7M10 12c4 0 3-7 7-7h4M10 12h11M10 12c4 0 3 7 7 7h4",
  scheduler: "M3 4h18l-7 9v7l-4-2v-5z",
  placement: "M4 6c0-4 16-4 16 0s-16 4-16 0v12c0 4 16 4 16 0V6M4 12c0 4 16 4 16 0",
  compute: "M6 6h12v12H6zM10 10h4v4h-4zM9 2v4M15 2v4M9 18v4M15 18v4M2 9h4M2 15h4M18 9h4M18 15h4",
  libvirt: "M12 2l9 5v10l-9 5-9-5V7zM3 7l9 5 9-5M12 12v10",
  accelerator: "M13 2L4 14h7l-1 8 10-12h-7z",
  network: `${CIRCLE}c-5 5-5 13 0 18c5-5 5-13 0-18M3 12h18`,
};

/** @param {string} name @param {Record<string, number>} box */
export function icon(name, box = {}) {
  return svg(
    "svg",
    { class: "icon", viewBox: "0 0 24 24", width: 16, height: 16, "aria-hidden": "true", ...box },
    svg("path", { d: PATHS[name] }),
  );
}
