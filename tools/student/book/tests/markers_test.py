"""Tests that markers, and nothing else, place the book's widgets."""

import tempfile
import unittest
from pathlib import Path

from markdown import Markdown

from course import lesson_of
from files import Files
from pages import extend
from widgets import Widgets


def html_of(text):
    """Renders a text as if it were the chapter of 4a."""
    page = lesson_of("4a") / "README.md"
    with tempfile.TemporaryDirectory() as folder:
        files = Files(Path(folder))
        parser = Markdown(extensions=["fenced_code", "md_in_html"])
        extend(parser, page, files, Widgets(page, files, has_sandboxes=False))
        return parser.convert(f"# Title\n\n{text}")


class Markers(unittest.TestCase):
    def test_a_tour_follows_its_paragraph_whatever_that_says(self):
        self.assertRegex(html_of("<!-- tour -->\nMira esto.\n\nLuego"), r"Mira esto.</p>\s*<iframe.*4a.html.*\s*<p>Luego")

    def test_a_command_or_an_example_places_no_tour(self):
        html = html_of("Use `./lab view 4a`.\n\n```\n<!-- tour -->\n```\n\nText")
        self.assertNotIn("<iframe", html)
        self.assertIn("&lt;!-- tour --&gt;", html)

    def test_a_missing_widget_leaves_its_paragraph(self):
        for marker in ("tour 9z", "sandbox 9z", "experiment", "defenses", "unknown"):
            self.assertEqual(html_of(f"<!-- {marker} -->\nText"), html_of("Text"))
            self.assertEqual(html_of(f"Text\n\n<!-- {marker} -->"), html_of("Text"))

    def test_a_hint_with_keys_folds_its_advice(self):
        html = html_of("<details><summary><b>Hint:</b> Why?</summary>\n<!-- for step -->\n\nNudge\n\nAdvice\n\n</details>")
        self.assertRegex(html, r"<p>Nudge</p>\s*<details>\s*<summary>.*</summary>\s*<p>Advice</p>")

    def test_a_rule_becomes_a_link_except_in_a_summary_which_is_a_button(self):
        html = html_of("<details><summary>Why 4a.1?</summary>\n\nSee 4a.2.\n\n</details>")
        self.assertIn("<summary>Why 4a.1?</summary>", html)
        self.assertIn('<a href="lab.html#4a.2">4a.2</a>', html)
