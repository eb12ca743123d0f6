"""Gives a page the tabs, captions and folds that GitHub lacks."""

from itertools import pairwise
from pathlib import Path
from xml.etree.ElementTree import Element, SubElement

from markdown.treeprocessors import Treeprocessor

import markers
from course import LESSON_PAGES, main_path, part_of


def begins_with(block: Element, tag: str) -> bool:
    return block.tag == "p" and not block.text and len(block) > 0 and block[0].tag == tag


def mark_captions(root: Element) -> None:
    """A caption is a paragraph in italics below a picture."""
    for parent in root.iter():
        for above, below in pairwise(parent):
            if begins_with(above, "img") and begins_with(below, "em"):
                below.set("class", "caption")


def fold_advice(root: Element) -> None:
    """Opening a hint with keys reveals only its first paragraph, the nudge. The rest gets a fold of its own."""
    for nudge in markers.take(root, "for"):
        rest = slice(nudge.position() + 1, None)
        if nudge.parent.tag != "details" or not nudge.parent[rest]:
            continue

        fold = Element("details")
        SubElement(fold, "summary").text = "The full advice"
        fold.extend(nudge.parent[rest])
        nudge.parent[rest] = [fold]


def is_line_of_links(block: Element) -> bool:
    """Whether a paragraph has nothing but a lesson's pages: the current one in bold, and links to the others."""
    links = [link.get("href") for link in block.findall("a")]
    between = (block.text or "") + "".join(child.tail or "" for child in block)
    return bool(links) and all(link in LESSON_PAGES for link in links) and not between.strip(" ·")


def tabs_of(page: Path) -> Element:
    tabs = Element("p", {"class": "lesson-tabs"})
    for name, label in LESSON_PAGES.items():
        if page.with_name(name).exists():
            tab = SubElement(tabs, "strong") if name == page.name else SubElement(tabs, "a", href=name)
            tab.text = label
            tab.tail = " "
    return tabs


def elective_notice() -> Element:
    notice = Element("p", {"class": "elective"})
    lead = SubElement(notice, "strong")
    lead.text = "This part is an elective."
    lead.tail = " You can skip it unless your course assigns it."
    return notice


class Layout(Treeprocessor):
    def __init__(self, page: Path) -> None:
        super().__init__()
        self.page = page

    def run(self, root: Element) -> None:
        mark_captions(root)
        fold_advice(root)
        if part := part_of(self.page):
            self.add_lesson_header(root, part)

    def add_lesson_header(self, root: Element, part: str) -> None:
        """Below a lesson's title, tabs replace the line of links to its pages, and an elective says that it is one."""
        if len(root) > 1 and is_line_of_links(root[1]):
            del root[1]
        if part not in main_path():
            root.insert(1, elective_notice())

        tabs = tabs_of(self.page)
        if len(tabs) > 1:
            root.insert(1, tabs)
