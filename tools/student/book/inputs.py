"""Tells whether the book has to be made again. Since a page can link to any file, the whole tree counts as its input."""

import hashlib
import os
from collections.abc import Iterator
from pathlib import Path

from course import ROOT

GENERATED = {".git", ".lab", ".cache", ".conda", "build", "drills"}


def files_below(top: Path) -> Iterator[Path]:
    for folder, subfolders, names in os.walk(top):
        subfolders[:] = sorted(set(subfolders) - GENERATED)
        yield from (Path(folder, name) for name in sorted(names))


def fingerprint(settings: str, other_files: list[Path]) -> str:
    """Changes with the settings, and whenever a file is added, removed or written."""
    digest = hashlib.sha256(settings.encode())
    for file in [*files_below(ROOT), *other_files]:
        status = file.stat() if file.exists() else file.lstat()  # an editor's lock can be a dangling link
        digest.update(repr((str(file), status.st_size, status.st_mtime_ns, status.st_ctime_ns)).encode())
    return digest.hexdigest()
