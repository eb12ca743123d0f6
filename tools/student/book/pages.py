"""Chooses the files of the book, and adapts their Markdown from GitHub's dialect to that of MkDocs."""
import base64
import html
import json
import os
import re
import shutil
import subprocess
import zlib
from pathlib import Path

import sandboxes
from modules import script_for
from release_list import is_secret
from repository import with_clone_command

ROOT = Path(__file__).resolve().parents[3]
RULE = r"\d[a-z]\.\d+"
DEFINITION = rf"(?<=^- )\*\*({RULE}) [^*]*\*\*"
LINK = r"\[((?:`[^`]*`|[^]`[])*)\]\(([^)#\s]*)(#[^)\s]*)?\)"
PICTURES = (".svg", ".png", ".gif")
PHONE_WIDTH = 480  # a picture of up to this many pixels is still legible when it shrinks to fit a phone
COLUMN_WIDTH = 680  # the narrowest that a page gets on a laptop
MOVED = {"docs/learn/introduction.md": "index.md", "README.md": "about.md"}  # the home page is for learners
LESSON_PAGES = {"README.md": "Chapter", "lab.md": "Lab", "hints.md": "Hints"}


def find(folder, patterns):
    return list(dict.fromkeys(file for pattern in patterns.split() for file in sorted(folder.glob(pattern))))


def main_path(stage: Path) -> list[str]:
    return re.findall(r"^add_part\((\w+) [^)]*\bMAIN_PATH\b", (stage / "CMakeLists.txt").read_text(), re.M)


def stage_contents(stage):
    """The stage's pages on the main path, and then a section with all others, which route.py knows by its title."""
    lessons = " ".join(f"lessons/{part}-*/README.md" for part in main_path(stage))
    path = find(stage, f"{lessons} lessons/try-it.md lessons/one-request.md lessons/design-document.md")
    others = [page for page in find(stage, "lessons/[0-9]*/README.md lessons/*.md apps/*/README.md") if page not in path]
    return [{f"Overview of stage {stage.name[5]}": stage / "README.md"}, *path, {"Electives and extras": others}]


def contents():
    """The titles of the chapters, each with its pages in reading order."""
    first = find(ROOT / "docs/learn", "introduction.md start.md setup.md failures.md play.md drills.md syllabus.md")
    first += find(ROOT, "HANDING-IN.md")
    ground = find(ROOT / "docs/foundations", "models.md time.md safety-liveness.md impossibility.md quorums.md *.md")
    staff = find(ROOT / "docs/teach", "first-term.md course-file.md scores.md submissions.md releases.md *.md")
    project = find(ROOT, "README.md") + find(ROOT / "docs/maintain", "architecture.md build.md style.md *.md")
    project += find(ROOT, "runtime/README.md graders/README.md graders/*/README.md checker/README.md")
    project += find(ROOT, "bench/README.md tools/README.md")
    project += find(ROOT, "CONTRIBUTING.md SECURITY.md CHANGELOG.md")
    guides = [page for page in find(ROOT / "docs", "README.md glossary.md learn/nodes.md learn/*.md *.md") if page not in first + staff + project]
    stages = {
        page.read_text().partition("\n")[0].lstrip("# "): stage_contents(page.parent)
        for page in find(ROOT, "stage*/README.md")
    }
    closing = find(ROOT / "stage8-capstone/lessons/real-systems", "README.md kubernetes.md service-mesh.md *.md")
    rest = {"Glossary and guides": guides, "For instructors": staff, "The project": project}
    return {"Getting started": first, "Foundations": ground, **stages, "Where the path leads": closing, **rest}


def place_of(file):
    """The file's path in the book. Sources and folders become pages."""
    name = file.relative_to(ROOT)
    if file.suffix != ".md" and file.suffix not in PICTURES:
        return Path(f"{name}.md".lstrip("."))
    return Path(MOVED.get(str(name), name))


