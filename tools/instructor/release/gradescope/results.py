"""results.py ALL [VISIBLE]: prints Gradescope's results.json, given those of one or two runs of ./lab grade.

With VISIBLE, the run without hidden tests, students see nothing of ALL until grades are published.
"""

import json
import sys
from pathlib import Path
from typing import Any

Results = dict[str, Any]

OUT_OF_TIME = (
    "The autograder ran out of time, so the unfinished tests earned no points. "
    "Look for a test that hangs, and tell your instructor if you find none."
)
TOO_SLOW = "The autograder ran out of time before any test had failed, so there is no score yet. Tell your instructor."
NO_SCORE = "Grading failed because of a problem on our side, so this submission has no score yet."


def load(file: Path) -> Results:
    results: Results = json.loads(file.read_bytes() or "{}") if file.exists() else {}
    return results


def read(file: Path) -> Results:
    results = load(file)
    details = load(file.with_suffix(".tests"))
    if not file.with_suffix(".stopped").exists() or details.get("complete"):
        return results
    if not any(test["seeds_run"] > 0 and not test["passed"] for test in details.get("tests", [])):
        return {"output": TOO_SLOW}
    return results | {"output": f"{OUT_OF_TIME}\n\n{results.get('output', '')}"}


def withhold(full: Results, visible: Results) -> Results:
    withheld = [{"name": "All tests", "output": full.get("output", "")}, *full.get("tests", [])]
    tests = visible.get("tests", []) + [test | {"visibility": "after_published"} for test in withheld]
    return visible | {"tests": tests, "score": full["score"], "stdout_visibility": "hidden"}


full, *visible = (read(Path(name)) for name in sys.argv[1:])
if "score" not in full:
    # Gradescope rejects results without a score, which is the only way to report a failure instead of a grade.
    print(full.get("output", NO_SCORE), file=sys.stderr)
    results = {"output": TOO_SLOW if full.get("output") == TOO_SLOW else NO_SCORE}
elif visible:
    results = withhold(full, visible[0])
else:
    results = full
json.dump(results | {"output_format": "text"}, sys.stdout, indent=2)
