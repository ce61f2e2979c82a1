// The libraries that guest.js loads by URL. Only the type checker uses this file.

declare class Terminal {
  constructor(options: { cols: number; rows: number; cursorBlink: boolean });
  open(parent: HTMLElement): void;
  on(event: "data", listener: (text: string) => void): void;
  write(text: string): void;
  element: HTMLElement;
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
