"""A marker is a comment such as <!-- tour 4a -->, on the line above the paragraph that it is about.

GitHub hides it and shows only the paragraph. docs/maintain/lessons.md lists the markers.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from markdown.preprocessors import Preprocessor
from markdown.util import STX

MARKER = re.compile(r"( *)<!-- (tour|sandbox|experiment|defenses|for)( .*)? -->")
PLACEHOLDER = f"{STX}marker"  # Python-Markdown removes this control character from its input


class Comments(Preprocessor):
    """Turns each marker into a paragraph of its own, and removes other comments, which would split a list or a table."""

    def run(self, lines: list[str]) -> list[str]:
        result = []
        is_comment = False

        for line in lines:
            if marker := MARKER.fullmatch(line.rstrip()):
                indent, name, argument = marker.groups("")
                result += ["", f"{indent}{PLACEHOLDER} {name}{argument}", ""]
            elif is_comment or line.lstrip().startswith("<!--"):
                _, end, rest = line.partition("-->")
                is_comment = not end
                result += [rest] if rest.strip() else []
            else:
                result.append(line)
        return result


@dataclass
class Marked:
    paragraph: Element
    parent: Element
    argument: str

    def position(self) -> int:
        return list(self.parent).index(self.paragraph)


def take(root: Element, name: str) -> Iterator[Marked]:
    """Removes the markers with this name from the tree, and yields their paragraphs."""
    for parent in list(root.iter()):
        children = list(parent)
        for position, child in enumerate(children):
            words = (child.text or "").split()
            if words[:2] != [PLACEHOLDER, name]:
                continue

            parent.remove(child)
            if position + 1 < len(children):
                yield Marked(children[position + 1], parent, " ".join(words[2:]))
