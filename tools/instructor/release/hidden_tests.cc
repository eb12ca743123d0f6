#include "tools/instructor/release/hidden_tests.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <map>
#include <regex>

#include "graders/harness/source/declarations.h"
#include "runtime/read_file.h"
#include "tools/instructor/release/declared_parts.h"
#include "tools/instructor/release/git.h"
#include "tools/instructor/release/withheld.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/lessons/runs.h"
#include "tools/shared/project/graded_tests.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;
using Names = std::set<std::string>;
using plan::selected_tests;
using plan::selects;
using plan::test_files;

/// Removes the tour and figures generated from `tests`, using the run descriptions in `ours`, our
/// own copy of the lesson.
void remove_runs(const fs::path& ours, const fs::path& lesson, const Names& tests) {
  const lab::Runs runs = lab::read_runs(ours / lab::runs_file);
  if (runs.tour && tests.contains(runs.tour->test)) fs::remove(lesson / "tour.js");
  for (const auto& [name, figure] : runs.figures) {
    if (tests.contains(figure.test)) fs::remove(lesson / (name + ".svg"));
  }
}

void remove_typical_failure(std::string& page, const Names& tests) {
  const std::size_t begin = page.find("\n## A typical failure\n");
  if (begin == page.npos) return;

  const std::size_t size = page.find("\n## ", begin + 1) - begin;
  const auto is_shown = [section = page.substr(begin, size)](const std::string& test) {
    return section.contains("FAILED " + test + " ");
  };
  if (std::ranges::any_of(tests, is_shown)) page.erase(begin, size);
}

void remove_from_steps(std::string& page, const Names& tests) {
  std::size_t begin = 0;
  for (lab::Step step : lab::Page(page).steps()) {
    begin = page.find("\n**Tests:**", begin + 1);
    if (std::erase_if(step.tests, [&](auto& test) { return tests.contains(test); }) == 0) continue;
    const std::string list =
        step.tests.empty() ? "your course hides them."
                           : fmt::format("`{}`, and hidden ones.", fmt::join(step.tests, "`, `"));
    page.replace(begin, page.find("\n\n", begin) - begin, "\n**Tests:** " + list);
  }
}

/// Renames `tests` in the keys of hints. Deleting them would widen a hint that also names a rule.
void remove_from_hints(std::string& page, const Names& tests) {
  for (const std::string& test : tests) {
    page = std::regex_replace(page, std::regex("(<!-- for (?:.*, )?)" + test + "(?=, | -->)"),
                              "$1hidden");
  }
}

void remove_measures(const fs::path& file, const Names& tests) {
  if (!fs::exists(file)) return;
  YAML::Node kept;
  for (const YAML::Node& measure : YAML::LoadFile(file)["measures"]) {
    if (!tests.contains(measure["test"].Scalar())) kept["measures"].push_back(measure);
  }
  fs::remove(file);
  if (kept.size() > 0) lab::write_file(file, YAML::Dump(kept) + '\n');
}

/// Removes the material that reveals `tests` from one stage of the student tree: tours, figures,
/// the "typical failure" section, mentions in lesson steps, and measures.
void remove_from_pages(const fs::path& tree, const lab::StageFolder& stage, const Names& tests) {
  const fs::path folder = tree / stage.folder.filename();
  for (const lab::Part& part : stage.compiled_parts()) {
    remove_measures(lab::grader_of(folder) / part.folder / lab::measures_file, tests);
    remove_runs(stage.folder / part.lesson(), folder / part.lesson(), tests);

    for (const fs::path& file : lab::lesson_pages(folder / part.lesson())) {
      std::string page = read_file(file);
      remove_typical_failure(page, tests);
      remove_from_steps(page, tests);
      remove_from_hints(page, tests);
      lab::write_file(file, page);
    }
  }
}

