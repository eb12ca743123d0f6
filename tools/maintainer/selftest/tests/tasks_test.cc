#include "tools/maintainer/selftest/incremental/tasks.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <regex>
#include <unordered_map>

#include "tools/maintainer/selftest/incremental/input_graph.h"

namespace octet::selftest {
namespace {

bool depends_on(const std::vector<std::string>& names, const std::string& file) {
  static InputGraph graph(OCTET_ROOT);
  static std::map<std::vector<std::string>, InputGraph::Inputs> closures;
  if (!closures.contains(names)) closures[names] = graph.closure(names);
  return std::ranges::contains(closures[names], file, &InputGraph::Input::file);
}

/// Checks that editing `file` invalidates every task whose name matches `stale`. Of the remaining
/// tasks, those that match `fresh` must be unaffected.
void expect_edit(const std::string& file, const char* stale, const char* fresh) {
  static const std::vector<Task> tasks = list_tasks(lab::Project(OCTET_ROOT));
  const std::regex is_stale(stale);
  const std::regex is_fresh(fresh);

  int matches = 0;
  for (const Task& task : tasks) {
    const bool expected = regex_match(task.name, is_stale);
    if (!expected && !regex_match(task.name, is_fresh)) continue;
    EXPECT_EQ(depends_on(task.reads, file), expected) << task.name;
    matches += expected;
  }
  EXPECT_GT(matches, 0);
}

TEST(Task, IsSelectedByALabelOrItsWholeName) {
  const Task task{.name = "asan.4a", .labels = {"stage4"}};
  for (const char* word : {"stage4", "asan.4a", "asan.4*"}) EXPECT_TRUE(task.matches(word)) << word;
  for (const char* word : {"stage5", "asan.4", "tsan.*"}) EXPECT_FALSE(task.matches(word)) << word;
}

TEST(Lint, FilesThatAreCompiledTogetherShareATask) {
  EXPECT_EQ(lint_folder_of(OCTET_ROOT, "graders/harness/runner/runner.cc"), "graders/harness");
  EXPECT_EQ(lint_folder_of(OCTET_ROOT, "stage1-sockets/api/adapters/echo.cc"),
            "stage1-sockets/reference/echo");
  EXPECT_EQ(lint_folder_of(OCTET_ROOT, "graders/stage1-sockets/echo/a_test.cc"),
            "graders/stage1-sockets/echo");
}

TEST(Editing, TheSimulator) {
  expect_edit("runtime/sim/world.cc", R"(.*\.([2-7][a-z]|8k))", "reference.1a");
}

TEST(Editing, TheChecker) {
  expect_edit("checker/linearizability/linearizability.cc", R"(.*\.4d|units.history_test)",
              "mutants.7a");
}

TEST(Editing, AReference) {
  expect_edit("stage4-raft/reference/election/raft.cc",
              R"((reference|sealed|mutants|asan)\.(4[a-e]|8k)|commands.stage4-raft/README.md)",
              R"(starter.*|mutants\.(4i|6a))");
}

TEST(Editing, ACatalog) {
  expect_edit("graders/stage4-raft/election/mutants.md", ".*(mutants|pictures).4a",
              "(mutants|reference).*");
}

TEST(Editing, ALesson) {
  expect_edit("stage6-mapreduce/lessons/6e-windows/lab.md",
              "docs|book|term|units.release_test|pictures.6e|commands.*/6e-.*",
              R"(.*\.\d[a-z]|commands.*|lint.*)");
}

TEST(Editing, AnyReadmeOrUnitTestAffectsFewTasks) {
  InputGraph graph(OCTET_ROOT);
  std::unordered_map<std::string_view, int> readers;
  for (const Task& task : list_tasks(lab::Project(OCTET_ROOT))) {
    for (const auto* input : graph.closure(task.reads)) ++readers[input->file];
  }

  EXPECT_GT(readers["tools/README.md"], 0);
  for (const auto& [file, count] : readers) {
    const bool is_unit_test = file.find("/tests/") != file.npos && file.ends_with("_test.cc");
    if (!is_unit_test && !file.ends_with("README.md")) continue;
    EXPECT_LE(count, 25) << file;
  }
}

TEST(Editing, AShellScript) {
  for (const char* script : {"lab", "tools/progress.sh", ".ci/run"}) {
    expect_edit(script, "format", "digests");
  }
}

TEST(Editing, APackageList) {
  expect_edit("tools/packages/build.txt", ".*", "");
  expect_edit("tools/packages/test-lint.txt", "lint.*", "mutants.*");
}

/// Compares the graph with the dependencies that the compiler recorded. We check only this test
/// program's object files, since others might be out of date.
TEST(InputGraph, KnowsEveryFileThatTheCompilerHasRead) {
  constexpr std::string_view in_tree = "    " OCTET_ROOT "/";
  const char* const script =
      "cd \"$0/build/dev\"; ninja -t inputs testing_tests | grep 'dir/.*[.]o$' | xargs ninja -t "
      "deps";
  std::string object;
  int checked = 0;

  lab::run_lines({"sh", "-c", script, OCTET_ROOT}, [&](std::string_view line) {
    if (!line.starts_with(' ')) object = line.substr(0, line.find(':'));
    if (!line.starts_with(in_tree)) return;
    const std::string file(line.substr(in_tree.size()));
    EXPECT_TRUE(file.starts_with("build/") || depends_on({object}, file)) << object << line;
    ++checked;
  });
  EXPECT_GT(checked, 0);
}

}  // namespace
}  // namespace octet::selftest
