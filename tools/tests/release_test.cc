#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "runtime/content_of.h"
#include "runtime/temporary_folder.h"
#include "tools/project/errors.h"
#include "tools/project/files.h"
#include "tools/release/git.h"
#include "tools/release/hidden_tests.h"
#include "tools/release/history.h"
#include "tools/release/leaks.h"
#include "tools/release/students_tree.h"
#include "tools/release/syllabus.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;
using lab::write_with_folders;

constexpr auto solved = "int answer() { return six() * seven(); }\n";

constexpr auto graders = R"source(#include "graders/stage1-first/sums/sums.h"

namespace {

/// Only one test uses this.
int hidden_helper() {
  return 1;
}

int helper() {
  return 2;
}

GRADED_TEST(Sums, Easy, 60, "one and one is two (1a.1)") {
  helper();
}

GRADED_TEST(
    Sums, Hard, 40,
    "two and two is four (1a.2)") {
  hidden_helper();
  helper();
}

}  // namespace
)source";

using Words = std::vector<std::string>;

/// A project with two small stages, and a folder for its course.
class Department {
 public:
  Department() {
    write("build/dev/stages.json",
          R"([{"number": 1, "name": "first", "nodes": false, "uses": [],
        "parts": [{"id": "1a", "folder": "sums", "title": "Sums", "points": 100, "hours": 1,
        "challenge": false, "suites": ["Sums"]}, {"id": "1b", "folder": "products", "title": "Products",
        "points": 5, "hours": 1, "challenge": true, "suites": ["Products"]}]},
        {"number": 2, "name": "second", "nodes": false, "uses": [],
        "parts": [{"id": "2a", "folder": "powers", "title": "Powers", "points": 100, "hours": 1,
        "challenge": false, "suites": ["Powers"]}]}])");
    write(".gitignore", "/build/\n");
    write("README.md",
          "- [one](stage1-first/README.md)\n- [two](stage2-second/README.md)\n<!-- staff "
          "-->\nsecret\n"
          "<!-- /staff -->\n<!-- students\nhello\nstudents -->\n");
    write("docs/MUTANTS.md", "");
    write("tools/release/github/grade.yml", "");
    for (const std::string stage : {"stage1-first", "stage2-second"}) {
      write(stage + "/README.md", "See [mistakes](../docs/MUTANTS.md).\n");
      write(stage + "/CMakeLists.txt", "add_part(1a sums \"Sums\" POINTS 100 HOURS 1)\n");
      write(stage + "/starter/sums/answer.cc", "int answer() { YOUR_CODE_HERE; }\n");
      write(stage + "/reference/sums/answer.cc", solved);
      write(stage + "/mutants/sums.md", solved);
    }
    write("graders/stage1-first/sums/sums_test.cc", graders);
    Git{project_}({"init", "--quiet"});
    commit(project_);
  }

  fs::path course() const { return folder_.path() / "course"; }
  lab::Project project() const { return lab::Project(project_); }

  void write(const fs::path& file, const std::string& text) const {
    write_with_folders(project_ / file, text);
  }
  /// Gives part 1b its files.
  void add_products() const {
    write("stage1-first/CMakeLists.txt",
          "add_part(1a sums POINTS 100)\nadd_part(1b products POINTS 5)\n");
    write("stage1-first/README.md",
          "| [1a](1a-sums.md) |\n| [1b](1b-products.md) |\n\nSee [part\n1b](1b-products.md).\n");
    for (const char* file : {"1a-sums.md", "1b-products.md", "tours/1a.js", "tours/1b.js",
                             "starter/products/times.h"}) {
      write(fs::path("stage1-first") / file, "");
    }
    write("stage1-first/tours/1a.txt", "test Sums.Easy\n");
    write("graders/stage1-first/products/products_test.cc",
          "GRADED_TEST(Products, Easy, 5, \"\") {}\n");
    commit(project_);
  }
  static void commit(const fs::path& tree) {
    const Git git(tree);
    git({"add", "--all"});
    git({"commit", "--quiet", "--message", "work"});
  }

  void release(const Contents& contents) const {
    write_students_tree(project(), contents, course());
    begin_history(course(), contents);
  }
  Draft draft(const Contents& contents, bool correct_starters = false) const {
    const TemporaryFolder folder;
    write_students_tree(project(), contents, folder.path() / "tree");
    return draft_release(course(), folder.path() / "tree", contents, correct_starters);
  }

  bool has(const fs::path& file) const { return fs::exists(course() / file); }
  std::string text(const fs::path& file) const { return content_of(course() / file); }

 private:
  TemporaryFolder folder_;
  fs::path project_ = folder_.path() / "project";
};

