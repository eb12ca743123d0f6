"""Keeps track of the files of the tree that appear in the book, and of where they appear."""

import os
import shutil
from pathlib import Path
from urllib.parse import quote

from course import ROOT
from release_list import is_secret

PICTURES = (".svg", ".png", ".gif")
MOVED = {"docs/learn/introduction.md": "index.md", "README.md": "about.md"}  # the home page is for learners


def place_of(file: Path) -> Path:
    """The file's path in the source folder of MkDocs. Sources and folders become pages."""
    name = file.relative_to(ROOT)
    if file.suffix != ".md" and file.suffix not in PICTURES:
        return Path(f"{name}.md".lstrip("."))
    return Path(MOVED.get(str(name), name))


def address_of(place: Path, page: Path) -> str:
    """The URL of a place in the finished book, relative to the page."""
    if place.name == "README.md":
        place = place.with_name("index.html")
    elif place.suffix == ".md":
        place = place.with_suffix(".html")
    return quote(os.path.relpath(place, place_of(page).parent))


class Files:
    """The source folder of MkDocs, which grows as we find links."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.pages: list[Path] = []  # the files to render, in the order in which they were added
        self.notice: Path | None = None  # once set, links lead here instead of adding pages

    def create(self, place: Path) -> Path:
        """Makes the folders above a place, and returns its full path."""
        path = self.folder / place
        path.parent.mkdir(parents=True, exist_ok=True)
        return path

    def add(self, file: Path) -> Path:
        """Returns the file's place."""
        place = place_of(file)
        if (self.folder / place).exists():
            return place

        if file.suffix in PICTURES:
            shutil.copyfile(file, self.create(place))
        else:
            self.create(place).touch()
            self.pages.append(file)
        return place

    def link(self, page: Path, target: Path) -> str | None:
        """Adds the target and returns its URL, unless it is missing or must not be published."""
        target = target.resolve()
        if not target.is_relative_to(ROOT) or not target.exists() or is_secret(target):
            return None

        if self.notice and target.suffix not in PICTURES and target not in self.pages:
            return address_of(self.notice, page)
        return address_of(self.add(target), page)
