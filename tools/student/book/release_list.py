"""Reads from tools/released.txt which files the book must not show, since it might be published."""

from fnmatch import fnmatchcase
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
LINES = (ROOT / "tools/released.txt").read_text(encoding="utf-8").splitlines()
RULES = [words for line in LINES if (words := line.partition("#")[0].split())]


def is_secret(path: Path) -> bool:
    """Whether the first rule that matches this file or folder of the tree says "secret" or "private"."""
    folder, name = (path, "") if path.is_dir() else (path.parent, path.name)
    for kind, pattern, *names in RULES:
        pattern = pattern.replace("STAGE", "stage*").replace("PART", "*")
        if fnmatchcase(f"{folder.relative_to(ROOT)}/", pattern) and any(fnmatchcase(name, each) for each in names):
            return kind in ("secret", "private")
    return False
