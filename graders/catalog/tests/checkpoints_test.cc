#include "graders/catalog/checkpoints.h"

#include <gtest/gtest.h>

#include <fstream>

#include "graders/catalog/mutant_schemata.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"

namespace octet::variants {
namespace {

const Sources finished_adder = {
    {"sums/add.cc",
     "/// Carries.\nint carry() {\n  return 1;\n}\nint add() {\n  return 2 + carry();\n}\n"}};

constexpr auto without_carry = R"(```diff
- int carry() {
-...
- }
@@
-   return 2 + carry();
+   return 2;
```
)";

void write_checkpoints(const std::filesystem::path& folder, const std::string& text) {
  create_directories(folder);
  std::ofstream(folder / checkpoints_file) << text;
}

std::vector<Checkpoint> checkpoints_in(const std::string& text) {
  const TemporaryFolder grader;
  write_checkpoints(grader.path() / "sums", text);
  return read_checkpoints(grader.path() / "sums", finished_adder);
}

TEST(Checkpoints, EachEntryUndoesTheStepAfterIt) {
  const auto checkpoints = checkpoints_in(std::string("## Step 3\n## Step 2\n") + without_carry +
                                          "## Step 1\nUnwritten: add\n");

  ASSERT_EQ(checkpoints.size(), 3U);
  EXPECT_EQ(checkpoints[0].sources.at("sums/add.cc"), "int add() {\n  YOUR_CODE_HERE;\n}\n");
  EXPECT_EQ(checkpoints[1].sources.at("sums/add.cc"), "int add() {\n  return 2;\n}\n");
  EXPECT_EQ(checkpoints[2].sources, finished_adder);
}

TEST(Checkpoints, ListTheMistakesOfTheirStep) {
  const auto checkpoints = checkpoints_in("## Step 1\nCatches: 1_a,\n2_b\nProse.\n## Step 1: c\n");

  EXPECT_EQ(checkpoints.at(0).catches, (std::vector<std::string>{"1_a", "2_b"}));
  EXPECT_EQ(checkpoints.at(0).mistakes.at(0).name, "c");
}

TEST(Checkpoints, ContinueAcrossPartsThatShareCode) {
  const TemporaryFolder grader;
  write_checkpoints(grader.path() / "sums", "Followed by: carries\n## Step 1\nUnwritten: add.cc\n");
  write_checkpoints(grader.path() / "carries",
                    std::string("## Step 2\n## Step 1\n") + without_carry);

  const auto earlier = read_checkpoints(grader.path() / "sums", finished_adder);
  const auto later = read_checkpoints(grader.path() / "carries", finished_adder);
  EXPECT_EQ(earlier.back().sources.at("sums/add.cc"), "int add() {\n  YOUR_CODE_HERE;\n}\n");
  EXPECT_EQ(later.front().step, 0);
  EXPECT_EQ(later.front().sources, earlier.back().sources);
}

TEST(Checkpoints, ErrorsNameTheEntry) {
  const auto error = [](const std::string& text) {
    return error_of<std::runtime_error>([&] { checkpoints_in(text); });
  };
  EXPECT_EQ(error("## Step 2\n"), "sums/checkpoints.md must end with step 1");
  EXPECT_EQ(error("## Step 3\n## Step 1\n"),
            "sums/checkpoints.md, Step 1: the steps must count down, from the last one to step 1");
  EXPECT_EQ(error("## Step 1\nUnwritten: subtract\n"),
            "sums/checkpoints.md, Step 1: the solution has no file or function named subtract");
}

TEST(Checkpoints, CannotCallAFunctionThatTheyLack) {
  const std::string schema = make_schema_of_unfinished(
      "int f() { return 1; }\nint g() { return f(); }\n", {{7, "int g() { return f(); }\n"}});
  EXPECT_NE(schema.find("\"variant-7\"\nYOUR_CODE_HERE;"), std::string::npos) << schema;
}

TEST(Checkpoints, CanShortenAnAliasButNotChangeIt) {
  const std::string finished = "using Message = std::variant<Ping, Pong>;\n";
  EXPECT_NO_THROW(
      make_schema_of_unfinished(finished, {{1, "using Message = std::variant<Ping>;\n"}}));
  EXPECT_THROW(make_schema_of_unfinished(finished, {{1, "using Message = Quit;\n"}}),
               std::runtime_error);
  EXPECT_THROW(make_schema_of_unfinished(finished, {{1, "using Message = std::variant<Pin>;\n"}}),
               std::runtime_error);
}

TEST(Checkpoints, CanDropAnInitializerButNotChangeIt) {
  const std::string finished = "Log::Log(int n) : size_(n + 1), end_(n) {}\n";
  EXPECT_NO_THROW(make_schema_of_unfinished(finished, {{1, "Log::Log(int n) : end_(n) {}\n"}}));
  EXPECT_THROW(make_schema_of_unfinished(finished, {{1, "Log::Log(int n) : size_(n) {}\n"}}),
               std::runtime_error);
}

}  // namespace
}  // namespace octet::variants
