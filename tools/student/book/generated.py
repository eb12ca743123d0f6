"""Writes the Markdown that no author has written: pages for source files and folders, and the list of puzzles."""

import os
from pathlib import Path
from urllib.parse import quote

from course import ROOT, find, part_of, title_of
from release_list import is_secret


def link(page: Path, text: str, target: Path) -> str:
    return f"[{text}]({quote(os.path.relpath(target, page.parent))})"


def source_page(file: Path) -> str:
    language = "cpp" if file.suffix == ".h" else file.suffix[1:]
    return f"# {file.relative_to(ROOT)}\n\n````{language}\n{file.read_text(errors='replace')}\n````\n"


def folder_page(folder: Path) -> str:
    entries = [entry for entry in find(folder, "[!.]*") if not is_secret(entry)]
    items = "".join(f"- {link(folder, f'`{entry.name}`', entry)}\n" for entry in entries)
    return f"# {folder.relative_to(ROOT)}\n\n{items}"


def notice_page(part: str) -> str:
    return (
        "# The rest of the book\n\n"
        f"This site has only lesson {part} and the pages that it links to. To build the whole book, run `./lab book`.\n"
    )


def puzzle_gallery(page: Path) -> str:
    """Lists the commands of all puzzles that have been released, each below its lesson's title."""
    text = "\n## All puzzles\n"
    for chapter in find(ROOT, "stage*/lessons/*/README.md"):
        if names := [puzzle.name.removesuffix(".puzzle.js") for puzzle in find(chapter.parent, "*.puzzle.js")]:
            text += f"\n{link(page, title_of(chapter), chapter)}\n"
            text += "".join(f"`./lab view {part_of(chapter)}-{name}`\n" for name in names)
    return text
