"""screen_test.py LAB_WATCH: drives ./lab watch through a pseudo-terminal. The test decides when each run ends, and how."""

import os
import shutil
import signal
import sys
import tempfile
import unittest
from pathlib import Path

from terminal import Terminal

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
PROGRAM = sys.argv.pop(1)
KEYS = "? more q quit"


class Screen(unittest.TestCase):
    def start(self, *arguments, **variables):
        # A run that is just starting can still create its pipe while we remove the folder.
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        shutil.copy(HERE / "fake-lab", self.tree / "lab")
        shutil.copytree(ROOT / "stage1-sockets", self.tree / "stage1-sockets")
        for shared in [ROOT / "build", ROOT / "docs", *ROOT.glob("stage[2-8]-*")]:
            (self.tree / shared.name).symlink_to(shared)
        (self.tree / "runs").touch()

        variables |= {"LAB_ROOT": str(self.tree), "LAB_STATE": str(self.tree / ".lab")}
        self.terminal = Terminal([PROGRAM, "watch", *arguments], self.tree, variables, patience=120)
        self.addCleanup(self.terminal.close)
        self.runs_seen = 0
        return self.terminal

    def next_run(self, expected):
        """Waits for the next ./lab grade to begin, and returns its process ID."""

        def runs():
            return (self.tree / "runs").read_text().splitlines()

        self.terminal.wait_until(lambda: len(runs()) > self.runs_seen, expected)
        pid, arguments = runs()[self.runs_seen].split(" ", 1)
        self.runs_seen += 1
        self.assertEqual(arguments, expected)
        return int(pid)

    def finish(self, pid, verdict):
        (self.tree / f"verdict.{pid}").write_text(verdict + "\n")

    def save(self, name="frame_codec.cc"):
        with open(self.tree / "stage1-sockets/starter/echo" / name, "a") as file:
            file.write("// an edit\n")

    def fail_first_run(self):
        self.finish(self.next_run("grade 1a --step 1"), "fail")
        self.terminal.wait_for("FAILED", KEYS)

    def test_the_task_appears_before_any_result(self):
        terminal = self.start()
        terminal.wait_for("1a, step 1 of 8", "Write `append_frame()`", "starter/echo/frame_codec.cc:7", "Grading...", KEYS)
        self.assertLess(len(terminal.text().split()), 100)

    def test_only_a_key_moves_on(self):
        terminal = self.start()
        self.finish(self.next_run("grade 1a --step 1"), "pass")
        terminal.wait_for("step 1 of 8", "Step 1 passes")

        self.save()
        self.finish(self.next_run("grade 1a --step 1"), "pass")
        terminal.type("n")
        self.next_run("grade 1a --step 2")
        terminal.wait_for("step 2 of 8", "Make `FrameDecoder` recover")

        terminal.type("p")
        self.next_run("grade 1a --step 1")

    def test_keys_lead_from_part_to_part(self):
        self.start("1a", "--step", "8")
        self.next_run("grade 1a --step 8")
        self.terminal.type("n")
        self.next_run("grade 2a --step 1")
        self.terminal.type("p")
        self.next_run("grade 1a --step 1")

    def test_any_new_file_cancels_the_run_in_progress(self):
        self.start()
        first = self.next_run("grade 1a --step 1")
        self.save("new.tpp")
        self.next_run("grade 1a --step 1")
        self.assertRaises(ProcessLookupError, os.kill, first, 0)

    def test_a_result_for_older_files_is_never_shown(self):
        terminal = self.start()
        first = self.next_run("grade 1a --step 1")
        with open(self.tree / f"verdict.{first}", "r+b", buffering=0) as pipe:
            self.save()
            pipe.write(b"pass\n")
            self.fail_first_run()
        self.assertNotIn("passes", terminal.output)

    def test_one_repaired_test_is_not_yet_a_verdict(self):
        terminal = self.start()
        self.fail_first_run()

        self.save()
        self.finish(self.next_run("grade 1a --test Framing.EveryCut"), "pass")
        whole_step = self.next_run("grade 1a --step 1")
        terminal.wait_until(lambda: "Grading..." in terminal.text() and "FAILED" not in terminal.text(), "no verdict")

        self.finish(whole_step, "fail")
        terminal.wait_for("FAILED")
        self.assertNotIn("passes", terminal.output)

    def test_a_long_report_begins_at_its_top_and_scrolls(self):
        terminal = self.start()
        self.fail_first_run()
        terminal.wait_for("FAILED in 80 columns", "more lines")

        terminal.type("  ")
        terminal.wait_for("event 40", "step 1 of 8")

    def test_keys_show_their_commands(self):
        terminal = self.start()
        terminal.type("h")
        terminal.wait_for("Waiting for the result")
        self.finish(self.next_run("grade 1a --step 1"), "fail")
        terminal.wait_for("./lab hint 1a", "the output of hint 1a")

        for keys, command in [
            ("v", "view"),
            ("s", "compare 1a --step 1 --diff"),
            ("wvotes_\n", "replay 1 Framing.EveryCut --why votes_"),
        ]:
            terminal.type(keys)
            terminal.wait_for(f"./lab {command}", f"the output of {command}")

        terminal.type("r")
        terminal.wait_for("./lab book 1a", "1a.1 Frames do not depend on reads.")
        terminal.type("c")
        terminal.wait_for("## Frames")
        terminal.type("\x1b")
        terminal.wait_for("FAILED")

    def test_follows_a_resize(self):
        terminal = self.start()
        self.fail_first_run()

        terminal.resize(120, 50)
        terminal.wait_until(lambda: "q quit" in terminal.rows()[49] and "event 40" in terminal.text(), "a larger screen")
        self.save()
        self.finish(self.next_run("grade 1a --test Framing.EveryCut"), "fail")
        terminal.wait_for("FAILED in 120 columns")

        terminal.resize(80, 24)
        terminal.wait_until(lambda: "q quit" in terminal.rows()[23] and "more lines" in terminal.text(), "a smaller screen")

    def check_ending(self, ending):
        terminal = self.start(TERM="xterm")
        grader = self.next_run("grade 1a --step 1")
        terminal.wait_for(KEYS)
        self.assertNotEqual(terminal.modes(), terminal.first_modes)

        if isinstance(ending, str):
            terminal.type(ending)
        else:
            terminal.process.send_signal(ending)
        terminal.wait_for_exit()

        leave_alternate_screen = "\x1b[?1049l"
        terminal.wait_until(lambda: leave_alternate_screen in terminal.output, "the ordinary screen")
        terminal.wait_until(lambda: terminal.modes() == terminal.first_modes, "the terminal's modes")
        terminal.wait_until(lambda: not is_running(grader), "the end of the run")

    def test_restores_the_terminal_however_it_ends(self):
        for ending in ["q", "\x03", signal.SIGTERM, signal.SIGHUP, signal.SIGABRT, signal.SIGKILL]:
            with self.subTest(ending=ending):
                self.check_ending(ending)

    def test_plain_lines_have_no_escape_sequences(self):
        for arguments, variables in [(["--plain"], {}), ([], {"TERM": "dumb"}), ([], {"TERM": "?"}), ([], {"ACCESSIBLE": "1"})]:
            with self.subTest(arguments=arguments, variables=variables):
                terminal = self.start(*arguments, **variables)
                self.finish(self.next_run("grade 1a --step 1"), "fail")
                terminal.wait_for("event 40", "Ctrl-C stops")
                terminal.type("h\n")
                terminal.wait_for("the output of hint 1a")
                terminal.type("q\n")

                self.assertEqual(terminal.wait_for_exit(), 0)
                self.assertIn("Write `append_frame()`", terminal.output)
                self.assertNotIn("\x1b", terminal.output)


def is_running(pid):
    try:
        return ") Z " not in Path(f"/proc/{pid}/stat").read_text()
    except OSError:
        return False


unittest.main()