TEST(Release, StudentsGetNoSolutionsAndNoLaterStage) {
  const Department department;
  department.release({.through = 1});
  EXPECT_TRUE(fs::exists(department.course() / "stage1-first/starter"));
  EXPECT_FALSE(fs::exists(department.course() / "stage1-first/reference"));
  EXPECT_FALSE(fs::exists(department.course() / "stage1-first/mutants"));
  EXPECT_FALSE(fs::exists(department.course() / "stage2-second"));
  EXPECT_EQ(department.text("README.md"), "- [one](stage1-first/README.md)\nhello\n");
  EXPECT_EQ(department.text("stage1-first/README.md"), "See mistakes.\n");
}

TEST(Release, NothingAnswersAGradedTest) {
  const Department department;
  for (const char* file :
       {"runtime/resp/words.h", "runtime/resp/server.cc", "runtime/tests/search/election.h"}) {
    department.write(file, "// a protocol");
  }
  Department::commit(department.project().root());
  department.release({.through = 2});
  EXPECT_TRUE(fs::exists(department.course() / "runtime/resp/words.h"));
  EXPECT_FALSE(fs::exists(department.course() / "runtime/resp/server.cc"));
  EXPECT_FALSE(fs::exists(department.course() / "runtime/tests"));
}

TEST(Release, ComesFromTheLastCommit) {
  const Department department;
  department.write("stage1-first/starter/sums/answer.cc", solved);
  department.release({.through = 1});
  EXPECT_NE(department.text("stage1-first/starter/sums/answer.cc"), solved);
  EXPECT_TRUE(has_release(department.course()));
  EXPECT_FALSE(has_release(department.project().root()));
  department.write("README.md", "a change");
  EXPECT_THROW(department.draft({.through = 2}), lab::Failure);
}

TEST(Release, OnlyTheNameComesFromTheSettingsOfThePerson) {
  const Department department;
  const TemporaryFolder home;
  write_with_folders(home.path() / "hooks/pre-commit", "#!/bin/sh\nexit 1\n");
  fs::permissions(home.path() / "hooks/pre-commit", fs::perms::owner_all);
  write_with_folders(home.path() / "ignored", "*.md\n");
  std::string settings = R"(
[user]
  name = Ann
  email = ann@example.org
[commit]
  gpgSign = true
[gpg]
  program = false
[init]
  defaultBranch = trunk
  templateDir = HOME
[core]
  excludesFile = HOME/ignored
  hooksPath = HOME/hooks
)";
  for (std::size_t at = 0; (at = settings.find("HOME")) != std::string::npos;) {
    settings.replace(at, 4, home.path().string());
  }
  write_with_folders(home.path() / "settings", settings);

  setenv("GIT_CONFIG_GLOBAL", (home.path() / "settings").c_str(), 1);
  department.release({.through = 1});
  unsetenv("GIT_CONFIG_GLOBAL");
  const Git git(department.course());
  EXPECT_EQ(git({"log", "--format=%an, %D"}), "Ann, HEAD -> main");
  EXPECT_EQ(git({"ls-files", "README.md"}), "README.md");
  EXPECT_FALSE(fs::exists(department.course() / ".git/hooks"));
}

TEST(Release, HiddenTestsLeaveNothingBehind) {
  const Department department;
  department.release({.through = 1, .kept_back = {"Sums.H*"}});
  std::string left = graders;
  const auto erase = [&](const char* from, const char* until) {
    left.erase(left.find(from), left.find(until) - left.find(from));
  };
  erase("/// Only one test", "int helper()");
  erase("GRADED_TEST(\n", "}  // namespace");
  EXPECT_EQ(department.text("graders/stage1-first/sums/sums_test.cc"), left);
  EXPECT_EQ(department.text("stage1-first/CMakeLists.txt"),
            "add_part(1a sums \"Sums\" KEPT_BACK 40 POINTS 100 HOURS 1)\n");
  EXPECT_THROW(department.draft({.through = 1, .kept_back = {"Sums.Harder"}}), lab::UsageError);
}

TEST(Release, NoTourShowsAHiddenTest) {
  const Department department;
  department.add_products();
  department.release({.through = 1, .kept_back = {"Sums.Easy"}});
  EXPECT_FALSE(department.has("stage1-first/tours/1a.txt"));
  EXPECT_FALSE(department.has("stage1-first/tours/1a.js"));
  EXPECT_TRUE(department.has("stage1-first/tours/1b.js"));
}

