// Starts the console: signs in, draws the navigation and shows the page that the URL names.

import { setAside } from "./components/drafts.js";
import { icon } from "./components/icons.js";
import { failure } from "./components/live.js";
import { bellAndBanner } from "./components/notices.js";
import { sections } from "./components/sections.js";
import { finishSignOn, isReturning } from "./components/sign-on.js";
import { signOutOrExplain } from "./components/sign-out.js";
import { button, empty, heading, link, toasts } from "./components/ui.js";
import { CONSOLE, get, keepOnlyToken, session } from "./lib/api.js";
import { config } from "./lib/config.js";
import { fill, h } from "./lib/dom.js";
import { current, href } from "./lib/route.js";

/**
 * Each page by its path: the navigation section, and the module that draws it.
 * @type {[string, string, () => Promise<{default: (visit: Visit) => Child}>][]}
 */
const PAGES = [
  ["fleet", "fleet", () => import("./pages/fleet.js")],
  ["hosts/*", "fleet", () => import("./pages/host.js")],
  ["hosts/*/drain", "fleet", () => import("./pages/host-drain.js")],
  ["hosts/*/devices/*", "fleet", () => import("./pages/device.js")],
  ["servers", "servers", () => import("./pages/servers.js")],
  ["servers/*", "servers", () => import("./pages/server.js")],
  ["servers/*/console", "servers", () => import("./pages/server-console.js")],
  ["launch", "servers", () => import("./pages/launch.js")],
  ["journeys", "journeys", () => import("./pages/journeys.js")],
  ["journeys/*", "journeys", () => import("./pages/journey.js")],
  ["usage", "usage", () => import("./pages/usage.js")],
  ["volumes", "volumes", () => import("./pages/volumes.js")],
  ["network", "network", () => import("./pages/network.js")],
  ["queue", "queue", () => import("./pages/queue.js")],
  ["images", "images", () => import("./pages/images.js")],
  ["flavors", "admin", () => import("./pages/flavors.js")],
  ["users", "admin", () => import("./pages/users.js")],
  ["quotas", "admin", () => import("./pages/quotas.js")],
  ["start", "admin", () => import("./pages/start.js")],
  ["notices", "", () => import("./pages/notices.js")],
  ["account", "", () => import("./pages/account.js")],
  ["learn", "learn", () => import("./pages/learn.js")],
];
const THEME = "jetbridge.theme";

const main = h("main", { tabindex: -1 });
const navigation = h("nav", { "aria-label": "Main" });
let visit = new AbortController();
let signedIn = new AbortController();
let shownPath = "";
let signingIn = false;
/** The page with unsent input that the sign-in form has replaced. @type {{hash: string, reopen: () => void} | undefined} */
let interrupted;

/** @param {string | undefined} selected */
function drawNavigation(selected) {
  fill(
    navigation,
    sections().map(({ id, label, path }) =>
      h("a", { href: href([path]), "aria-current": id === selected && "page" }, icon(id), label),
    ),
  );
}

async function showPage() {
  visit.abort();
  visit = new AbortController();
  const { signal } = visit;
  const { segments, query } = current();
  const pattern = segments.map((each, at) => (at % 2 ? "*" : each)).join("/") || sections()[0].path;
  const [, section, load] = PAGES.find(([path]) => path === pattern) ?? [];
  drawNavigation(section);
  main.ariaBusy = "true";
  const page = await load?.().then(
    (module) => module.default,
    (error) => () => failure(error, () => location.reload()),
  );
  if (signal.aborted) return;
  const params = segments.filter((_, at) => at % 2);
  document.title = "Jetbridge";
  fill(
    main,
    page
      ? page({ params, query, signal })
      : [heading("Page not found"), empty("The console has no page at this address", link("Go to the start page", []))],
  );
  main.ariaBusy = null;
  if (shownPath && shownPath !== href(segments)) {
    main.focus();
    scrollTo(0, 0);
  }
  shownPath = href(segments);
}

function switchTheme() {
  const { dataset } = document.documentElement;
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const next = (dataset.theme || system) === "dark" ? "light" : "dark";
  dataset.theme = next === system ? "" : next;
  localStorage.setItem(THEME, dataset.theme);
}

/** @param {boolean} authenticated @param {Child} bell */
function header(authenticated, bell) {
  /** @param {string} name @param {string} label @param {() => unknown} click */
  const tool = (name, label, click) =>
    h("button", { type: "button", "aria-label": label, title: label, on: { click } }, icon(name));
  return h(
    "header",
    "",
    button("Skip to content", () => main.focus(), "skip"),
    h(
      "a",
      { class: "brand", href: href([]), title: `Version ${session.version}` },
      h("img", { src: "/ui/icon.svg", alt: "" }),
      "Jetbridge",
    ),
    navigation,
    h(
      "div",
      "account",
      h("span", "", session.user, h("small", "", `Project: ${session.project}`)),
      bell,
      h("a", { href: href(["account"]), "aria-label": "Your account", title: "Your account" }, icon("key")),
      h("a", { href: "/ui/manual/index.md", target: "_blank", "aria-label": "Manual", title: "Manual" }, icon("help")),
      tool("theme", "Switch between light and dark", switchTheme),
      authenticated && tool("exit", "Sign out", signOutOrExplain),
    ),
  );
}

async function start() {
  const present = await get(`${CONSOLE}/session`);
  if (session.user_id && (present.user_id !== session.user_id || present.project_id !== session.project_id)) {
    keepOnlyToken();
    return location.reload(); // so that nothing of the earlier user stays in memory
  }
  Object.assign(session, present);
  signedIn = new AbortController();
  const [bell, banner] = bellAndBanner(signedIn.signal);
  fill(document.body, header((await config).auth_strategy !== "none", bell), banner, main, toasts);
  signingIn = false;
  if (interrupted?.hash === location.hash) {
    interrupted.reopen();
    document.title = `${main.querySelector("h1")?.textContent} · Jetbridge`;
    dispatchEvent(new Event("signed-in"));
  } else showPage();
  interrupted = undefined;
}

const invitation = () => current().segments[0] === "invitation" && current().segments[1];

/** Shows the sign-in form, or the invitation that the URL holds. */
async function showSignIn() {
  const reopen = !signingIn && !invitation() && setAside(main);
  interrupted = reopen ? { hash: location.hash, reopen } : undefined;
  signingIn = true;
  signedIn.abort();
  if (!interrupted) {
    visit.abort();
    fill(main);
  }
  const { invitationPage, signInPage } = await import("./pages/sign-in.js");
  const secret = invitation();
  const settings = await config;
  fill(document.body, secret ? invitationPage(secret, settings, start) : signInPage(settings, start), toasts);
  if (!settings.sso_issuer) document.querySelector("input")?.focus();
}

async function begin() {
  if (isReturning()) await finishSignOn();
  return invitation() ? showSignIn() : start();
}

document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? "";
addEventListener("hashchange", () => (signingIn || invitation() ? showSignIn() : showPage()));
addEventListener("signed-out", () => signingIn || showSignIn());
begin().catch((error) => {
  if (!signingIn)
    fill(
      document.body,
      h(
        "main",
        "",
        failure(error, () => location.reload()),
      ),
    );
});
