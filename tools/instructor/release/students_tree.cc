#include "tools/instructor/release/students_tree.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <regex>
#include <string>
#include <vector>

#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "runtime/temporary_folder.h"
#include "tools/instructor/release/cards.h"
#include "tools/instructor/release/git.h"
#include "tools/instructor/release/left_out.h"
#include "tools/instructor/release/starters.h"
#include "tools/instructor/release/texts.h"
#include "tools/instructor/release/walkthrough.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grades.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/shared/project/plain.h"
#include "tools/shared/project/release_list.h"
#include "tools/student/compare/step_diffs.h"
#include "tools/student/drill/drills.h"
#include "tools/student/hints/mistakes.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;

void check_committed(const Git& git) {
  const lab::Captured last = git.try_run({"rev-parse", "--verify", "HEAD"});
  if (last.status != 0) {
    throw lab::Failure(fmt::format("a release comes from your last commit, but git finds none: {}",
                                   lab::lines_of(last.output).front()));
  }

  const auto changed =
      git.lines({"diff", "--name-only", "HEAD", "--", ".", ":(exclude,glob)stage*/starter/**",
                 ":(exclude,glob)stage*/my-tests/**", ":(exclude)course.yaml"});
  if (changed.empty()) return;
  const std::string more =
      changed.size() > 1 ? fmt::format(" and {} more", changed.size() - 1) : "";
  throw lab::Failure(
      fmt::format("commit your changes first, because a release comes from the last commit: {}{}",
                  changed.front(), more));
}

/// Committed files, classified by how a release treats them.
struct Files {
  std::vector<std::string> released;
  std::set<std::string> unlisted;  // entirely unlisted folders appear as a single entry
};

Files sort_files(const lab::Project& project, const Git& git, const Stages& stages) {
  const lab::ReleaseList list(project);
  Files files;
  std::vector<fs::path> unlisted;
  std::set<fs::path> known_folders = {""};
  for (const std::string& file : git.lines({"ls-tree", "-r", "--name-only", "HEAD"})) {
    const int first = list.first_stage_of(file);
    if (first == lab::ReleaseList::unlisted) {
      unlisted.emplace_back(file);
      continue;
    }
    fs::path folder = fs::path(file).parent_path();
    while (known_folders.insert(folder).second) folder = folder.parent_path();
    if (first <= last_stage(stages)) files.released.push_back(file);
  }

  // Report an unlisted file by its outermost folder that has no listed file.
  for (const fs::path& file : unlisted) {
    fs::path top = file;
    while (!known_folders.contains(top.parent_path())) top = top.parent_path();
    files.unlisted.insert(top == file ? file : top / "");
  }
  return files;
}

/// Removes every folder of our solutions that no part in `solved` links, and leaves only the public
/// sections of the walkthrough.
void withhold_solutions(const fs::path& tree, lab::StageFolder stage,
                        const std::set<std::string>& solved) {
  stage.folder = tree / stage.folder.filename();
  const fs::path folder = stage.folder / "reference";
  if (const fs::path page = folder / "README.md"; fs::exists(page))
    lab::write_file(page, public_walkthrough(lab::Page::load(page), stage, solved));

  std::set<fs::path> kept;
  for (const lab::Part& part : stage.compiled_parts()) {
    if (!solved.contains(part.id)) continue;
    const fs::path ours = reference_for(stage, part);
    kept.insert({folder, ours, ours / part.folder});
    for (const std::string& linked : part.links) kept.insert(ours / linked);
  }

  // The Python solution covers the same parts as the plain Raft.
  if (!kept.contains(plain_reference(stage))) fs::remove_all(folder / "python");
  for (const fs::path& ours : {plain_reference(stage), folder}) {
    if (!kept.contains(ours)) fs::remove_all(ours);
    for (const lab::Part& part : stage.compiled_parts()) {
      if (!kept.contains(ours / part.folder)) fs::remove_all(ours / part.folder);
    }
  }
}

/// Requires hidden and left-out tests to have been removed from `tree` already.
void add_hints(const fs::path& tree, const Stages& stages) {
  for (const lab::StageFolder& stage : stages) {
    if (stage.parts.empty()) continue;
    hints::release_mistakes(hints::read_mistakes(stage.folder), lab::tests_of(tree, stage),
                            tree / stage.folder.filename());
  }
}

}  // namespace

