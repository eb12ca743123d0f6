"""Embeds JavaScript modules in a page, since a browser won't load them from files and the book must work without a server."""
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def script_for(module):
    """Returns the HTML that runs a module. It includes an import map, of which a page can have only one."""
    return "\n" + subprocess.check_output(["bash", ROOT / "cmake/inline-page", module], encoding="utf-8")
