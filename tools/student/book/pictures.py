"""Keeps pictures legible on a phone and in dark mode."""

import re
from pathlib import Path
from xml.etree.ElementTree import Element

PHONE_WIDTH = 480  # a picture of up to this many pixels is still legible when it shrinks to fit a phone
COLUMN_WIDTH = 680  # the narrowest that a page gets on a laptop


def width_of(file: Path) -> int:
    """Returns 0 if the file doesn't say."""
    if file.suffix == ".png":
        return int.from_bytes(file.read_bytes()[16:20], "big")
    if file.suffix == ".svg" and (declared := re.search(r"<svg[^>]*\swidth=.(\d+)", file.read_text())):
        return int(declared[1])
    return 0


def style_picture(picture: Element, file: Path) -> None:
    classes = []
    if file.suffix == ".svg" and "prefers-color-scheme" not in file.read_text():
        classes.append("light-only")

    # A wide picture scrolls rather than shrinking until its text is illegible.
    width = width_of(file)
    if width > PHONE_WIDTH:
        classes.append("wide")
        picture.set("style", f"--legible-width: {min(width * 7 // 8, COLUMN_WIDTH)}px")

    if classes:
        picture.set("class", " ".join(classes))
