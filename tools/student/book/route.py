"""A hook for MkDocs, which makes "Previous" and "Next" follow the main path.

The table of contents lists only a lesson's chapter. The chapter leads to the lab, and the lab skips the hints and any
electives. An elective or extra page leads back to the main path.
"""

from pathlib import PurePosixPath
from typing import Any

from mkdocs.structure.files import Files
from mkdocs.structure.nav import Navigation
from mkdocs.structure.pages import Page

from contents import ELECTIVES

chapters: dict[str, Page] = {}  # by the source paths of their labs and hints


def page_beside(chapter: Page, name: str, files: Files) -> Page | None:
    source = PurePosixPath(chapter.file.src_uri)
    file = files.get_file_from_path(str(source.with_name(name)))
    if source.name != "README.md" or file is None:
        return None
    chapters[file.src_uri] = chapter
    return file.page


def on_nav(nav: Navigation, files: Files, **_: Any) -> None:
    last = None  # the latest page of the main path
    waiting: list[Page] = []  # the pages that lead to the next one on the main path

    for page in nav.pages:
        is_on_path = page.parent is None or page.parent.title != ELECTIVES
        lab = page_beside(page, "lab.md", files)
        hints = page_beside(page, "hints.md", files)
        end = lab or page

        page.previous_page = last
        page.next_page = lab
        if lab:
            lab.previous_page = page
        if hints:
            hints.previous_page = end

        if is_on_path:
            for earlier in waiting:
                earlier.next_page = page
            last, waiting = end, []
        waiting += [end, hints] if hints else [end]


def on_page_context(context: dict[str, Any], page: Page, **_: Any) -> None:
    """Opens the table of contents at the chapter while its lab or its hints are shown."""
    chapters.get(page.file.src_uri, page).active = True


def on_post_page(output: str, page: Page, **_: Any) -> None:
    chapters.get(page.file.src_uri, page).active = False