/// True if `words` select the tests in `file`. Matching words are removed from `unused`.
bool is_selected(const fs::path& file, const lab::Part& part, const std::vector<std::string>& words,
                 Names& unused) {
  const std::string name = fs::path(part.folder) / file.filename();

  std::vector<std::string> selected, others;
  for (const std::string& test : lab::test_names(read_file(file))) {
    bool is_match = false;
    for (const std::string& word : words) {
      if (!selects(word, part, file, test)) continue;
      unused.erase(word);
      is_match = true;
    }
    (is_match ? selected : others).push_back(test);
  }

  if (selected.empty() || others.empty()) return others.empty();
  throw lab::UsageError(
      fmt::format("cannot hide {0}, because {1} also contains {2}; tests are hidden as whole "
                  "files, so hide {1}, or move the tests to separate files",
                  fmt::join(selected, ", "), name, fmt::join(others, ", ")));
}

/// True if `source` exists only to implement the declarations in `header`.
bool implements(const fs::path& source, const fs::path& header) {
  if (fs::path(source).replace_extension(".h") == header) return true;
  if (source.extension() != ".cc") return false;

  const std::string declarations = read_file(header);
  const std::vector<std::string> names = source::exported_names(read_file(source));
  return !names.empty() && std::ranges::all_of(names, [&](const std::string& name) {
    return declarations.contains(" " + name + "(");
  });
}

/// Removes the stage's grader helpers that are no longer included anywhere.
void remove_unused_helpers(const fs::path& tree, const lab::StageFolder& stage) {
  const std::string graders = fs::path("graders") / stage.folder.filename();
  std::map<fs::path, std::vector<fs::path>> includers;
  for (const fs::path& file : lab::tree_files(tree / "graders", {".cc", ".h"})) {
    for (const std::string& line : lab::lines_of(read_file(file))) {
      if (!line.starts_with("#include \"" + graders)) continue;
      const std::size_t begin = line.find('"') + 1;
      includers[tree / line.substr(begin, line.rfind('"') - begin)].push_back(file);
    }
  }

  for (const fs::path& header : lab::tree_files(tree / graders, {".h"})) {
    if (header.filename() == "model.h") continue;  // kept, because ./lab play needs the model
    const auto is_own = [&](const fs::path& file) { return implements(file, header); };
    if (!std::ranges::all_of(includers[header], is_own)) continue;
    for (const fs::path& file : includers[header]) fs::remove(file);
    fs::remove(header);
    remove_unused_helpers(tree, stage);  // the removal can orphan more helpers
    return;
  }
}

/// Throws if the stage still has the code of one of `tests`, as in a backup copy of its file.
void check_no_copies(const fs::path& tree, const lab::StageFolder& stage, const Names& tests) {
  const fs::path folder = tree / stage.folder.filename();
  for (const fs::path& root : {folder, lab::grader_of(folder)}) {
    for (const fs::path& file : lab::tree_files(root, {".cc", ".h", ".md"})) {
      for (const std::string& test : lab::test_names(read_file(file))) {
        if (!tests.contains(test)) continue;
        throw lab::UsageError(
            fmt::format("cannot hide {}, because {} has a copy of it; remove that copy", test,
                        file.lexically_relative(tree).string()));
      }
    }
  }
}

/// Removes the given test files and returns the total weight of their tests.
int remove_tests(const fs::path& tree, const lab::StageFolder& stage,
                 const std::vector<fs::path>& files) {
  if (files.empty()) return 0;
  Names tests;
  int total = 0;
  for (const fs::path& file : files) {
    for (const auto& [test, weight] : lab::test_weights(read_file(file))) {
      tests.insert(test);
      total += weight;
    }
    fs::remove(file);
  }

  remove_unused_helpers(tree, stage);
  remove_from_pages(tree, stage, tests);
  return total;
}

/// The names of the graded tests in a folder of a commit.
Names tests_in(const Git& git, const std::string& commit, const fs::path& folder = "graders") {
  return lab::test_names(git.try_run({"grep", "--no-color", "--no-line-number", "--no-column", "-h",
                                      "-A1", "^GRADED_TEST(", commit, "--", folder})
                             .output);
}

}  // namespace

