"""A person who double-clicks, on a line that delays and then loses each reply to a change."""

import re
import threading
from contextlib import contextmanager
from importlib.resources import files
from pathlib import Path

from playwright.sync_api import expect

from tests.console.steps import button, wait_until_loaded
from tests.system.support.cloud import DEADLINE
from tests.system.support.flaky_proxy import flaky_proxy

STATIC = Path(str(files("jetbridge.api.console") / "static"))
FORMS = "/ui/components/forms.js"
MAKERS = ("dialog", "form", "changeButton", "editButton", "deleteButton", "directButton")
# It passes every call on, and prints the caller's file and line when the person uses what the call has made.
REPORTER = """
import * as real from "./forms.js?real";
export * from "./forms.js?real";
const reporting = (name, event) => (...given) => {
  const place = new Error().stack.split("\\n")[2].match(/\\/ui\\/(.*:\\d+):\\d+/)[1];
  const report = () => console.debug(`used ${place}`);
  const made = real[name](...given);
  if (event) made.addEventListener(event, report); else report();
  return made;
};
export const dialog = reporting("dialog"), form = reporting("form", "submit");
""" + "".join(f'export const {name} = reporting("{name}", "click");\n' for name in MAKERS[2:])


def places_in_source():
    """Return the line of each call that makes a dialog, a form or a button with a change, by file and line number."""
    places = {}
    for path in STATIC.rglob("*.js"):
        source = path.read_text()
        imported = "".join(re.findall(r'import \{([^}]*)\} from "[./a-z]*/forms.js"', source))
        makers = set(MAKERS).intersection(re.findall(r"\w+", imported))
        for number, line in enumerate(source.splitlines(), 1):
            if makers.intersection(re.findall(r"(\w+)\(", line)):
                places[f"{path.relative_to(STATIC)}:{number}"] = line.strip()
    return places


def action_labels():
    """Return the labels of a server's actions, whose dialogs share one call."""
    return set(re.findall(r'\blabel: "([^"]+)"', (STATIC / "pages/server-actions.js").read_text()))


class BadLine:
    """``url`` reaches the cloud through the line. ``titles`` has those of the dialogs that were tried."""

    def __init__(self, page, cloud, proxy):
        self.page, self.cloud, self.url = page, cloud, proxy.url
        self.titles = set()
        self._changes = None
        self._answered, self._released = threading.Event(), threading.Event()
        self._visits = 0
        proxy.fault, proxy.after = self._fault, self._hold
        proxy.rewrite = lambda path, content: REPORTER.encode() if path == FORMS else content

    def _fault(self, method, path):
        if method == "GET" or path == "/ui/download" or self._changes is None:
            return None
        if self._changes and path.endswith("/auth/tokens"):
            return None  # the sign-in after a new password, or the second try to sign out
        self._changes.append((method, path))
        return "lose"

    def _hold(self, method, path):
        if method != "GET" and self._changes:
            self._answered.set()
            self._released.wait(DEADLINE)

    def visit(self, path):
        """Load the page anew, also if it is the present one."""
        self._visits += 1
        self.page.goto(f"{self.url}/ui/#/{path}{'&' if '?' in path else '?'}visit={self._visits}")
        wait_until_loaded(self.page)

    def open(self, opener, fields=None):
        """Double-click a button, and fill in the one dialog that it opens."""
        (button(self.page, opener) if isinstance(opener, str) else opener).first.dblclick()
        dialog = self.page.locator("dialog")
        expect(dialog.locator("[type=submit]")).to_have_count(1)
        for label, value in (fields or {}).items():
            control = dialog.get_by_label(label, exact=True)
            control.set_input_files(value) if isinstance(value, Path) else control.fill(value)
        return dialog

    @contextmanager
    def pressing(self, control):
        """Double-click, and click again while the reply is late. The block waits for the result of the lost reply."""
        self._changes = []
        self._answered.clear()
        self._released.clear()
        try:
            handle = control.element_handle()
            control.dblclick()
            assert self._answered.wait(DEADLINE), f"Nothing was sent: {self.page.locator('body').inner_text()[-600:]}"
            handle.evaluate("control => control.click()")
            self._released.set()
            yield
            assert len(self._changes) == len(set(self._changes)), self._changes
        finally:
            self._changes = None
            self._released.set()

    def confirm(self):
        """Confirm the open dialog, which must end in success."""
        dialog = self.page.locator("dialog")
        title = dialog.get_attribute("aria-label")
        self.titles.add(title)
        same = self.page.get_by_role("dialog", name=title, exact=True)
        with self.pressing(dialog.locator("[type=submit]")):
            expect(same.locator("form[data-sending]")).to_have_count(0)
            expect(same).to_have_text([])

    def run(self, opener, fields=None, shows=None):
        """Try a dialog. ``shows`` is a text of the message that follows it."""
        self.open(opener, fields)
        self.confirm()
        if shows:
            expect(self.page.locator("dialog")).to_contain_text(shows)
            button(self.page, "Close").click()
        expect(self.page.locator("dialog")).to_have_text([])


@contextmanager
def bad_line(page, cloud):
    with flaky_proxy(cloud.url) as proxy:
        try:
            yield BadLine(page, cloud, proxy)
        finally:
            page.goto("about:blank")
