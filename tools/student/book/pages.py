"""A hook for MkDocs, which renders the pages in the table of contents and everything that they link to.

MkDocs needs the list of pages before it parses any, whereas we find pages by following links. We therefore render them
first, give MkDocs nothing but their titles, and hand over the HTML when it gets to each page.
"""

import subprocess
from pathlib import Path
from typing import Any

from markdown import Markdown
from markdown.inlinepatterns import SimpleTextInlineProcessor
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import TableOfContents, get_toc

import dialect
import generated
import markers
from contents import Entry, contents, lesson_contents
from course import LESSON_PAGES, ROOT, RULE, find
from files import Files, place_of
from layout import Layout
from links import Links
from repository import with_clone_command
from widgets import Widgets

rendered: dict[str, tuple[str, TableOfContents]] = {}  # by the pages' places


def markdown_of(file: Path, repository: str | None) -> str:
    if file.is_dir():
        return generated.folder_page(file)
    if file.suffix != ".md":
        return generated.source_page(file)

    gallery = generated.puzzle_gallery(file) if file == ROOT / "docs/learn/play.md" else ""
    return with_clone_command(file.read_text(), repository) + gallery


def extend(parser: Markdown, file: Path, files: Files, widgets: Widgets) -> None:
    """A higher priority runs earlier."""
    # Fenced code is set aside at 25, and blocks of HTML at 20.
    parser.preprocessors.register(dialect.Lists(), "lists", 27)
    parser.preprocessors.register(markers.Comments(), "comments", 23)
    parser.preprocessors.register(dialect.Folds(), "folds", 22)

    # GitHub needs an empty anchor for each rule, which we drop before HTML is set aside at 90. Links puts it on the title.
    parser.inlinePatterns.register(SimpleTextInlineProcessor(rf'()<a id="{RULE}"></a>'), "rule_anchors", 95)

    # Inline markup is parsed at 20. The widgets come last, because their links already point into the book.
    parser.treeprocessors.register(Layout(file), "layout", 17)
    parser.treeprocessors.register(Links(file, files), "links", 16)
    parser.treeprocessors.register(widgets, "widgets", 15)


def render(file: Path, files: Files, config: MkDocsConfig) -> None:
    parser = Markdown(extensions=config["markdown_extensions"], extension_configs=config["mdx_configs"])
    widgets = Widgets(file, files, has_sandboxes=config["extra"]["sandboxes"])
    if file.is_dir() or file.suffix == ".md":
        extend(parser, file, files, widgets)

    text = markdown_of(file, config["extra"]["repository"])
    html = parser.convert(text)
    rendered[str(place_of(file))] = ("\n".join([html, *widgets.scripts]), get_toc(parser.toc_tokens))

    title = next((line for line in text.splitlines() if line.startswith("# ")), "")
    files.create(place_of(file)).write_text(title)


def render_lesson(part: str, files: Files, config: MkDocsConfig) -> None:
    """Renders the lesson's pages and those that they link to. Any further link leads to a notice."""
    for name in LESSON_PAGES:
        for page in find(ROOT, f"stage*/lessons/{part}-*/{name}"):
            files.add(page)

    own_count = len(files.pages)
    for file in files.pages[:own_count]:
        render(file, files, config)

    files.notice = Path("not-included.md")
    for file in files.pages[own_count:]:
        render(file, files, config)
    files.create(files.notice).write_text(generated.notice_page(part))
    if "index.md" not in rendered:  # the logo links to it
        files.create(Path("index.md")).write_text(generated.notice_page(part))


def navigation(entry: Entry | list[Entry], files: Files) -> object:
    """Adds the entry's pages to the book, and replaces them with their places."""
    if isinstance(entry, list):
        return [navigation(each, files) for each in entry]
    if isinstance(entry, dict):
        return {title: navigation(each, files) for title, each in entry.items()}
    return str(files.add(entry))


def on_config(config: MkDocsConfig) -> None:
    files = Files(Path(config["docs_dir"]))
    try:
        if part := config["extra"]["part"]:
            config["nav"] = navigation(lesson_contents(part), files)
            render_lesson(part, files, config)
            return

        config["nav"] = navigation(contents(), files)
        for file in files.pages:  # which grows as we find links
            render(file, files, config)
    except (OSError, subprocess.CalledProcessError) as error:
        raise PluginError(str(error)) from error


def on_page_content(html: str, page: Page, **_: Any) -> str:
    html, page.toc = rendered.get(page.file.src_uri, (html, page.toc))
    return html