void hide_tests(const fs::path& tree, const std::vector<lab::StageFolder>& stages,
                const std::vector<std::string>& words) {
  if (words.empty()) return;
  Names unused(words.begin(), words.end());
  // Go in reverse, because later stages can use helpers from earlier ones.
  for (auto stage = stages.rbegin(); stage != stages.rend(); ++stage) {
    Names hidden;
    for (const lab::Part& part : stage->compiled_parts()) {
      std::vector<fs::path> files = test_files(tree, *stage, part);
      std::erase_if(files, [&](auto& file) { return !is_selected(file, part, words, unused); });
      if (files.empty()) continue;

      for (const fs::path& file : files) hidden.merge(lab::test_names(read_file(file)));
      const int weight = remove_tests(tree, *stage, files);
      record_withheld(tree / stage->folder.filename(), part.id, {{"hidden_weight", weight}});
    }
    if (!hidden.empty()) check_no_copies(tree, *stage, hidden);
  }

  if (unused.empty()) return;
  throw lab::UsageError(
      fmt::format("cannot hide {}: your last commit has no such part, test or file in the released "
                  "stages; commit it if it is new, or see ./lab grade N --list",
                  *unused.begin()));
}

void remove_tests_of_left_out(const fs::path& tree, const lab::StageFolder& stage) {
  for (const lab::Part& part : stage.left_out)
    remove_tests(tree, stage, test_files(tree, stage, part));
}

void check_public_tests(const lab::Project& project, const fs::path& tree,
                        const std::vector<std::string>& unhide, const fs::path& course) {
  Names unnamed;
  for (const lab::StageFolder& stage : project.stages()) unnamed.merge(lab::tests_of(tree, stage));
  unnamed = plan::private_tests(project.root(), unnamed);
  if (unnamed.empty()) return;

  for (const auto& [test, part] : selected_tests(project.stages(), unhide)) unnamed.erase(test);
  for (const std::string& test : course.empty() ? Names() : tests_in(Git(course), "HEAD"))
    unnamed.erase(test);
  if (unnamed.empty()) return;
  throw lab::UsageError(
      fmt::format("nothing was written, because these tests may be secret: {}; hide them in the "
                  "course file, or add them to {} and commit",
                  fmt::join(unnamed, ", "), plan::public_tests_file));
}

void check_new_tests(const lab::Project& project, const fs::path& course,
                     const std::string& release, const std::vector<std::string>& unhide) {
  const Git history(course);
  const std::string last = release + "^";
  const std::map<std::string, DeclaredPart> declared = declared_parts(project, history, last);

  Names unnamed;
  for (const lab::StageFolder& stage : project.stages()) {
    const fs::path name = stage.folder.filename();
    for (const lab::Part& part : stage.parts) {
      if (!declared.contains(part.id) || declared.at(part.id).hidden_weight == 0) continue;
      const Names known = tests_in(history, last, "graders" / name);
      const std::map<std::string, std::string> named = selected_tests({stage}, unhide);
      for (const std::string& test : tests_in(history, release, "graders" / name / part.folder)) {
        if (!known.contains(test) && !named.contains(test)) unnamed.insert(test);
      }
    }
  }

  if (unnamed.empty()) return;
  throw lab::UsageError(fmt::format(
      "these tests are new in a part with hidden tests, and could be hidden ones that were moved "
      "or renamed: {}; hide them, or add --unhide '{}'",
      fmt::join(unnamed, ", "), fmt::join(unnamed, ",")));
}

std::vector<std::string> hidden_too_late(const lab::Project& project, const fs::path& course,
                                         const std::string& release) {
  const Git history(course);
  std::set<std::string> known;
  for (const std::string& commit : history.lines({"rev-list", release + "^@"})) {
    known.merge(tests_in(history, commit));
  }

  const std::set<std::string> released = tests_in(history, release);
  std::vector<std::string> names;
  for (const std::string& name : tests_in(Git(project.root()), "HEAD")) {
    if (known.contains(name) && !released.contains(name)) names.push_back(name);
  }
  return names;
}

}  // namespace octet::release
