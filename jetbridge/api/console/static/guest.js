// Connects xterm.js or noVNC to a console ticket. It runs in a frame, because they need a wider security policy.

const { kind, token } = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
const address = `${location.origin.replace(/^http/, "ws")}/remote-console/socket?${new URLSearchParams({ token })}`;

/** Tells the surrounding page. @param {"connected" | "closed"} state */
const report = (state, reason = "") => parent.postMessage({ state, reason }, location.origin);

async function serial() {
  const [{ Terminal }, { FitAddon }] = await Promise.all([
    import("/ui/vendor/xterm.mjs"),
    import("/ui/vendor/addon-fit.mjs"),
  ]);
  const terminal = new Terminal({
    fontFamily: 'ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace',
    fontSize: innerWidth < 600 ? 11 : 14,
    scrollback: 5000,
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  terminal.open(document.body);
  new ResizeObserver(() => fit.fit()).observe(document.body);
  // The terminal takes every other key, Tab included.
  terminal.attachCustomKeyEventHandler((event) => !(event.shiftKey && event.key === "Tab"));

  const socket = new WebSocket(address, "binary");
  socket.binaryType = "arraybuffer";
  socket.addEventListener("open", () => {
    terminal.onData((text) => socket.send(text));
    terminal.focus();
    report("connected");
  });
  socket.addEventListener("message", ({ data }) => terminal.write(new Uint8Array(data)));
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
