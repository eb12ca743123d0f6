#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <regex>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {
namespace {

/// Runs ./lab in a temporary folder containing a short trace, run.jsonl.
class Terminal {
 public:
  Terminal() { write("run.jsonl", read_file(OCTET_ROOT "/viewer/tests/stale.jsonl")); }

  /// Returns the exit status and the output, as in "1 lab: cannot read x". Notices about waiting
  /// for another build are removed.
  std::string lab(Command words) const {
    words.insert(words.begin(), OCTET_LAB);
    return answer_to(words);
  }

  /// Like lab(), for a shell command.
  std::string shell(const std::string& command) const { return answer_to({"sh", "-c", command}); }

  void write(const char* file, const std::string& text) const {
    write_file(folder_.path() / file, text);
  }
  std::string read(const char* file) const {
    return try_read_file(folder_.path() / file).value_or("");
  }

 private:
  std::string answer_to(Command words) const {
    constexpr auto root = "LAB_ROOT=" OCTET_ROOT;
    words.insert(words.begin(), {"env", "-C", folder_.path(), root, "SSH_CONNECTION="});
    const Captured ran = capture(words);
    const std::regex wait("waiting until another ./lab has finished building\n");
    return std::to_string(ran.status) + " " + std::regex_replace(ran.output, wait, "");
  }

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

TEST(CheckHistorySubcommand, TheWayOfSavingDoesNotMatter) {
  const Terminal terminal;
  for (const std::string sample : {"write_skew.edn", "long_fork.json", "stale_read.jsonl"}) {
    for (const std::string conversion :
         {"tr '\\n' '\\r'", "sed 's/$/\\r\\n/'", "sed '1s/^/\\xef\\xbb\\xbf/'", "gzip",
          "iconv -f UTF-8 -t UTF-16"}) {
      terminal.write("original", read_file(OCTET_ROOT "/docs/histories/" + sample));
      ASSERT_EQ(terminal.shell(conversion + " <original >saved"), "0 ");
      EXPECT_TRUE(has(terminal.lab({"check-history", "saved"}), "1 NOT ")) << conversion;
    }
  }
}

TEST(Subcommands, NameTheLimitThatAFileExceeds) {
  const Terminal terminal;
  terminal.write("deep", "{\"octet_history\":1}\n" + std::string(100'000, '['));
  terminal.write("wide", fmt::format("{{\"octet_trace\":1,\"nodes\":[{}]}}\n{{\"events\":0}}\n",
                                     fmt::join(std::vector<int>(2'001, 1), ",")));
  terminal.write("aliases",
                 "a: &a [" + std::string(1'000, ',') + "]\n" +
                     fmt::format("b: [{}]", fmt::join(std::vector<std::string>(1'000, "*a"), ",")));
  terminal.write("comma", ",\n");
  terminal.write("cycle", "a: &a [*a]");
  terminal.write("spaces", std::string(1'000'000, ' '));
  ASSERT_EQ(terminal.shell("truncate -s 3G huge"), "0 ");
  ASSERT_EQ(terminal.shell("gzip spaces && for i in $(seq 300); do cat spaces.gz; done >bomb"),
            "0 ");

  const std::pair<Command, std::string> cases[] = {
      {{"check-history", "deep"}, "2 lab: deep: line 2 is nested too deeply; the limit is 500"},
      {{"check-history", "bomb"}, "2 lab: bomb is too large; the limit is 2000 MB for a plain"},
      {{"check-history", "huge"}, "2 lab: huge is too large; the limit is 2000 MB for a plain"},
      {{"view", "/dev/zero"}, "1 lab: /dev/zero is not a trace: it isn't UTF-8 text"},
      {{"view", "wide"}, "the limits are 2000 nodes and clients"},
      {{"hint", "--results", "deep"}, "2 lab: deep is nested too deeply; the limit is 500"},
      {{"hint", "--results", "huge"}, "2 lab: huge is too large; the limit is 50 MB"},
      {{"plan", "--course", "aliases"}, "aliases:2: the file is too large with its aliases"},
      {{"plan", "--course", "cycle"}, "cycle:1: this alias refers to a value that contains it"},
      {{"plan", "--course", "comma"}, "comma:1: this is not valid YAML"},
      {{"plan", "--course", "huge"}, "huge is larger than the limit of 2 MB"},
      {{"certificates", "huge"}, "huge is larger than the limit of 16 MB"}};
  for (const auto& [words, answer] : cases) EXPECT_TRUE(has(terminal.lab(words), answer));
}

TEST(Subcommands, AFullDiskIsNoVerdict) {
  const Terminal terminal;
  for (const std::string words : {"check-history run.jsonl", "view run.jsonl --text"}) {
    EXPECT_TRUE(has(terminal.shell(OCTET_LAB " " + words + " >/dev/full"), "3 lab: no result: "));
  }
}

TEST(Subcommands, ALackOfMemoryIsNoVerdict) {
  EXPECT_TRUE(
      has(Terminal().shell("ulimit -v 200000; yes 2>/dev/null | " OCTET_LAB " check-history -"),
          "3 lab: no result: this machine ran out of memory"));
}

TEST(Subcommands, RejectNumbersThatWouldWrapAround) {
  const std::pair<Command, std::string> cases[] = {
      {{"grade", "1a", "--seed", "-1"}, "2 lab: --seed: -1 is not a whole number"},
      {{"replay", "2", "A.B", "--seed=-1"}, "2 lab: --seed: -1 is not a whole number"},
      {{"compare", "2a", "--seed", "18446744073709551616"}, "2 lab: --seed: 1844"},
      {{"check-history", "run.jsonl", "--budget", "-1"}, "2 lab: --budget: -1 is not a whole"}};
  for (const auto& [words, answer] : cases) EXPECT_TRUE(has(Terminal().lab(words), answer));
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

TEST(GradeSubcommand, ASubmissionNeedsACompleteJail) {
  const TemporaryFolder programs;
  const TemporaryFolder submission;
  std::filesystem::create_symlink("/bin/false", programs.path() / "bwrap");
  const std::string path = "PATH=" + programs.path().string() + ":" + std::getenv("PATH");

  constexpr auto root = "LAB_ROOT=" OCTET_ROOT;
  const Captured ran =
      capture({"env", path, root, OCTET_LAB, "grade", "2a", "--submission", submission.path()});
  EXPECT_EQ(ran.status, 3);
  EXPECT_TRUE(has(ran.output, geteuid() == 0 ? "add --weak-jail" : "use --unsealed"));
}

TEST(ReleaseSubcommand, NeverPassesOverTheCourseFile) {
  const Terminal terminal;
  const auto release = [&](Command words) {
    words.insert(words.begin(), {"release", "--through", "1", "--out", "x"});
    return terminal.lab(words);
  };
  for (const Command& kind : {Command{}, Command{"--update"}, Command{"--gradescope", "1"},
                              Command{"--exam", "roster.txt", "--seed", "1"}}) {
    EXPECT_TRUE(has(release(kind), "2 lab: there is no course.yaml here"));
  }

  const char* const course =
      "start: 2027-01-01\nassignments: [{name: a, parts: [1a], due: 2027-02-01, weight: 1}]";
  terminal.write("course.yml", course);
  EXPECT_TRUE(has(release({"--no-course"}), "2 lab: this would ignore course.yml"));
  terminal.write("course.yaml", course);
  EXPECT_TRUE(has(release({}), "course.yml"));
}

TEST(GradeClassSubcommand, ASecondFormatIsNotTakenForAFolder) {
  EXPECT_EQ(Terminal().lab({"grade-class", "2", ".", "--out", "x", "--format", "canvas", "moodle"}),
            "2 lab: there is no folder moodle; did you mean --format moodle?\n");
}

TEST(GradeClassSubcommand, AnUnreachableRepositoryMeansNoResult) {
  const Terminal terminal;
  terminal.write("list", "ann /no/such/repository\n");
  for (const char* const mode : {"--snapshot", "--no-fetch"}) {
    const std::string answer = terminal.lab({"grade-class", "2", "list", "--out", "x", mode});
    EXPECT_TRUE(answer.starts_with("3 ")) << answer;
  }
}

}  // namespace
}  // namespace octet::lab
