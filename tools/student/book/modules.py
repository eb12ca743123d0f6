"""Embeds JavaScript modules in a page, since a browser won't load them from files and the book must work without a server."""
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
IMPORT = re.compile(r" from '(\.[^']*)';$", re.M)


def with_imports(module):
    """Returns a module and all that it imports, directly or not."""
    found = [module]
    for each in found:
        imports = [(each.parent / path).resolve() for path in IMPORT.findall(each.read_text())]
        found.extend(file for file in imports if file not in found)
    return found


def script_for(module):
    """Returns the HTML that runs a module. It includes an import map, of which a page can have only one."""
    with tempfile.TemporaryDirectory() as folder:
        for file in with_imports(module):
            copy = folder / file.relative_to(ROOT)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, copy)

        Path(folder, "page.html").write_text(f'<script type="module" src="{module.relative_to(ROOT)}"></script>\n')
        return "\n" + subprocess.check_output(["bash", ROOT / "cmake/inline-page", folder], encoding="utf-8")
