"""Starts the system's Chromium for Playwright."""

import shutil
from contextlib import contextmanager

from playwright.sync_api import sync_playwright


@contextmanager
def chromium(program="chromium"):
    path = shutil.which(program)
    assert path, "chromium is not on PATH. Run: scripts/setup console"
    with sync_playwright() as playwright:
        # Playwright itself disables background networking, component updates and sync.
        browser = playwright.chromium.launch(executable_path=path, args=["--disable-gpu", "--disable-quic"])
        try:
            yield browser
        finally:
            browser.close()