std::set<std::string> write_students_tree(const lab::Project& project, const Contents& contents,
                                          const fs::path& tree) {
  const Stages stages = syllabus(project.stages(), contents);
  const fs::path ours = project.root() / "tools/instructor/release";

  const Git git(project.root());
  check_committed(git);
  check_starters(git, stages);
  const Files files = sort_files(project, git, stages);
  git.extract("HEAD", files.released, tree);
  rewrite_digests(project.stages(), tree);

  const std::set<std::string> solved = solved_parts(stages, contents);
  for (const lab::StageFolder& stage : stages) withhold_solutions(tree, stage, solved);

  fs::create_directories(tree / ".github/workflows");
  for (const char* name : {"grade.yml", "grade-last-stage"}) {
    fs::copy(ours / "github" / name, tree / ".github/workflows");
  }

  const auto cards = modules_of_cards(tree, stages);
  hide_tests(tree, stages, contents.hidden_tests);
  leave_out(tree, stages);
  if (contents.has_hints) add_hints(tree, stages);

  if (!contents.deadlines.empty()) {
    lab::write_file(tree / "deadlines.txt", contents.deadlines);
    lab::write_file(tree / "HANDING-IN.md", contents.hand_in_page);
  }
  if (contents.safety_cap != grading::default_safety_cap) {
    lab::write_file(tree / lab::safety_cap_file, fmt::format("{}\n", contents.safety_cap));
  }
  if (contents.has_tutor_instructions) {
    fs::copy_file(ours / "tutor.txt", tree / "AGENTS.md");
    lab::write_file(tree / "CLAUDE.md", "@AGENTS.md\n");
  }

  write_for_students(tree, project.stages());

  // A part may build on the cards of a left-out lesson. We restore those only now, because the
  // pages have to treat that lesson as absent.
  for (const auto& [module, text] : cards) lab::write_with_folders(tree / module, text);

  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.parts) {
      if (!solved.contains(part.id)) continue;
      drill::release_pool(stage, part, tree);
      compare::release_step_diffs(stage, part, tree);
    }
  }
  return files.unlisted;
}

void write_autograder(const lab::Project& project, const lab::StageFolder& stage, Contents contents,
                      const plan::TestSplit& tests, const AutograderOptions& options,
                      const fs::path& zip) {
  contents.through = stage.number;
  contents.solutions = stage.number - 1;
  if (syllabus(project.stages(), contents).back().parts.empty()) {
    throw lab::UsageError(
        fmt::format("stage {} is left out, so it has no autograder", stage.number));
  }

  const TemporaryFolder folder;
  const fs::path tree = folder.path() / "octet";
  write_students_tree(project, contents, tree);

  const std::string number = std::to_string(stage.number);
  std::string grade = "grade " + number;
  if (!stage.left_out.empty()) {
    for (const lab::Part& part : stage.parts) grade += " --part " + part.id;
  }
  if (options.accepts_weak_jail) grade += " --weak-jail";

  for (const fs::path script : {"Dockerfile", "setup.sh", "run_autograder", "results.py"}) {
    const fs::path file = folder.path() / script;
    fs::copy_file(project.root() / "tools/instructor/release/gradescope" / script, file);
    std::string text = std::regex_replace(read_file(file), std::regex("grade STAGE"), grade);
    text = std::regex_replace(text, std::regex("STAGE"), number);
    text = std::regex_replace(text, std::regex("MINUTES"), std::to_string(options.minutes));
    lab::write_file(file, text);
  }

  if (!tests.hidden.empty())
    lab::write_file(folder.path() / "visible.txt",
                    fmt::format("{}", fmt::join(tests.visible, "\n")));

  const Git git(folder.path());
  git({"init", "--quiet", "--template="});
  git({"add", "--all"});
  git({"archive", "--output", "autograder.zip", git({"write-tree"})});
  replace_file(zip, read_file(folder.path() / "autograder.zip"), private_file);
}

}  // namespace octet::release
