"""Tells the book's readers where to get the code."""
import argparse
import html
import os
import re
import shlex
from urllib.parse import urlsplit

MARK = "<!-- repository -->\n"


def on_github() -> str | None:
    """The repository whose workflow is building the book, if any."""
    server, name = os.environ.get("GITHUB_SERVER_URL"), os.environ.get("GITHUB_REPOSITORY")
    return f"{server}/{name}" if server and name else None


def is_web_page(address: str) -> bool:
    return urlsplit(address).scheme in ("http", "https")


def public_address(text: str) -> str:
    """Validates the value of --repository, which every reader will see."""
    if not re.fullmatch(r"\w[\w.~:/@%+-]*", text):
        raise argparse.ArgumentTypeError("expected an address for git clone, such as https://example.org/course.git")
    url = urlsplit(text)
    if url.password or (url.username and is_web_page(text)):
        raise argparse.ArgumentTypeError("the book would publish the login in this address, so leave it out")
    return text


def with_clone_command(text: str, address: str | None) -> str:
    """Replaces the mark in a page with the commands that get the code."""
    if not address:
        return text
    return text.replace(MARK, f"To get the code, run:\n\n```\ngit clone {shlex.quote(address)} octet\ncd octet\n```\n\n")


def footer(address: str | None) -> str:
    """The HTML at the bottom of every page. With the theme's own link, each page would query GitHub's API."""
    if not address:
        return ""
    if is_web_page(address):
        return f'<a href="{html.escape(address)}">Get the code</a>'
    return f"Get the code: git clone {html.escape(address)}"
