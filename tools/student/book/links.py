"""Points a page's links at the book, and adds links to the headers and the rules that it mentions."""

import functools
import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit
from xml.etree.ElementTree import Element, SubElement

from markdown.treeprocessors import Treeprocessor
from markdown.util import AMP_SUBSTITUTE

from course import ROOT, RULE, find
from files import Files
from pictures import style_picture

HEADER = re.compile(r"[\w/-]+\.h")
CITATION = re.compile(rf"\b({RULE})\b")


@functools.cache
def pages_of_rules() -> dict[str, Path]:
    """Maps each rule to the page that defines it. A plain search saves us from parsing every page twice."""
    definition = re.compile(rf"^- \*\*({RULE}) ", re.MULTILINE)
    pages = find(ROOT, "stage*/lessons/**/*.md")
    return {rule: page for page in pages for rule in definition.findall(page.read_text())}


def linkable(element: Element) -> Iterator[Element]:
    """Yields the elements in which we may add links. A summary is a button, and a rule's title doesn't link to itself."""
    if element.tag in ("a", "pre", "summary") or (element.tag == "strong" and "id" in element.attrib):
        return
    yield element
    for child in element:
        yield from linkable(child)


def anchor_rules(root: Element) -> None:
    for title in root.findall(".//li/strong[1]") + root.findall(".//li/p[1]/strong[1]"):
        if definition := re.match(rf"({RULE}) ", title.text or ""):
            title.set("id", definition[1])


class Links(Treeprocessor):
    def __init__(self, page: Path, files: Files) -> None:
        super().__init__()
        self.page = page
        self.files = files

    def run(self, root: Element) -> None:
        for link in root.findall(".//a"):
            self.resolve(link, "href")
        for picture in root.findall(".//img"):
            if file := self.resolve(picture, "src"):
                style_picture(picture, file)

        anchor_rules(root)
        for element in list(linkable(root)):
            if element.tag == "code":
                self.link_header(element)
            else:
                self.link_rules(element)

    def resolve(self, element: Element, attribute: str) -> Path | None:
        """Returns the file that a link or a picture refers to. If the book can't have it, only the text remains."""
        url = urlsplit(element.get(attribute, ""))
        is_mail = AMP_SUBSTITUTE in url.path  # Python-Markdown obfuscates these
        if url.scheme or url.netloc or is_mail or not url.path:
            return None

        file = self.page.parent / unquote(url.path)
        if address := self.files.link(self.page, file):
            element.set(attribute, url._replace(path=address).geturl())
            return file

        element.tag = "span"
        element.text = element.get("alt", element.text)
        element.attrib.clear()
        return None

    def link_header(self, code: Element) -> None:
        name = code.text or ""
        if not HEADER.fullmatch(name):
            return

        stage = ROOT / self.page.relative_to(ROOT).parts[0]
        if address := self.files.link(self.page, (stage if name.startswith("api/") else ROOT) / name):
            code.tag = "a"
            code.text = None
            code.set("href", address)
            SubElement(code, "code").text = name

    def link_rules(self, element: Element) -> None:
        element.text, children = self.split_at_rules(element.text or "")
        for child in element:
            child.tail, links = self.split_at_rules(child.tail or "")
            children += [child, *links]
        element[:] = children

    def split_at_rules(self, text: str) -> tuple[str, list[Element]]:
        """Returns the text before the first rule, and a link for each rule with the text after it as its tail."""
        links: list[Element] = []
        for citation in reversed(list(CITATION.finditer(text))):
            rule = citation[0]
            page = pages_of_rules().get(rule)
            if page and (address := self.files.link(self.page, page)):
                link = Element("a", href=f"{address}#{rule}")
                link.text = rule
                text, link.tail = text[: citation.start()], text[citation.end() :]
                links.insert(0, link)
        return text, links
