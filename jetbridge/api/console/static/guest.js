// Connects term.js or noVNC to a console ticket. It runs in a frame, because they need a wider security policy.

const { kind, token } = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
const address = `${location.origin.replace(/^http/, "ws")}/remote-console/socket?${new URLSearchParams({ token })}`;

/** Tells the surrounding page. @param {"connected" | "closed"} state */
const report = (state, reason = "") => parent.postMessage({ state, reason }, location.origin);

async function serial() {
  // A serial line cannot tell the guest its size, so the terminal has the size that guests assume.
  const terminal = new Terminal({ cols: 80, rows: 24, cursorBlink: false });
  const decoder = new TextDecoder();
  terminal.open(document.body);
  // The terminal takes every other key, Tab included.
  addEventListener("keydown", (event) => event.shiftKey && event.key === "Tab" && event.stopPropagation(), true);

  const socket = new WebSocket(address, "binary");
  socket.binaryType = "arraybuffer";
  socket.addEventListener("open", () => {
    terminal.on("data", (text) => socket.send(text));
    terminal.element.focus(); // terminal.focus() does not move the browser's keyboard focus
    report("connected");
  });
  socket.addEventListener("message", ({ data }) => terminal.write(decoder.decode(data, { stream: true })));
  socket.addEventListener("close", ({ reason }) => report("closed", reason));
}

async function display() {
  const { default: RFB } = await import("/remote-console/novnc/core/rfb.js");
  const screen = new RFB(document.body, address);
  screen.scaleViewport = true;
  screen.background = "#000";
  screen.addEventListener("connect", () => {
    screen.focus();
    report("connected");
  });
  screen.addEventListener("disconnect", () => report("closed"));
  addEventListener("message", ({ origin, data }) => {
    if (origin === location.origin && data === "ctrl-alt-del") screen.sendCtrlAltDel();
  });
}

(kind === "vnc" ? display : serial)().catch((error) => report("closed", String(error)));
