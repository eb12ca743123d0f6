#include "tools/release/hidden_tests.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <regex>
#include <set>

#include "runtime/content_of.h"
#include "tools/project/errors.h"
#include "tools/project/files.h"
#include "tools/release/definitions.h"
#include "tools/release/git.h"
#include "tools/testing/tree_files.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;
using selftest::tree_files;

struct Test {
  std::string suite;  // "Reads"
  std::string name;   // "Reads.FollowersKnowNothing"
  int points = 0;
};

std::optional<Test> test_in(const Definition& definition) {
  static const std::regex head(R"(GRADED_TEST\(\s*(\w+),\s*(\w+),\s*(\d+),)");
  const std::string text(definition.text);
  std::smatch found;
  if (!std::regex_search(text, found, head)) return std::nullopt;
  return Test{found.str(1), found.str(1) + "." + found.str(2), std::stoi(found.str(3))};
}

std::string part_of(const lab::StageFolder& stage, const Test& test) {
  const auto part = std::ranges::find_if(stage.parts, [&](const lab::Part& each) {
    return std::ranges::count(each.suites, test.suite) > 0;
  });
  return part == stage.parts.end() ? "" : part->id;
}

/// The words that mean tests, and those that were used.
class Selection {
 public:
  explicit Selection(const std::vector<std::string>& words) : unused_(words.begin(), words.end()) {
    for (const std::string& word : words) {
      const std::string pattern = std::regex_replace(word, std::regex("\\*"), ".*");
      patterns_.emplace_back(word, std::regex(pattern));
    }
  }

  bool has(const std::string& part, const Test& test) {
    bool is_meant = false;
    for (const auto& [word, pattern] : patterns_) {
      if (word != part && !std::regex_match(test.name, pattern)) continue;
      unused_.erase(word);
      is_meant = true;
    }
    return is_meant;
  }

  const std::set<std::string>& unused() const { return unused_; }

 private:
  std::vector<std::pair<std::string, std::regex>> patterns_;
  std::set<std::string> unused_;
};

/// Takes the selected tests out of a file, which is removed if it has no others. Adds their points
/// to those of their parts.
void cut(const fs::path& file, const lab::StageFolder& stage, Selection& selection,
         std::map<std::string, int>& points) {
  const std::string source = content_of(file);
  std::vector<Definition> kept;
  std::set<std::string_view> removed;  // words of the tests
  bool has_tests = false;
  for (Definition& definition : definitions_of(source)) {
    const auto test = test_in(definition);
    const std::string part = test ? part_of(stage, *test) : "";
    if (test && selection.has(part, *test)) {
      points[part] += test->points;
      removed.merge(definition.words);
    } else {
      has_tests = has_tests || test;
      kept.push_back(std::move(definition));
    }
  }
  if (removed.empty()) return;
  if (!has_tests) {
    fs::remove(file);
    return;
  }
  remove_unused(kept, removed);
  std::string text;
  for (const Definition& definition : kept) text += definition.text;
  lab::write_file(file, text);
}

/// Removes the headers of a stage's graders that nothing includes any more, with their sources.
void remove_unused_headers(const fs::path& tree, const fs::path& graders) {
  for (const fs::path& header : tree_files(graders, {".h"})) {
    fs::path source = header;
    source.replace_extension(".cc");
    const std::string include = fmt::format("\"{}\"", header.lexically_relative(tree).string());
    const auto files = tree_files(tree / "graders", {".cc", ".h"});
    const bool is_used = std::ranges::any_of(files, [&](const fs::path& file) {
      return file != source && content_of(file).find(include) != std::string::npos;
    });
    if (is_used) continue;
    fs::remove(header);
    fs::remove(source);
    return remove_unused_headers(tree, graders);  // they may have been the last to use others
  }
}

/// Declares how many points of a part are missing.
void declare(const fs::path& stage, const std::string& part, int points) {
  const fs::path file = stage / "CMakeLists.txt";
  std::string text = content_of(file);
  const std::size_t begin = text.find("POINTS", text.find("add_part(" + part + " "));
  lab::write_file(file, text.insert(begin, fmt::format("KEPT_BACK {} ", points)));
}

/// The names of the graded tests in a commit.
std::set<std::string> tests_in(const Git& git, const std::string& commit) {
  static const std::regex head(R"(GRADED_TEST\(\s*(\w+),\s*(\w+),)");  // may take two lines
  const std::string found = git.attempt({"grep", "--no-color", "--no-line-number", "--no-column",
                                         "-h", "-A1", "^GRADED_TEST(", commit, "--", "graders"})
                                .output;
  std::set<std::string> names;
  for (std::sregex_iterator at(found.begin(), found.end(), head), end; at != end; ++at) {
    names.insert(at->str(1) + "." + at->str(2));
  }
  return names;
}

}  // namespace

void keep_back(const fs::path& tree, const std::vector<lab::StageFolder>& stages,
               const std::vector<std::string>& words) {
  if (words.empty()) return;
  Selection selection(words);
  for (const lab::StageFolder& stage : stages) {
    const fs::path name = stage.folder.filename();
    const fs::path graders = tree / "graders" / name;
    if (!fs::exists(graders)) continue;
    std::map<std::string, int> points;
    for (const fs::path& file : tree_files(graders, {".cc"})) cut(file, stage, selection, points);
    for (const auto& [part, missing] : points) declare(tree / name, part, missing);
    if (!points.empty()) remove_unused_headers(tree, graders);
  }
  if (selection.unused().empty()) return;
  throw lab::UsageError(fmt::format(
      "--keep-back {}: the students' tree has no such part or test; ./lab grade N --list shows all",
      *selection.unused().begin()));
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