TEST(Release, TestsThatAreHiddenTooLateAreNamed) {
  const auto late = [](const std::vector<std::string>& first) {
    const Department department;
    department.release({.through = 1, .kept_back = first});
    const Draft draft = department.draft({.through = 2, .kept_back = {"Sums.Hard"}});
    return hidden_too_late(department.project(), department.course(), draft.commit);
  };
  EXPECT_EQ(late({}), std::vector<std::string>{"Sums.Hard"});
  EXPECT_EQ(late({"Sums.Hard"}), std::vector<std::string>());
}

TEST(Release, AnUpdateMergesWithTheWorkOfStudents) {
  const Department department;
  department.release({.through = 1});
  const fs::path mine = "stage1-first/starter/sums/answer.cc";
  write_with_folders(department.course() / mine, "int answer() { return 42; }\n");
  Department::commit(department.course());
  write_with_folders(department.course() / mine, "int answer() { return 43; }\n");

  merge(department.course(), department.draft({.through = 2, .solutions = 1}));
  EXPECT_EQ(department.text(mine), "int answer() { return 43; }\n");
  EXPECT_EQ(department.text("stage1-first/reference/sums/answer.cc"), solved);
  EXPECT_TRUE(fs::exists(department.course() / "stage2-second/starter"));
  const Contents contents = last_contents(department.course());
  EXPECT_EQ(contents.through, 2);
  EXPECT_EQ(contents.solutions, 1);
}

TEST(Release, StudentsKeepTheirStarterUnlessItIsCorrected) {
  const Department department;
  department.release({.through = 1});
  const std::string starter = "stage1-first/starter/sums/answer.cc";
  department.write(starter, "long answer() { YOUR_CODE_HERE; }\n");
  department.write("README.md", "new\n");
  Department::commit(department.project().root());

  const Draft draft = department.draft({.through = 1});
  EXPECT_EQ(draft.kept, std::vector<std::string>{starter});
  EXPECT_EQ(draft.changes, std::vector<std::string>{"M\tREADME.md"});
  merge(department.course(), draft);
  EXPECT_EQ(department.text(starter), "int answer() { YOUR_CODE_HERE; }\n");

  merge(department.course(), department.draft({.through = 1}, true));
  EXPECT_EQ(department.text(starter), "long answer() { YOUR_CODE_HERE; }\n");
}

TEST(Release, AConflictIsToldBeforeAnythingIsWritten) {
  const Department department;
  department.release({.through = 1});
  department.write("README.md", "ours\n");
  Department::commit(department.project().root());
  const auto problem = [&] {
    try {
      merge(department.course(), department.draft({.through = 2}));
    } catch (const lab::Failure& failure) {
      return std::string(failure.what());
    }
    return std::string();
  };
  write_with_folders(department.course() / "README.md", "theirs\n");
  const std::string uncommitted = problem();
  Department::commit(department.course());
  const std::string committed = problem();
  EXPECT_TRUE(uncommitted.ends_with(": README.md")) << uncommitted;
  EXPECT_TRUE(committed.ends_with(": README.md")) << committed;
  EXPECT_EQ(department.text("README.md"), "theirs\n");
  EXPECT_FALSE(fs::exists(department.course() / "stage2-second"));
}

TEST(LeftOut, APartKeepsOnlyItsCodeUntilAnUpdateBringsIt) {
  const Department department;
  department.add_products();
  department.release({.through = 1, .kept_back = {"Sums.Hard"}, .left_out = {"1b", "2"}});
  const auto count_files = [&] {
    return std::ranges::count_if(Words{"stage1-first/1b-products.md", "stage1-first/tours/1b.js",
                                       "graders/stage1-first/products/products_test.cc"},
                                 [&](const std::string& file) { return department.has(file); });
  };
  EXPECT_EQ(count_files(), 0);
  EXPECT_TRUE(department.has("stage1-first/starter/products/times.h"));
  EXPECT_TRUE(department.has("stage1-first/tours/1a.js"));
  EXPECT_EQ(department.text("stage1-first/CMakeLists.txt"),
            "add_part(1a sums KEPT_BACK 40 POINTS 100)\nadd_part(1b products LEFT_OUT POINTS 5)\n");
  const std::string readme = department.text("stage1-first/README.md");
  EXPECT_TRUE(readme.starts_with("| [1a](1a-sums.md) |\n\nYour course leaves out 1b,")) << readme;
  EXPECT_TRUE(readme.ends_with("\n\nSee part\n1b.\n")) << readme;
  EXPECT_EQ(last_contents(department.course()).left_out, (Words{"1b", "2"}));
  EXPECT_EQ(last_contents(department.course()).kept_back, Words{"Sums.Hard"});

  merge(department.course(), department.draft({.through = 1}));
  EXPECT_EQ(count_files(), 3);
}

