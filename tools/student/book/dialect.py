"""Teaches Python-Markdown where GitHub's dialect, in which we write, differs from its own."""

import re

from markdown.preprocessors import Preprocessor

LIST_MARKER = re.compile(r"(-|\d+\.) ")
FOLD_CLASSES = {"<summary><b>Hint": "hint-box", "<summary><b>Predict": "predict-box"}


class Lists(Preprocessor):
    """Python-Markdown requires a blank line before each list item, and four spaces per level."""

    def run(self, lines: list[str]) -> list[str]:
        result = []
        margins: list[int] = []  # where the text of each open item begins
        is_fenced = False

        for line in lines:
            indent = len(line) - len(line.lstrip())
            margins = [margin for margin in margins if margin <= indent or not line]
            margin = max(margins, default=0)
            item = None if is_fenced else LIST_MARKER.match(line, margin)

            if item:
                result.append("")
            result.append(line and "    " * len(margins) + line[margin:])
            if item:
                margins.append(item.end())
            is_fenced ^= line.lstrip().startswith("```")
        return result


class Folds(Preprocessor):
    """Python-Markdown reads the contents of <details> only on request, and needs the summary on a line of its own."""

    def run(self, lines: list[str]) -> list[str]:
        result = []
        for line in lines:
            if not line.startswith("<details>"):
                result.append(line)
                continue

            summary = line.removeprefix("<details>")
            classes = "".join(f' class="{name}"' for start, name in FOLD_CLASSES.items() if summary.startswith(start))
            result += [f"<details markdown{classes}>", summary]
        return result
