"""Puts tours, sandboxes, experiments and puzzles where a page's markers and commands ask for them."""

import base64
import json
import re
import zlib
from pathlib import Path
from xml.etree.ElementTree import Element

from markdown.treeprocessors import Treeprocessor

import markers
import sandboxes
import viewers
from course import ROOT, lesson_of, part_of
from files import Files, address_of
from layout import begins_with
from modules import script_for

HERE = Path(__file__).parent
PUZZLE_COMMAND = re.compile(r"\./lab view (?P<name>(?P<part>\d[a-z])-(?P<puzzle>[\w-]+))")


def title_of_puzzle(recording: Path) -> str:
    """Reads the title from the recording, because a release has no runs.yaml."""
    return str(json.loads(zlib.decompress(base64.b64decode(recording.read_text().split('"')[1])))["title"])


class Widgets(Treeprocessor):
    """A widget that hasn't been released is left out, and its paragraph stays.

    Since the viewer's pages take long to make, the same goes for those beyond a lesson that is built by itself.
    """

    def __init__(self, page: Path, files: Files, *, has_sandboxes: bool) -> None:
        super().__init__()
        self.page = page
        self.files = files
        self.has_sandboxes = has_sandboxes
        self.scripts: list[str] = []  # HTML for the end of the page

    def run(self, root: Element) -> None:
        for marked in markers.take(root, "tour"):
            self.add_tour(marked)

        for marked in markers.take(root, "sandbox"):
            if self.has_sandboxes:
                self.add_sandbox(marked)
            elif root.find(".//iframe") is None:
                self.add_tour(marked)

        for marked in markers.take(root, "experiment"):
            self.add_experiment(marked)
        for _ in markers.take(root, "defenses"):
            self.add_defenses()
        for code in root.findall(".//code"):
            self.make_puzzle_button(code)

        if self.page == ROOT / "docs/learn/introduction.md":
            self.scripts.append(script_for(HERE / "bill/main.js"))  # makes the first paragraph playable

    def part_for(self, marked: markers.Marked) -> str:
        return marked.argument or part_of(self.page) or ""

    def add_tour(self, marked: markers.Marked) -> None:
        """The tour plays below the paragraph, and replaces it if it is a picture."""
        part = self.part_for(marked)
        lesson = lesson_of(part)
        if self.files.notice or not lesson or not (lesson / "tour.js").exists():
            return

        title = (lesson / "tour.js").read_text().partition("\n")[0].lstrip("/ ")
        address = address_of(viewers.add_recording(self.files, lesson, part), self.page)
        player = Element("iframe", {"class": "player", "title": f"Animation: {title}", "src": f"{address}?embedded"})
        marked.parent.insert(marked.position() + 1, player)
        if begins_with(marked.paragraph, "img"):
            marked.parent.remove(marked.paragraph)

    def add_sandbox(self, marked: markers.Marked) -> None:
        """book.js replaces the paragraph, provided that the browser can run the sandbox."""
        if lesson := lesson_of(self.part_for(marked)):
            marked.paragraph.set("data-sandbox", address_of(viewers.add_sandbox(self.files, lesson), self.page))
            marked.paragraph.set("data-title", sandboxes.title_of(lesson))

    def add_experiment(self, marked: markers.Marked) -> None:
        """The experiment's script replaces the paragraph."""
        experiment = self.page.with_name("experiment.js")
        if experiment.exists():
            marked.paragraph.set("id", "experiment")
            self.scripts.append(script_for(experiment))

    def add_defenses(self) -> None:
        """The script turns a plot into a panel in which the reader switches defenses on and off."""
        data = self.page.with_name("defenses.json")
        if data.exists():
            self.scripts.append(f'<script type="application/json" id="recorded-defenses">{data.read_text()}</script>')
            self.scripts.append(script_for(HERE / "defenses.js"))

    def make_puzzle_button(self, code: Element) -> None:
        command = PUZZLE_COMMAND.fullmatch(code.text or "")
        if self.files.notice or not command or not (lesson := lesson_of(command["part"])):
            return

        recording = lesson / f"{command['puzzle']}.puzzle.js"
        if recording.exists():
            code.tag = "a"
            code.text = f"Play “{title_of_puzzle(recording)}”"
            code.set("class", "md-button puzzle")
            code.set("href", address_of(viewers.add_recording(self.files, lesson, command["name"]), self.page))
