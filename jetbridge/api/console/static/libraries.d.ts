// The libraries that guest.js loads by URL. Only the type checker uses this file.

declare module "*/xterm.mjs" {
  export { Terminal } from "@xterm/xterm";
}
declare module "*/addon-fit.mjs" {
  export { FitAddon } from "@xterm/addon-fit";
}
declare module "*/rfb.js" {
  export default class RFB extends EventTarget {
    constructor(target: HTMLElement, url: string);
    scaleViewport: boolean;
    background: string;
    focus(): void;
    sendCtrlAltDel(): void;
  }
}
