"""Serves build/book/ to a headless browser, and collects the problems that a script in browser/ finds there."""
import http.server
import json
import subprocess
import tempfile
import threading
from pathlib import Path

ROOT = Path(__file__).resolve().parents[4]
BOOK = ROOT / "build/book"
AXE = ROOT / ".lab/node_modules/axe-core/axe.min.js"
# A book needn't be at the root of its server.
FOLDERS = {"/course/": BOOK, "/check/": ROOT / "tools/student/book", "/viewer/": ROOT / "viewer"}


class Handler(http.server.SimpleHTTPRequestHandler):
    def translate_path(self, path):
        for prefix, folder in FOLDERS.items():
            if path.startswith(prefix):
                self.directory = str(folder)
                return super().translate_path(path.removeprefix(prefix))
        return str(AXE) if path == "/axe.js" else ""

    def do_POST(self):
        """Receives the browser's final report."""
        self.server.report = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(204)
        self.end_headers()
        self.server.browser.terminate()

    def log_message(self, *_):
        pass


def chromium(scheme, motion):
    """Returns a function that makes the command line, given a folder for the profile."""
    return lambda profile: [
        "chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-sync",
        "--disable-background-networking", "--disable-component-update", f"--user-data-dir={profile}",
        f"--blink-settings=preferredColorScheme={int(scheme == 'light')}", "--window-size=1400,900",
        f"--force-prefers-{motion}-motion"]


def firefox(profile):
    # Firefox has no option against background traffic, so we give it a proxy that doesn't exist. The loopback bypasses it.
    preferences = {"network.proxy.type": 1, "network.proxy.socks": "127.0.0.1", "network.proxy.socks_port": 9,
                   "network.proxy.socks_remote_dns": True, "network.proxy.failover_direct": False}
    lines = [f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in preferences.items()]
    Path(profile, "user.js").write_text("".join(lines))
    return ["firefox-esr", "--headless", "--no-remote", "--profile", profile]


def problems_in(browser, page):
    """Opens a page of tests/browser/, and waits for its report."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.report = ["the browser stopped without a report"]
    threading.Thread(target=server.serve_forever, daemon=True).start()

    with server, tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        address = f"http://127.0.0.1:{server.server_port}/check/tests/browser/{page}"
        server.browser = subprocess.Popen([*browser(profile), address], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        server.browser.wait()
        server.shutdown()
    return server.report
