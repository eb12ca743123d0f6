"""Tests ./lab grade 4 --program. Usage, in the tree's root: program_test.py BUILD [TESTS...]"""

import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BUILD = Path(sys.argv.pop(1))
SOLUTION = Path("stage4-raft/reference/python/raft.py")
ETCD_ADAPTER = Path("stage4-raft/reference/tests/program/etcd.go").absolute()
FIRST_TEST = "--test=Election.InitialElection"
ALL_PARTS = ["--part=4a", "--part=4b", "--part=4c"]
GOPATH = Path("/usr/share/gocode")
GRADER = BUILD / "stage4-raft/program/grade_4_program"


def run(*command, **variables):
    return subprocess.run(command, env={**os.environ, **variables}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def lab(*arguments):
    return run(BUILD / "tools/lab", *arguments)


def failures(program, *selection):
    """Returns the failing tests' results by name, bypassing ./lab to avoid relinking."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "results.json")
        run(GRADER, "--solution=program",
            "--json", file, *selection, OCTET_PROGRAM=program)
        return {test["name"]: test for test in json.loads(file.read_text())["tests"] if not test["passed"]}


def python(*arguments):
    return shlex.join([sys.executable, *map(str, arguments)])


def with_timeout_handler(expression, timer="election_timeout"):
    """Returns our solution, patched to evaluate the expression whenever the timer fires."""
    return python("-c", f"import os, sys; sys.path[0] = '{SOLUTION.parent}'; from raft import *; "
                  f"old = Raft.on_{timer}; "
                  f"Raft.on_{timer} = lambda self, ctx: ({expression}, old(self, ctx)); serve(Raft)")


def responding(line):
    return f"while read -r _; do echo {shlex.quote(line)}; done"


class Mistakes(unittest.TestCase):
    def expect(self, program, sentence):
        [result] = failures(program, FIRST_TEST).values()
        self.assertIn(sentence, "\n".join(result["messages"]))
        return result

    def test_invalid_responses(self):
        view = '"role":"leader","term":1,"commit_index":0'
        for line, problem in {
            "hello": "is not a JSON object",
            '{"effects":[],}': "is not a JSON object",
            '{"effects":[],"x":01}': "is not a JSON object",
            '{"effects":[]}}': "is not a JSON object",
            '{"x": -1.5e30, "effects": [{"effect": "\\u0061"}]}': 'has the unknown effect "a"',
            "{}": 'needs "effects"',
            '{"effects":[7]}': 'needs "effect"',
            '{"effects":[{"effect":"shout"}]}': 'has the unknown effect "shout"',
            '{"effects":[{"effect":"send","to":-1}]}': 'needs "to"',
            '{"effects":[{"effect":"persist","record":{}}]}': 'needs "type"',
            '{"effects":[{"effect":"set_timer","min_ns":2,"max_ns":1}]}': 'needs "min_ns"',
            '{"effects":[{"effect":"not_leader","command":"\\u0100"}]}': 'needs "command"',
            '{"effects":[],"view":{' + view + ',"kept":1,"log":[]}}': 'needs "kept"',
        }.items():
            self.expect(responding(line), "the program printed a line that " + problem)
        self.expect("cat /dev/zero", "the program printed a line of more than 64 MiB")

    def test_hangs_in_a_child_of_the_shell(self):
        self.expect("sleep infinity; true", "the program slept for 5 seconds")
        self.expect(with_timeout_handler("any(iter(int, 1))") + "; true", "probably an endless loop")

    def test_an_end_has_a_counterexample(self):
        result = self.expect(with_timeout_handler("sys.exit('bye')"), "the program ended with status 1")
        self.assertIn("election_timeout", "".join(result["steps"]))
        self.assertIn("bye", result["printed"])

    def test_randomness(self):
        program = with_timeout_handler("ctx.cancel_timer(os.urandom(16).hex())")
        self.expect(program, "depends on more than its own events")
        self.assertIn("is not deterministic", str(failures(program, "--test=Election.ModelCheck")))

    def test_an_event_that_reads_the_clock_is_not_repeatable(self):
        def failures_with(clock):
            program = with_timeout_handler(f"ctx.cancel_timer(str({clock}))", "heartbeat_due")
            return failures(program, "--test=Election.TheLeaderStays")

        self.assertEqual(failures_with("ctx.now_ns"), {})
        self.assertIn("differs from its", str(failures_with("ctx._now_ns")))

    def test_a_wrapper_may_leave_processes(self):
        self.assertEqual(failures(f"sleep infinity & {python(SOLUTION)}; true", FIRST_TEST), {})

    def test_requests_are_ascii(self):
        program = python("-c", f"import sys; sys.path[0] = '{SOLUTION.parent}'; from raft import *; "
                         "sys.stdin = (line.decode('ascii') for line in sys.stdin.buffer); serve(Raft)")
        self.assertEqual(failures(program, "--test=Replication.CommandsAreBytes"), {})


class Commands(unittest.TestCase):
    def test_the_starter_says_where_to_begin(self):
        output = lab("grade", "4", "--program", python("stage4-raft/starter/python/raft.py")).stdout
        self.assertRegex(output, r"(?s)Nothing is written yet.*starter/python/raft.py:\d+.*score: 0/60")

    def test_printed_commands_repeat_a_failure(self):
        program = with_timeout_handler("print('my', 'note') or 1 / 0")
        output = lab("grade", "4", FIRST_TEST, "--program", program).stdout
        for subcommand in "grade", "replay":
            again = lab(*shlex.split(re.search(rf"\./lab ({subcommand} .*)", output)[1])).stdout
            self.assertIn("ZeroDivisionError", again)
            self.assertIn("my note", again)
        self.assertIn("4a.", lab(*shlex.split(re.search(r"\./lab (hint.*)", output)[1]), "--all").stdout)

    def test_a_missing_program_fails_once(self):
        output = lab("grade", "4", "--program", "./no-such-program").stdout
        self.assertRegex(output, "lab: the program is missing.*\n$")

    def test_ctrl_c_ends_the_children_of_a_wrapper(self):
        with tempfile.TemporaryDirectory() as folder:
            os.mkfifo(fifo := Path(folder, "fifo"))
            program = f"(sleep 60; echo survived) >{fifo} & wait"
            command = [BUILD / "tools/lab", "grade", "4", FIRST_TEST, "--program", f"read -r _; {program}"]
            with subprocess.Popen(command, start_new_session=True) as grade, fifo.open() as child:
                os.killpg(grade.pid, signal.SIGINT)
                self.assertEqual(child.read(), "")

    def test_refusals(self):
        for arguments in "3", "4 --part 4d", "4 --test Store.*", "4 --my-tests", "4 --sealed":
            self.assertEqual(lab("grade", *arguments.split(), "--program", "true").returncode, 2, arguments)


class Python(unittest.TestCase):
    def test_the_solution_gets_all_points(self):
        self.assertEqual(list(failures(python(SOLUTION), *ALL_PARTS)), [])


class Etcd(unittest.TestCase):
    @unittest.skipUnless(shutil.which("go") and (GOPATH / "src/go.etcd.io/etcd/raft").exists(),
                         "needs the packages of tools/packages/test-program.txt")
    def test_it_loses_what_its_page_explains(self):
        program = BUILD / "stage4-raft/etcd-raft"
        built = run("go", "build", "-o", program, ETCD_ADAPTER,
                    GO111MODULE="off", GOPATH=GOPATH, GOCACHE=BUILD / "go-cache")
        self.assertEqual(built.returncode, 0, built.stdout)
        command = shlex.quote(str(program))
        self.assertEqual(list(failures(command, "--verdict-only", *ALL_PARTS)), [])

        rows = re.findall(r'^\| `(\S+)` \| "(.*?)"', Path("stage4-raft/lessons/etcd.md").read_text(), re.M)
        lost = failures(command + " --forward", "--verdict-only", "--part=4b", "--part=4c")  # 4a proposes nothing
        self.assertEqual(set(lost), {name for name, _ in rows})
        for name, phrase in rows:
            self.assertIn(phrase, lost[name]["messages"][0])


outcome = unittest.main(exit=False).result
sys.exit(1 if not outcome.wasSuccessful() else 77 if outcome.skipped else 0)
