"""Runs a command in a pseudo-terminal, and emulates the screen that it draws."""

import codecs
import fcntl
import html
import os
import select
import struct
import subprocess
import termios
import time

import pyte

# Only a test that fails waits this long, which allows for a first build.
PATIENCE_SECONDS = 900
COLORS = {"default": "#d8dee9", "red": "#ff8a80", "green": "#a3e08b"}
BACKGROUND = "#1f2430"


class Terminal:
    def __init__(self, command, folder, variables=None, patience=PATIENCE_SECONDS):
        self.patience = patience
        self.master, self.slave = os.openpty()
        self.screen = pyte.Screen(80, 24)
        self.stream = pyte.Stream(self.screen)
        self.decoder = codecs.getincrementaldecoder("utf-8")()
        self.output = ""
        self.resize(80, 24)
        self.first_modes = self.modes()

        # Our emulator knows every sequence in this terminal's description, apart from the alternate screen.
        environment = {name: value for name, value in os.environ.items() if name not in ("BROWSER", "DISPLAY", "NO_COLOR")}
        self.process = subprocess.Popen(
            ["setsid", "--ctty", *command],
            cwd=folder,
            env=environment | {"TERM": "linux"} | (variables or {}),
            stdin=self.slave,
            stdout=self.slave,
            stderr=self.slave,
        )

    def close(self):
        self.process.kill()
        self.process.wait()
        os.close(self.master)
        os.close(self.slave)

    def modes(self):
        return termios.tcgetattr(self.slave)

    def resize(self, columns, rows):
        self.screen.resize(rows, columns)
        fcntl.ioctl(self.master, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))

    def type(self, keys):
        os.write(self.master, keys.encode())

    def rows(self):
        return [row.rstrip() for row in self.screen.display]

    def text(self):
        return "\n".join(self.rows())

    def read(self, seconds):
        """Reads whatever arrives within this time, and everything that follows at once."""
        while select.select([self.master], [], [], seconds)[0]:
            text = self.decoder.decode(os.read(self.master, 65536))
            self.output += text
            self.stream.feed(text)
            seconds = 0

    def wait_until(self, condition, what):
        deadline = time.monotonic() + self.patience
        while not condition():
            assert time.monotonic() < deadline, f"waited in vain for {what}:\n{self.text()}"
            self.read(0.05)

    def wait_for(self, *texts):
        """Waits until the screen shows all of these, which may be wrapped."""
        self.wait_until(lambda: all(text in " ".join(self.text().split()) for text in texts), texts)

    def wait_for_exit(self):
        self.wait_until(lambda: self.process.poll() is not None, "the end")
        return self.process.returncode

    def picture(self, description):
        """Draws the screen as SVG."""
        width, height = 8.4, 18
        shapes = []
        for number, row in enumerate(self.rows()):
            cell = self.screen.buffer[number][0]
            color, top = COLORS[cell.fg], 10 + number * height
            if cell.reverse:
                shapes.append(f'<rect x="10" y="{top}" width="{80 * width:.0f}" height="{height}" fill="{color}"/>')
                color = BACKGROUND
            if row:
                weight = ' font-weight="bold"' if cell.bold else ""
                place = f'x="10" y="{top + 14}" textLength="{len(row) * width:.1f}"'
                shapes.append(f'<text {place} fill="{color}"{weight} xml:space="preserve">{html.escape(row)}</text>')

        size = f"{80 * width + 20:.0f} {24 * height + 20}"
        lines = [
            f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {size}" width="{size.split()[0]}" role="img"',
            '     font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="14">',
            f"<title>{html.escape(description)}</title>",
            f'<rect width="100%" height="100%" rx="6" fill="{BACKGROUND}"/>',
            *shapes,
            "</svg>\n",
        ]
        return "\n".join(lines)
