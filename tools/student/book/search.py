"""Edits the search index so that lessons come first.

The theme ranks a match in a tag far above one in a title, and that far above one in the text. We rely on this order
because the theme's own settings for ranking are missing on Debian 12.
"""
import html
import json
import re

from course import LESSON_PAGES, ROOT, RULE

CHAPTER = r"stage[^/]*/lessons/(\d[a-z])-[^/]*/index\.html"
# Where to start on a topic that many pages mention.
TOPICS = {"sharding": "3a 3b", "Raft": "4a 4b 4c 4d", "SWIM": "5b", "MapReduce": "6a 6b", "CRDTs": "7a 7b", "Byzantine": "7e 7f"}


def plain(markup):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", markup)).split())


def without_tabs(text: str) -> str:
    """Removes the labels of a lesson's tabs, with which an excerpt would otherwise begin."""
    label = "|".join(LESSON_PAGES.values())
    return re.sub(rf"^\s*(<p>)?(?:(?:{label})\b\s*){{2,}}(</p>)?", "", text)


def is_source(page):
    """Whether the page shows a source file or a folder, whose path would match the name of its stage."""
    return (ROOT / page.removesuffix(".html")).exists()


def terms(markup, anchor):
    """The two-word terms that a section introduces in italics. The theme can't search for a phrase."""
    section = re.split(r"<h\d", markup.partition(f' id="{anchor}"')[2])[0]
    return list(dict.fromkeys(map(plain, re.findall(r"<em>([\w-]{4,}\s[\w-]+)</em>", section))))


def rules(page, markup):
    return [
        {"location": f"{page}#{rule}", "title": plain(title), "text": plain(text)}
        for rule, title, text in re.findall(rf'<strong id="({RULE})">(.*?)</strong>(.*?)</(?:p|li)>', markup, re.S)
    ]


def chapter_entries(part, entries, markup):
    """Tags the chapter with its topics, and adds each section's terms to its title."""
    if tags := [topic for topic, parts in TOPICS.items() if part in parts.split()]:
        entries[0]["tags"] = tags
    explanation = markup.partition(' id="costs-and-limits"')[0]
    for entry in entries[1:]:
        introduced = terms(explanation, entry["location"].partition("#")[2])
        if extras := [term for term in introduced if term.lower() not in entry["title"].lower()]:
            entry["title"] += f" ({', '.join(extras)})"
        if "Figure 8" in introduced:
            entry["tags"] = ["figure"]  # or else the 8 would favor the titles of 8a to 8k
    return entries


def rank_lessons_first(site):
    file = site / "search/search_index.json"
    index, pages = json.loads(file.read_text()), {}
    for entry in index["docs"]:
        pages.setdefault(entry["location"].partition("#")[0], []).append(entry)
    index["docs"] = []
    for page, entries in pages.items():
        if is_source(page):
            continue
        markup = (site / page).read_text()
        entries[0]["text"] = without_tabs(entries[0]["text"])
        if chapter := re.fullmatch(CHAPTER, page):
            entries = chapter_entries(chapter[1], entries, markup)
        index["docs"] += entries + rules(page, markup)
    file.write_text(json.dumps(index))