def reindent(text):
    """MkDocs requires a blank line before each list item and four spaces per level."""
    lines, margins, is_fenced = [], [], False  # margins: where the text of each open item begins
    for line in text.splitlines():
        indent = len(line) - len(line.lstrip())
        margins = [margin for margin in margins if margin <= indent or not line]
        margin = max(margins, default=0)
        item = not is_fenced and re.match(r"(-|\d+\.) ", line[margin:])
        if item:
            lines.append("")
        lines.append(line and "    " * len(margins) + line[margin:])
        if item:
            margins.append(margin + item.end())
        is_fenced ^= line.lstrip().startswith("```")
    return "\n".join(lines) + "\n"


def attributes_of(file):
    """The attributes of a link's picture. A wide one scrolls rather than shrinking until its text is illegible."""
    attributes, width = [], 0
    if file.suffix == ".png":
        width = int.from_bytes(file.read_bytes()[16:20], "big")
    if file.suffix == ".svg":
        declared = re.search(r"<svg[^>]*\swidth=.(\d+)", file.read_text())
        width = int(declared[1]) if declared else 0
        if "prefers-color-scheme" not in file.read_text():
            attributes.append(".light-only")

    if width > PHONE_WIDTH:
        attributes.append(f'.wide style="--legible-width: {min(width * 7 // 8, COLUMN_WIDTH)}px"')
    return f"{{{' '.join(attributes)}}}" if attributes else ""


def with_folded_advice(text):
    """Opening a hint with keys reveals only its first paragraph, the nudge. The rest gets a fold of its own."""
    hint = r"^<!-- for .* -->\n(\n(?:.+\n)+\n)((?s:.*?))^</details>"
    return re.sub(hint, r"\1<details><summary>The full advice</summary>\n\n\2</details>\n\n</details>", text, flags=re.M)


def with_classes(text):
    """Marks the captions, which are the paragraphs in italics below pictures, and the kinds of folded text."""
    text = re.sub(r"^!\[(.+\n)+\n\*[^*](.+\n)+", r"\g<0>{.caption}\n", text, flags=re.M)
    text = re.sub(r"<details>(?=<summary><b>(Hint|Predict))", lambda match: f'<details markdown class="{match[1].lower()}-box">', text)
    return text.replace("<details>", "<details markdown>")


def with_tabs(page: Path, text: str) -> str:
    """Below a lesson's title, tabs replace the line of links to its pages, and an elective says that it is one."""
    if page.name not in LESSON_PAGES or not page.match("stage*/lessons/[0-9]*/*"):
        return text

    title, _, rest = text.partition("\n\n")
    paragraphs = [title]
    tabs = [
        f"**{label}**" if name == page.name else f"[{label}]({name})"
        for name, label in LESSON_PAGES.items()
        if page.with_name(name).exists()
    ]
    if len(tabs) > 1:
        paragraphs.append(" ".join(tabs) + "\n{.lesson-tabs}")
    if page.parent.name.partition("-")[0] not in main_path(page.parents[2]):
        paragraphs.append("**This part is an elective.** You can skip it unless your course assigns it.\n{.elective}")
    return "\n\n".join([*paragraphs, rest.removeprefix(" · ".join(tabs) + "\n\n")])


def switches(page):
    """The scripts that let a reader switch defenses on and off, if the page shows the plot that they replace."""
    data = page.parent / "defenses.json"
    if not data.exists() or not re.search(r"^!\[[^]]*\]\(collapse\.svg\)", page.read_text(), re.M):
        return ""
    script = script_for(ROOT / "tools/student/book/defenses.js")
    return f'\n<script type="application/json" id="recorded-defenses">{data.read_text()}</script>\n{script}'


def with_experiment(page, text):
    """A lesson's experiment takes the place of the note that sends readers to the book."""
    experiment = page.with_name("experiment.js")
    marked = re.sub(r"^This experiment runs in the book.*\n(.+\n)*", r"\g<0>{#experiment}\n", text, flags=re.M)
    return marked + script_for(experiment) if experiment.exists() and marked != text else text


def opening_story(page):
    """The script that makes the book's first paragraph playable."""
    return script_for(ROOT / "tools/student/book/bill/main.js") if page == ROOT / "docs/learn/introduction.md" else ""


