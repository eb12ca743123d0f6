"""The autograder for Classroom 50, which runs it in a student's repository after each push.

It grades the parts that deadlines.txt lists for the assignment, and writes result.json.
"""

import datetime
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

# Your course's image, if anyone can pull it (docs/teach/platforms.md). It saves each run several minutes.
IMAGE = ""

# Classroom 50 kills a job after 15 minutes, which include its own steps before and after ours.
MAX_MINUTES = 12
TIMED_OUT = 124  # the status of timeout(1)


def environment(shared_folder: str) -> list[str]:
    """Returns the prefix of a command that needs our toolchain, which GitHub's runners have only in a container."""
    if subprocess.run(["tools/install-toolchain", "--check"], check=False, capture_output=True).returncode == 0:
        return []

    image = IMAGE or "octet-tools"
    if IMAGE:
        subprocess.run(["docker", "pull", "--quiet", image], check=True)
    else:
        dockerfile = ["--file", "tools/docker/Dockerfile", "--target", "tools"]
        subprocess.run(["docker", "build", "--tag", image, *dockerfile, "."], check=True)

    user = ["--user", f"{os.getuid()}:{os.getgid()}", "--env", "HOME=/tmp"]
    volumes = ["--volume", f"{Path.cwd()}:/octet", "--volume", f"{shared_folder}:{shared_folder}"]
    return ["docker", "run", "--rm", "--init", *user, *volumes, image]


assignment = os.environ["ASSIGNMENT"]
line = re.search(rf"  {re.escape(assignment)}: (.+)", Path("deadlines.txt").read_text())
if not line:
    sys.exit(f"deadlines.txt has no assignment {assignment}; use the same name as in the course file")
parts = line[1].split(", ")

started = time.monotonic()
with tempfile.TemporaryDirectory() as folder:
    prefix = environment(folder)
    results = Path(folder, "results.json")
    options = [word for part in parts for word in ("--part", part)]
    seconds_left = max(1, MAX_MINUTES * 60 - (time.monotonic() - started))
    timeout = ["timeout", "--signal=INT", "--kill-after=15", f"{seconds_left:.0f}s"]
    command = [*prefix, *timeout, "./lab", "grade", parts[0][0], *options, "--json", str(results)]
    status = subprocess.run(command, check=False).returncode
    report = json.loads(results.read_text() or "{}") if results.exists() else {}
    if status == TIMED_OUT and not report.get("complete"):
        if not any(test["seeds_run"] > 0 and not test["passed"] for test in report.get("tests", [])):
            sys.exit(f"time ran out after {MAX_MINUTES} minutes, before any test had failed, so there is no score")
        print(f"::warning::Grading stopped after {MAX_MINUTES} minutes, and unfinished tests earned no points.")
    if status not in (0, 1, TIMED_OUT) or "score" not in report:
        sys.exit("grading failed without producing a score; see the output above")
    graded = report["parts"]

# Classroom 50 accepts only integers, so we report hundredths of a point.
tests = [
    {
        "test-name": f"{part['id']} {part['title']}",
        "passed": part["score"] == part["max_score"],
        "score": round(100 * part["score"]),
        "max-score": round(100 * part["max_score"]),
    }
    for part in graded
    if part["id"] in parts
]
# The runner adds the owner and the type of the assignment.
result = {
    "schema": "classroom50/result/v1",
    "classroom": os.environ["CLASSROOM"],
    "assignment": assignment,
    "submission": os.environ["SUBMISSION_TAG"],
    "commit": os.environ["COMMIT_URL"],
    "release": os.environ["RELEASE_URL"],
    "review": os.environ.get("REVIEW_URL") or os.environ["COMMIT_URL"],
    "datetime": f"{datetime.datetime.now(datetime.timezone.utc):%Y-%m-%dT%H:%M:%SZ}",
    "score": sum(test["score"] for test in tests),
    "max-score": sum(test["max-score"] for test in tests),
    "tests": tests,
}
Path("result.json").write_text(json.dumps(result, indent=2) + "\n")
