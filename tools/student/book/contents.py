"""The book's table of contents."""

from pathlib import Path

from course import ROOT, find, main_path, title_of

ELECTIVES = "Electives and extras"

# A page under its own title, or a title with either one page or a section's entries, as in the `nav` of MkDocs.
Entry = Path | dict[str, "Path | list[Entry]"]


def section(title: str, entries: list[Path] | list[Entry]) -> list[Entry]:
    """A release may lack all pages of a section, which is then left out."""
    return [{title: list(entries)}] if entries else []


def stage_section(overview: Path) -> list[Entry]:
    """Lists the stage's pages on the main path first, and all others in a section of their own."""
    stage = overview.parent
    lessons = " ".join(f"lessons/{part}-*/README.md" for part in main_path())
    path = find(stage, f"{lessons} lessons/try-it.md lessons/one-request.md lessons/design-document.md")
    pages = find(stage, "lessons/[0-9]*/README.md lessons/*.md apps/*/README.md")
    others = [page for page in pages if page not in path]

    entries: list[Entry] = [{f"Overview of stage {stage.name[5]}": overview}, *path, *section(ELECTIVES, others)]
    return section(title_of(overview), entries)


def lesson_contents(part: str) -> list[Entry]:
    return list(find(ROOT, f"stage*/lessons/{part}-*/README.md"))


def contents() -> list[Entry]:
    docs = ROOT / "docs"
    first = find(docs / "learn", "introduction.md start.md setup.md failures.md play.md drills.md syllabus.md")
    first += find(ROOT, "HANDING-IN.md")
    foundations = find(docs / "foundations", "models.md time.md safety-liveness.md impossibility.md quorums.md *.md")
    stages = [entry for overview in find(ROOT, "stage*/README.md") for entry in stage_section(overview)]
    closing = find(ROOT / "stage8-capstone/lessons/real-systems", "README.md kubernetes.md service-mesh.md *.md")
    guides = find(docs, "README.md glossary.md learn/nodes.md learn/*.md *.md")
    staff = find(docs / "teach", "first-term.md course-file.md scores.md submissions.md releases.md *.md")

    project = find(ROOT, "README.md") + find(docs / "maintain", "architecture.md build.md style.md *.md")
    project += find(ROOT, "runtime/README.md graders/README.md graders/*/README.md checker/README.md")
    project += find(ROOT, "viewer/README.md bench/README.md tools/README.md CONTRIBUTING.md SECURITY.md CHANGELOG.md")

    return [
        *section("Getting started", first),
        *section("Foundations", foundations),
        *stages,
        *section("Where the path leads", closing),
        *section("Glossary and guides", [page for page in guides if page not in first]),
        *section("For instructors", staff),
        *section("The project", project),
    ]