def title_of(puzzle):
    """Reads the title from the recording, because a release has no runs.yaml."""
    return json.loads(zlib.decompress(base64.b64decode(puzzle.read_text().split('"')[1])))["title"]


class Book:
    """The source folder for MkDocs. Adding a page also adds every file that it links to."""

    def __init__(self, folder, has_sandboxes, repository):
        self.folder = folder
        self.has_sandboxes = has_sandboxes
        self.repository = repository
        self.rules = {
            rule: page
            for page in find(ROOT, "stage*/lessons/**/*.md")
            for rule in re.findall(DEFINITION, page.read_text(), re.M)
        }

    def add_all(self, chapters):
        """Returns the setting `nav` of MkDocs. A title names either a single page or a list of items."""
        def entries(item):
            return self.add_all(item) if isinstance(item, dict) else [str(self.add(item))]

        def section(pages):
            return sum(map(entries, pages), []) if isinstance(pages, list) else str(self.add(pages))

        return [{title: section(pages)} for title, pages in chapters.items() if pages]

    def add(self, file):
        """Returns the file's path in the book."""
        name = place_of(file)
        copy = self.folder / name
        if not copy.exists():
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.touch()  # stops the recursion on cyclic links
            copy.write_bytes(file.read_bytes() if file.suffix in PICTURES else self.markdown(file).encode())
        return name

    def markdown(self, file):
        if file.suffix == ".md":
            text = self.with_sandbox(file, self.with_tour(file, self.page(file)))
            text = self.with_puzzles(file, text + self.gallery(file))
            return with_experiment(file, text) + switches(file) + opening_story(file)
        title = f"# {file.relative_to(ROOT)}\n\n"
        if file.is_dir():
            entries = [entry for entry in find(file, "[!.]*") if not is_secret(entry)]
            return title + "".join(f"- {self.link(file, f'`{entry.name}`', entry)}\n" for entry in entries)
        language = "cpp" if file.suffix == ".h" else file.suffix[1:]
        return f"{title}````{language}\n{file.read_text(errors='replace')}\n````\n"

    def link(self, page, text, target, anchor=""):
        target = target.resolve()
        if not target.is_relative_to(ROOT) or not target.exists() or is_secret(target):
            return text
        return f"[{text}]({os.path.relpath(self.add(target), place_of(page).parent)}{anchor}){attributes_of(target)}"

    def page(self, page):
        def replace(match):
            defined, text, target, anchor, header, cited = match.groups("")
            if defined:
                return f"{match[0]}{{#{defined}}}"
            if target and ":" not in target:
                return self.link(page, text, page.parent / target, anchor)
            if header:
                stage = ROOT / page.relative_to(ROOT).parts[0]
                return self.link(page, match[0], (stage if header.startswith("api/") else ROOT) / header)
            if cited in self.rules:
                return self.link(page, cited, self.rules[cited], f"#{cited}")
            return match[0]

        # No links are added to code, or to a question, which is itself the button that unfolds its answer.
        verbatim = r"<summary>[\s\S]*?</summary>|^ *```[\s\S]*?^ *```|\n(?:\n    .*)+|`[^`]*`"
        text = with_clone_command(with_folded_advice(with_tabs(page, page.read_text())), self.repository)
        text = re.sub(rf'<a id="{RULE}"></a>', "", text)  # we put a rule's anchor on its title instead
        text = with_classes(re.sub(r"<!--[\s\S]*?-->\n", "", text))
        return reindent(re.sub(rf"{DEFINITION}|{LINK}|`([\w/-]+\.h)`|{verbatim}|\b({RULE})\b", replace, text, flags=re.M))

    def with_tour(self, page, text):
        """A tour plays below the paragraph of its chapter that mentions its command, and also replaces any film of it."""
        text = re.sub(r"!\[[^]]*\]\([^)]*tour-(\w+)\.gif\)", lambda match: self.player(page, match[1]) or match[0], text)
        if page.name != "README.md":
            return text
        part = page.parent.name.partition("-")[0]
        return re.sub(rf"`\./lab view {re.escape(part)}`.*\n(.+\n)*", lambda match: f"{match[0]}\n{self.player(page, part)}\n", text, count=1)

    def player(self, page, part):
        """A frame that plays the part's tour, or nothing if that hasn't been released."""
        for tour in find(ROOT, f"stage*/lessons/{part}-*/tour.js"):
            title = html.escape(tour.read_text().partition("\n")[0].lstrip("/ "))
            return f'<iframe class="player" title="Animation: {title}" src="{self.viewer(page, part)}?embedded"></iframe>'
        return ""

    def with_sandbox(self, page, text):
        """Marks the paragraph that book.js replaces with a sandbox. In a book without sandboxes, the paragraph stays, and the
        part's tour follows it unless the page already has one."""
        def replace(match):
            paragraph, part = match[0], match[1]
            if self.has_sandboxes:
                lesson = next(ROOT.glob(f"stage*/lessons/{part}-*"))
                title = html.escape(sandboxes.title_of(lesson))
                return f'{paragraph}{{data-sandbox="{self.sandbox(page, lesson)}" data-title="{title}"}}\n'
            return paragraph if "<iframe" in text else f"{paragraph}\n{self.player(page, part)}\n"

        return re.sub(r"^To run this sandbox [^`]*`\./lab play (\w+)`.*\n(.+\n)*", replace, text, flags=re.M)

    def sandbox(self, page, lesson):
        """Adds the page of a lesson's sandbox and the script that it runs, and returns the page's address."""
        stage = lesson.parents[1].name
        address = self.add_viewer(page, Path(stage, f"{lesson.name[:2]}-sandbox.html"), sandboxes.page_of(lesson))
        shutil.copy(sandboxes.script_of(lesson), self.folder / stage)
        return address

    def gallery(self, page):
        """The guide to puzzles ends with all those that have been released, each below its lesson's title."""
        if page != ROOT / "docs/learn/play.md":
            return ""
        text = "\n## All puzzles\n"
        for lesson in find(ROOT, "stage*/lessons/*/README.md"):
            if names := [puzzle.name.removesuffix(".puzzle.js") for puzzle in find(lesson.parent, "*.puzzle.js")]:
                title = lesson.read_text().partition("\n")[0].lstrip("# ")
                text += f"\n{self.link(page, title, lesson)}\n" + "".join(f"`./lab view {title[:2]}-{name}`\n" for name in names)
        return text

    def with_puzzles(self, page, text):
        """A command that opens a puzzle becomes a button, provided that its part has been released."""
        def replace(match):
            for puzzle in find(ROOT, f"stage*/lessons/{match[1][:2]}-*/{match[1][3:]}.puzzle.js"):
                return f"[Play “{title_of(puzzle)}”]({self.viewer(page, match[1])}){{.md-button .puzzle}}"
            return match[0]

        return re.sub(r"`\./lab view (\d[a-z]-[\w-]+)`", replace, text)

    def viewer(self, page, name):
        """Adds the page of a tour or puzzle, and returns its address."""
        copy = Path(next(ROOT.glob(f"stage{name[0]}-*")).name, f"{name}.html")
        subprocess.run([ROOT / "viewer/tour", name], stdout=subprocess.DEVNULL, check=True)
        return self.add_viewer(page, copy, (ROOT / f".lab/{name}.html").read_text())

    def add_viewer(self, page, copy, text):
        """Adds a page of the viewer to a stage's folder, and returns its address."""
        (self.folder / copy.parent).mkdir(exist_ok=True)
        # The copy is as deep in the book as .lab/ is in the tree, so its links to lessons need only other file names.
        text = text.replace('/README.md"', '/index.html"').replace('/lab.md"', '/lab.html"')
        text = text.replace('rel="icon" href="data:,"', 'rel="icon" href="../icon.svg"')
        script = Path(__file__).with_name("scheme.js").read_text()
        (self.folder / copy).write_text(text.replace("</style>", f"</style><script>{script}</script>", 1))
        return os.path.relpath(copy, place_of(page).parent)
