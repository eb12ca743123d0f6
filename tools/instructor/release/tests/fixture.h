#pragma once

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <vector>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/instructor/release/declared_parts.h"
#include "tools/instructor/release/git.h"
#include "tools/instructor/release/history.h"
#include "tools/instructor/release/starters.h"
#include "tools/instructor/release/students_tree.h"
#include "tools/shared/files/files.h"

namespace octet::release {

namespace fs = std::filesystem;
using lab::write_with_folders;

constexpr auto solved = "int answer() { return six() * seven(); }\n";

using Words = std::vector<std::string>;

inline std::string declarations(const std::string& stage, const Words& parts) {
  std::string text;
  for (const std::string& part : parts)
    text += "add_part(" + part + " POINTS 1 HOURS 1 SUITES A)\n";
  return text + fmt::format("add_stage(NUMBER {} NAME {})\n", stage[5], stage.substr(7));
}

/// Provides a project with two small stages and a folder to release it into.
class ReleaseFixture {
 public:
  ReleaseFixture() {
    write("build/dev/stages.json",
          R"([{"number": 1, "name": "first", "nodes": false, "uses": [],
        "parts": [{"id": "1a", "folder": "sums", "title": "Sums", "points": 100, "hours": 1,
        "challenge": false, "suites": ["Sums"]}, {"id": "1b", "folder": "products", "title": "Products",
        "points": 5, "hours": 1, "challenge": true, "suites": ["Products"]}]},
        {"number": 2, "name": "second", "nodes": false, "uses": [],
        "parts": [{"id": "2a", "folder": "powers", "title": "Powers", "points": 100, "hours": 1,
        "challenge": false, "suites": ["Powers"]}]}])");

    write(".gitignore", "/build/\n/.lab/\n");
    write("README.md",
          "- [one](stage1-first/README.md)\n- [two](stage2-second/README.md)\n<!-- staff "
          "-->\nsecret\n"
          "<!-- /staff -->\n<!-- students\nhello\nstudents -->\n");
    write("docs/maintain/mutants.md", "");
    for (const char* ours :
         {"tools/released.txt", "tools/instructor/release/github", "cmake/describe.cmake",
          "cmake/files.cmake", "cmake/part.cmake", "cmake/report.cmake"}) {
      fs::create_directories((project_ / ours).parent_path());
      fs::copy(fs::path(OCTET_ROOT) / ours, project_ / ours);
    }

    for (const std::string stage : {"stage1-first", "stage2-second"}) {
      const std::string part = stage == "stage1-first" ? "sums" : "powers";
      write(stage + "/README.md", "See [mistakes](../docs/maintain/mutants.md).\n");
      write(stage + "/api/starter.digests", "");
      write(stage + "/starter/" + part + "/answer.cc", "int answer() { YOUR_CODE_HERE; }\n");
      write(stage + "/reference/" + part + "/answer.cc", solved);
      write("graders/" + stage + "/" + part + "/mutants.md", solved);
    }
    declare("stage1-first", {"1a sums Sums"});
    declare("stage2-second", {"2a powers Powers"});
    write("graders/stage1-first/sums/easy_test.cc", "GRADED_TEST(Sums, Easy, 60, \"\") {}\n");
    write("graders/stage1-first/sums/hard_test.cc", "GRADED_TEST(\n    Sums, Hard, 40, \"\") {}\n");

    Git{project_}({"init", "--quiet"});
    commit();
  }

  fs::path course() const { return folder_.path() / "course"; }
  lab::Project project() const { return lab::Project(project_); }

  void write(const fs::path& file, const std::string& text) const {
    write_with_folders(project_ / file, text);
  }

  /// Writes a stage's CMakeLists.txt. Each of `parts` has an id, a folder, a title and any options.
  void declare(const std::string& stage, const Words& parts) const {
    write(stage + "/CMakeLists.txt", declarations(stage, parts));
  }

  /// Adds and commits the files for part 1b.
  void add_products() const {
    declare("stage1-first", {"1a sums Sums", "1b products Products"});
    write("stage1-first/README.md",
          "| [1a](lessons/1a-sums/README.md) |\n| [1b](lessons/1b-products/README.md) |\n\n"
          "See [part\n1b](lessons/1b-products/README.md).\n");
    for (const fs::path lesson : {"1a-sums", "1b-products"}) {
      write("stage1-first/lessons" / lesson / "README.md", "");
      write("stage1-first/lessons" / lesson / "tour.js", "");
    }

    write("stage1-first/starter/products/times.h", "");
    write("graders/stage1-first/products/products_test.cc",
          "GRADED_TEST(Products, Easy, 5, \"\") {}\n");
    commit();
  }
  static void commit(const fs::path& tree) {
    const Git git(tree);
    git({"add", "--all"});
    git({"commit", "--quiet", "--message", "work"});
  }

  /// Commits the project's changes, and vouches for its starters.
  void commit() const {
    rewrite_digests(project().stages(), project_);
    commit(project_);
  }

  /// Makes the first release and returns the unlisted files.
  Words release(const Contents& contents) const {
    const auto unlisted = write_students_tree(project(), contents, course());
    begin_history(project(), course(), contents);
    return {unlisted.begin(), unlisted.end()};
  }
  Draft draft(const Contents& contents, bool correct_starters = false) const {
    const TemporaryFolder folder;
    write_students_tree(project(), contents, folder.path() / "tree");
    return draft_release(project(), course(), folder.path() / "tree", contents, correct_starters);
  }

  Contents given() const { return last_contents(project(), course()); }
  DeclaredPart declared(const std::string& id) const {
    return declared_parts(project(), Git(course()), "HEAD").at(id);
  }
  bool has(const fs::path& file) const { return fs::exists(course() / file); }
  std::string text(const fs::path& file) const { return read_file(course() / file); }

 private:
  TemporaryFolder folder_;
  fs::path project_ = folder_.path() / "project";
};

}  // namespace octet::release
