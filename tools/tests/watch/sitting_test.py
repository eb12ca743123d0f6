"""Works on 1a and 4a with the real graders, typing nothing but ./lab watch and its keys.

This overwrites the starters of the tree in the current directory, so start it through tools/maintainer/selftest/in-copy.
It also checks the README's picture of the screen.
"""

import json
import re
import shutil
import subprocess
from pathlib import Path

from terminal import Terminal

KEYS = "? more q quit"


def replace_once(file, old, new):
    text = file.read_text()
    assert old in text, f"{file} lacks {old}"
    file.write_text(text.replace(old, new, 1))


def write_first_function():
    terminal = Terminal(["./lab", "watch"], ".")
    terminal.wait_for("1a, step 1 of 8", "Not written yet", KEYS)
    file = Path(re.search(r"edit  (\S+):8", terminal.text())[1])

    replace_once(file, "YOUR_CODE_HERE;", "out += header_of(payload);")
    terminal.wait_for("does not compile", "undeclared identifier", "out += header_of(payload);", "^~~~")
    terminal.type("h")
    terminal.wait_for("./lab hint 1a", "Begin at this line", f"{file}:8")

    loop = "for (int shift : {24, 16, 8, 0}) out += char(payload.size() >> shift);\n  out += payload;"
    replace_once(file, "out += header_of(payload);", loop)
    terminal.wait_for("Step 1 passes")
    terminal.type("q")
    assert terminal.wait_for_exit() == 0

    terminal = Terminal(["./lab", "watch"], ".")
    terminal.wait_for("1a, step 2 of 8")
    terminal.close()


def write_step(changes):
    for name, change in changes.items():
        Path("stage4-raft/starter", name).write_text(change["after"])


def check_picture(terminal):
    picture = terminal.picture("The screen of ./lab watch, with the task above and two leaders in one term below")
    Path("watch.svg").write_text(picture)

    advice = "cp build/dev/slips/watch.svg docs/pictures/"
    assert Path("docs/pictures/watch.svg").read_text() == picture, f"if this screen is right: {advice}\n{terminal.text()}"


def vote_once():
    subprocess.run(["ninja", "--quiet", "-C", "build/dev", "print_step_diff"], check=True)
    printed = subprocess.run(["build/dev/tools/print_step_diff", "4a"], check=True, stdout=subprocess.PIPE)
    steps = json.loads(printed.stdout)
    for elective in ("reads", "pre-vote", "transfer"):
        shutil.copytree(Path("stage4-raft/reference/plain", elective), Path("stage4-raft/starter", elective), dirs_exist_ok=True)
    write_step(steps[0])

    terminal = Terminal(["./lab", "grade", "4a", "--watch"], ".")
    terminal.wait_for("4a, step 1 of 6", "Step 1 passes")
    terminal.type("n")
    terminal.wait_for("4a, step 2 of 6", "FAILED Election.ModelCheckTwoCandidates", "(4a.1)", "(press c)")
    terminal.type("g")
    terminal.wait_for("(press t)", "(fails here)", KEYS)
    check_picture(terminal)

    for keys, texts in [
        ("h", ["Hint 1 of", "press h again"]),
        ("r", ["Election Safety"]),
        ("v", ["file:///", ".html"]),
        ("w\n", ["current_term_", "role_"]),
        ("role_\n", ["--why role_", "leader"]),
        ("s", ["--- stage4-raft/starter/election/election.cc", "+++ ours/election/election.cc"]),
    ]:
        terminal.type(keys)
        terminal.wait_for(*texts)

    write_step(steps[1])
    terminal.wait_for("Step 2 passes")
    terminal.close()


write_first_function()
vote_once()