TEST(LeftOut, AStageStaysOnlyAsCodeThatALaterOneNeeds) {
  const Department department;
  department.add_products();
  department.release({.through = 2, .left_out = {"1"}});
  EXPECT_FALSE(department.has("stage1-first"));
  EXPECT_FALSE(department.has("graders/stage1-first"));

  department.write("stage2-second/api/powers.h", "#include \"stage1-first/api/sums.h\"\n");
  Department::commit(department.project().root());
  merge(department.course(), department.draft({.through = 2, .left_out = {"1"}}));
  EXPECT_TRUE(department.has("stage1-first/starter"));
  for (const char* file :
       {"stage1-first/README.md", "stage1-first/reference", "graders/stage1-first"}) {
    EXPECT_FALSE(department.has(file)) << file;
  }
  EXPECT_EQ(department.text("README.md"), "- [two](stage2-second/README.md)\nhello\n");
}

Stages stages_with_needs() {
  const auto part = [](const char* id, const Words& needs) {
    return lab::Part{.id = id, .folder = "", .title = "", .needs = needs};
  };
  Stages stages = {
      {.number = 1,
       .name = "",
       .folder = "",
       .parts = {part("1a", {}), part("1b", {"1a"}), part("1c", {})}},
      {.number = 2, .name = "", .folder = "", .parts = {part("2a", {"1b"}), part("2b", {})}}};
  stages[1].parts[1].challenge = true;
  return stages;
}

TEST(Syllabus, RefusesWhatStudentsCouldNotDo) {
  const auto problem = [](const Contents& contents) -> std::string {
    try {
      syllabus(stages_with_needs(), contents);
    } catch (const lab::UsageError& error) {
      return error.what();
    }
    return "";
  };
  EXPECT_EQ(problem({.through = 2, .left_out = {"1z"}}), "this tree has no stage or part \"1z\"");
  EXPECT_EQ(problem({.through = 2, .left_out = {"1a"}}), "part 1b needs 1a; add --leave-out 1b,2a");
  EXPECT_EQ(problem({.through = 2, .solutions = 1, .left_out = {"1a"}}),
            "part 1b needs 1a; add --leave-out 1b");
  EXPECT_EQ(problem({.through = 2, .left_out = {"1"}}),
            "part 2a needs 1b; hand out ours with --solutions 1, or add --leave-out 2a");
  EXPECT_EQ(problem({.through = 2, .solutions = 1, .left_out = {"1"}}), "");
  EXPECT_EQ(problem({.through = 1, .left_out = {"1b", "2"}}), "");
  EXPECT_TRUE(problem({.through = 2, .left_out = {"2a"}}).starts_with("stage 2 would have only"));
  EXPECT_TRUE(problem({.through = 1, .left_out = {"1"}}).starts_with("all parts"));
}

TEST(Syllabus, ComparesPlansAndReleases) {
  const Stages stages = stages_with_needs();
  EXPECT_EQ(all_but(stages, {"1b"}), (Words{"1c", "2"}));
  EXPECT_EQ(all_but(stages, {"1", "2"}), Words{"2b"});
  const Contents first{.through = 1, .left_out = {"1c"}};
  const Contents second{.through = 2, .left_out = {"1b", "2b"}};
  EXPECT_EQ(parts_only_in(stages, first, second), Words{"1b"});
  EXPECT_EQ(parts_only_in(stages, second, first), (Words{"1c", "2a"}));
}

TEST(Leaks, AreFoundInTextsAndPicturesAndInTheHistory) {
  const Department department;
  department.release({.through = 1});
  const auto leaks = [&] { return find_leaks(department.project(), department.course(), "HEAD"); };
  EXPECT_EQ(leaks(), std::vector<std::string>());

  write_with_folders(department.course() / "page.md", std::string("Try:\n\n    ") + solved);
  write_with_folders(department.course() / "picture.svg",
                     "<text>int answer() { return six() <b>*</b> seven(); }</text>");
  Department::commit(department.course());
  const std::vector<std::string> both = {
      "page.md:3 has a line of stage1-first/reference/sums/answer.cc",
      "picture.svg:1 has a line of stage1-first/reference/sums/answer.cc"};
  EXPECT_EQ(leaks(), both);
  fs::remove(department.course() / "page.md");
  Department::commit(department.course());
  EXPECT_EQ(leaks(), both);
  EXPECT_EQ(find_leaks(department.project(), department.course(), "HEAD", "HEAD^"),
            std::vector<std::string>());
}

}  // namespace
}  // namespace octet::release
