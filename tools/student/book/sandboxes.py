"""Makes the pages of the sandboxes, in which our solutions run as WebAssembly (docs/maintain/sandboxes.md)."""
import json
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
SCRIPTS = ROOT / "build/browser/sandboxes"


def build_scripts():
    """Compiles one script for each stage that has a sandbox."""
    build = ROOT / "tools/maintainer/sandboxes/build"
    if not build.exists():
        sys.exit("lab: a course's release can't build the sandboxes, since they contain our solutions; omit --sandboxes")
    status = subprocess.run([build]).returncode
    if status != 0:
        sys.exit(status)


def script_of(lesson):
    """The compiled script of the lesson's stage, such as stage4.js."""
    return SCRIPTS / f"stage{lesson.name[0]}.js"


def title_of(lesson):
    heading = (lesson / "README.md").read_text().partition("\n")[0]
    return f"{heading.lstrip('# ')}: a live sandbox"


def page_of(lesson):
    """Returns the viewer as a page that expects the stage's script beside it. Compare tools/student/view/tour."""
    viewer = subprocess.check_output(["bash", ROOT / "viewer/assemble", lesson], encoding="utf-8")
    lessons = [page for name in ("README.md", "lab.md") for page in sorted(ROOT.glob(f"stage*/lessons/[0-9]*/{name}"))]
    part = {
        "id": lesson.name.partition("-")[0],
        "lessons": [f"../{page.relative_to(ROOT)}" for page in lessons],
    }
    sandbox = {"title": title_of(lesson), **json.loads((lesson / "sandbox.json").read_text())}

    return f"""<!doctype html>
{viewer}
<script src="{script_of(lesson).name}"></script>
<script>
Object.assign(window.part, {json.dumps(part)});
window.recording = {{sandbox: {{...{json.dumps(sandbox)}, factory: window.createOctet}}}};
</script>
"""
