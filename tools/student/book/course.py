"""Finds the course's lessons in the tree."""

import functools
import json
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
RULE = r"\d[a-z]\.\d+"  # a rule's number, such as 4a.2
LESSON_PAGES = {"README.md": "Chapter", "lab.md": "Lab", "hints.md": "Hints"}


def find(folder: Path, patterns: str) -> list[Path]:
    """Returns each file once, in the order of the patterns, which are separated by spaces."""
    return list(dict.fromkeys(file for pattern in patterns.split() for file in sorted(folder.glob(pattern))))


@functools.cache
def main_path() -> list[str]:
    """The parts of the main path, in order."""
    stages = json.loads(subprocess.check_output(["cmake", "-P", ROOT / "cmake/report.cmake"]))
    return [part["id"] for stage in stages for part in stage["parts"] if part["main_path"]]


def lesson_of(part: str) -> Path | None:
    """The folder of the part's lesson, unless it hasn't been released."""
    return next(ROOT.glob(f"stage*/lessons/{part}-*"), None)


def part_of(page: Path) -> str | None:
    """The part whose chapter, lab or hints are on this page."""
    is_lesson = page.name in LESSON_PAGES and page.match("stage*/lessons/[0-9]*/*")
    return page.parent.name.partition("-")[0] if is_lesson else None


def title_of(page: Path) -> str:
    return page.read_text().partition("\n")[0].lstrip("# ")
