#include <gtest/gtest.h>

#include <regex>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/subprocess.h"

namespace octet::lab {
namespace {

/// Runs ./lab in a temporary folder containing a short trace, run.jsonl.
class Terminal {
 public:
  Terminal() { write("run.jsonl", read_file(OCTET_ROOT "/tools/shared/view/tests/stale.jsonl")); }

  /// Returns the exit status and the output, as in "1 lab: cannot read x". Notices about waiting
  /// for another build are removed.
  std::string lab(Command words) const {
    constexpr auto root = "LAB_ROOT=" OCTET_ROOT;
    words.insert(words.begin(), {"env", "-C", folder_.path(), root, "SSH_CONNECTION=", OCTET_LAB});
    const Captured ran = capture(words);
    const std::regex wait("waiting until another ./lab has finished building\n");
    return std::to_string(ran.status) + " " + std::regex_replace(ran.output, wait, "");
  }

  void write(const char* file, const std::string& text) const {
    write_file(folder_.path() / file, text);
  }
  std::string read(const char* file) const {
    return try_read_file(folder_.path() / file).value_or("");
  }

 private:
  TemporaryFolder folder_;
};

testing::AssertionResult has(const std::string& text, const std::string& part) {
  return testing::AssertionResult(text.find(part) != std::string::npos) << text;
}

TEST(HintSubcommand, RefusesFilesWithoutResults) {
  const Terminal terminal;
  EXPECT_EQ(terminal.lab({"hint", "--results", "."}), "1 lab: there is no file .\n");
  EXPECT_EQ(terminal.lab({"hint", "--results", "run.jsonl"}),
            "1 lab: run.jsonl does not contain results from ./lab grade --json\n");
}

TEST(ViewSubcommand, WritesThePageBesideTheTraceAndReplacesNothingElse) {
  const Terminal terminal;
  EXPECT_EQ(terminal.lab({"view", "run.jsonl"}), "0 run.html\n");
  EXPECT_EQ(terminal.lab({"view", "run.jsonl"}), "0 run.html\n") << "a page may replace a page";

  terminal.write("run.html", "my thesis");
  EXPECT_EQ(
      terminal.lab({"view", "run.jsonl"}),
      "1 lab: run.html exists and is not a trace viewer page; choose another file with --out\n");
  EXPECT_EQ(terminal.lab({"view", "run.jsonl", "--export", "jsonl", "run.html"}),
            "1 lab: run.html exists already; name another file\n");
  EXPECT_EQ(terminal.read("run.html"), "my thesis");
}

TEST(ViewSubcommand, TextAndExportsLeaveThePageAlone) {
  const Terminal terminal;
  EXPECT_TRUE(has(terminal.lab({"view", "run.jsonl", "--text"}), "no property was violated\n"));
  for (const auto& [format, beginning] : {std::pair("jsonl", "{\"octet_trace\":1,"),
                                          {"history", "{\"octet_history\":1,"},
                                          {"picture", "<svg "}}) {
    terminal.lab({"view", "run.jsonl", "--export", format, format});
    EXPECT_TRUE(terminal.read(format).starts_with(beginning)) << format;
  }
  EXPECT_EQ(terminal.read("run.html"), "");
}

TEST(ViewSubcommand, ATourAcceptsTheOptionsOfATrace) {
  const Terminal terminal;
  EXPECT_TRUE(has(terminal.lab({"view", "2c", "--text"}), "no property was violated\n"));
  EXPECT_EQ(terminal.lab({"view", "2c", "--export", "picture", "a.svg"}), "0 a.svg\n");
  EXPECT_EQ(terminal.lab({"view", "run.jsonl", "--compare", "2c"}), "0 run.html\n");
  EXPECT_EQ(terminal.lab({"view", "2c-runs-twice", "--out", "a.html"}), "0 a.html\n");
  EXPECT_TRUE(has(terminal.lab({"view", "2c-runs-twice", "--text"}), "is a puzzle"));
}

TEST(CheckHistorySubcommand, TheStatusIsTheVerdict) {
  const std::string history = OCTET_ROOT "/docs/histories/unknown_append.jsonl";
  EXPECT_TRUE(has(Terminal().lab({"check-history", history}),
                  "0 linearizable: 1 object, 4 operations, 9 states"));
  EXPECT_TRUE(has(Terminal().lab({"check-history", history, "--budget", "2"}), "3 undecided: "));
}

TEST(CheckHistorySubcommand, AViolationIsExplained) {
  const std::string answer =
      Terminal().lab({"check-history", OCTET_ROOT "/docs/histories/stale_read.jsonl"});
  for (const char* const part :
       {"1 NOT linearizable: 2 objects, 7 operations, ",
        "get of key \"x\" returned \"a\", which nothing explains (client 2, line 8)",
        "the value is \"ab\"\n    get returned \"a\" but the value is \"ab\"\n",
        "after append \"c\" (client 3, line 7): get returned \"a\" but the value is \"abc\"\n",
        "3 of the 6 operations until then show it:\n"}) {
    EXPECT_TRUE(has(answer, part)) << part;
  }
}

TEST(CheckHistorySubcommand, AHistoryWithoutSuccessIsUndecided) {
  const Terminal terminal;
  terminal.write("history",
                 "{:process 1, :type :invoke, :f :write, :value 1}\n"
                 "{:process 1, :type :info, :f :write, :value 1}\n");
  EXPECT_TRUE(
      has(terminal.lab({"check-history", "history"}), "3 undecided: no operation has succeeded"));
}

TEST(CheckHistorySubcommand, TransactionsAreCheckedAtALevelAndDrawn) {
  const Terminal terminal;
  const std::string history = OCTET_ROOT "/docs/histories/write_skew.edn";
  EXPECT_TRUE(has(terminal.lab({"check-history", history, "--level", "snapshot-isolation"}),
                  "0 snapshot-isolated: 2 transactions"));
  EXPECT_TRUE(has(terminal.lab({"check-history", history, "--view", "why.svg"}),
                  "1 NOT strictly serializable: "));
  EXPECT_TRUE(has(terminal.read("why.svg"), "T0 comes before T1"));
}

TEST(Subcommands, ReportErrorsInOneLine) {
  const Terminal terminal;
  terminal.write("new", "{\"octet_trace\":9}\n");
  terminal.write("cut", "{:process 1, :type :invoke");
  terminal.write("packed", "\x1f\x8b that is no archive");

  const std::pair<Command, std::string> cases[] = {
      {{"view", "missing"}, "1 lab: cannot read missing: does the file exist?"},
      {{"view", "/"}, "1 lab: / is a folder, not a trace"},
      {{"view", "run.jsonl", "--compare", "new"}, "1 lab: new: this trace has version 9"},
      {{"view", "run.jsonl", "--out", "no/page"}, "1 lab: cannot write no/page: does its folder"},
      {{"view", "run.jsonl", "--export", "pdf", "x"}, "2 lab: there is no format \"pdf\"; the"},
      {{"check-history", "missing"}, "2 lab: cannot read missing: does the file exist?"},
      {{"check-history", "/"}, "2 lab: / is a folder, not a history"},
      {{"check-history", "cut"}, "2 lab: cut: line 1:"},
      {{"check-history", "packed"}, "2 lab: cannot unpack packed; was the file cut off?"}};
  for (const auto& [words, answer] : cases) EXPECT_TRUE(has(terminal.lab(words), answer));
}

TEST(Subcommands, RejectAnUnknownStageOrPartAlike) {
  for (const char* const name :
       {"grade", "compare", "hint", "quiz", "run", "cluster", "up", "bench"}) {
    EXPECT_TRUE(has(Terminal().lab({name, "1z"}), "2 lab: stage 1 has no part 1z; it has 1a, "));
    EXPECT_TRUE(has(Terminal().lab({name, "42"}), "2 lab: there is no stage \"42\"; this tree"));
  }
}

TEST(Subcommands, AcceptAPartInPlaceOfAStage) {
  const Terminal terminal;
  EXPECT_TRUE(has(terminal.lab({"run", "6b"}), "0 the demos of stage 6:"));
  EXPECT_TRUE(has(terminal.lab({"grade", "4b", "--step", "99"}), "part 4b has steps 1 to"));
  EXPECT_TRUE(
      has(terminal.lab({"grade", "4b", "--part", "4a", "--step", "1"}), "exactly one part"));
}

TEST(GradeSubcommand, ARejectedSubmissionLabelsABonus) {
  const TemporaryFolder submission;
  std::filesystem::path file = submission.path();
  for (int depth = 0; depth < 60; ++depth) file /= "a";  // too deep, so nothing is compiled
  write_with_folders(file, "");

  Command words = {"grade", "4", "--submission", submission.path(), "--part", "4i"};
  EXPECT_TRUE(has(Terminal().lab(words), "score: 0/5 bonus\n"));
  words.insert(words.end(), {"--part", "4d"});
  EXPECT_TRUE(has(Terminal().lab(words), "score: 0/25\n"));
}

TEST(GradeClassSubcommand, ASecondFormatIsNotTakenForAFolder) {
  EXPECT_EQ(Terminal().lab({"grade-class", "2", ".", "--out", "x", "--format", "canvas", "moodle"}),
            "2 lab: there is no folder moodle; did you mean --format moodle?\n");
}

}  // namespace
}  // namespace octet::lab
