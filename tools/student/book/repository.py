"""Leads the book's readers to its code. Only a GitHub workflow knows where that is."""
import html
import os

MARK = "<!-- repository -->\n"


def address():
    """The repository's web page, or None outside a workflow."""
    server, name = os.environ.get("GITHUB_SERVER_URL"), os.environ.get("GITHUB_REPOSITORY")
    return f"{server}/{name}" if server and name else None


def with_clone_command(text):
    """Replaces the mark in a page with a paragraph on how to get the code."""
    if not address():
        return text
    name = os.environ["GITHUB_REPOSITORY"]
    commands = f"git clone {address()}.git\ncd {name.rpartition('/')[2]}"
    return text.replace(MARK, f"The code is in the repository [{name}]({address()}):\n\n```\n{commands}\n```\n\n")


def footer():
    """The HTML at the bottom of every page. With the theme's own link, each page would query GitHub's API."""
    return f'<a href="{html.escape(address())}">Get the code</a>' if address() else ""
