"""Adds the pages in which the viewer shows a tour, a puzzle or a sandbox. Each function returns the page's place."""

import shutil
import subprocess
from pathlib import Path

import sandboxes
from course import ROOT
from files import Files


def add_page(files: Files, lesson: Path, name: str, html: str) -> Path:
    # The page is as deep in the book as .lab/ is in the tree, so its links to lessons need only other file names.
    html = html.replace('/README.md"', '/index.html"').replace('/lab.md"', '/lab.html"')
    html = html.replace('rel="icon" href="data:,"', 'rel="icon" href="../icon.svg"')
    script = Path(__file__).with_name("scheme.js").read_text()

    place = Path(lesson.parents[1].name, f"{name}.html")
    files.create(place).write_text(html.replace("</style>", f"</style><script>{script}</script>", 1))
    return place


def add_recording(files: Files, lesson: Path, name: str) -> Path:
    """Adds what `./lab view NAME` shows."""
    subprocess.run([ROOT / "tools/student/view/tour", name], stdout=subprocess.DEVNULL, check=True)
    return add_page(files, lesson, name, (ROOT / f".lab/{name}.html").read_text())


def add_sandbox(files: Files, lesson: Path) -> Path:
    place = add_page(files, lesson, f"{lesson.name[:2]}-sandbox", sandboxes.page_of(lesson))
    shutil.copy(sandboxes.script_of(lesson), files.folder / place.parent)
    return place
