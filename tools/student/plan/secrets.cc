#include "tools/student/plan/secrets.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>

#include "runtime/parse.h"
#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/text_file.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/project/graded_tests.h"

namespace octet::plan {

namespace fs = std::filesystem;

std::vector<fs::path> test_files(const fs::path& tree, const lab::StageFolder& stage,
                                 const lab::Part& part) {
  const fs::path folder = lab::grader_of(tree / stage.folder.filename()) / part.folder;
  if (!fs::exists(folder)) return {};
  std::vector<fs::path> files = lab::tree_files(folder, {".cc"});
  std::erase_if(files, [](const fs::path& file) { return !file.string().ends_with("_test.cc"); });
  return files;
}

bool selects(const std::string& word, const lab::Part& part, const fs::path& file,
             const std::string& test) {
  const auto matches = [&](const std::string& text) {
    return fnmatch(word.c_str(), text.c_str(), 0) == 0;
  };
  if (word.ends_with(".cc"))
    return matches(part.folder / file.filename()) || matches(file.filename());
  return word == part.id || matches(test);
}

std::map<std::string, std::string> selected_tests(const std::vector<lab::StageFolder>& stages,
                                                  const std::vector<std::string>& words) {
  std::map<std::string, std::string> selected;
  if (words.empty()) return selected;

  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.parts) {
      for (const fs::path& file : test_files(stage.folder.parent_path(), stage, part)) {
        for (const std::string& test : lab::test_names(read_file(file))) {
          const auto selects_it = [&](const auto& word) { return selects(word, part, file, test); };
          if (std::ranges::any_of(words, selects_it)) selected[test] = part.id;
        }
      }
    }
  }
  return selected;
}

TestNames private_tests(const fs::path& tree, TestNames tests) {
  if (!fs::exists(tree / public_tests_file)) return {};

  for (const std::string& line : lab::lines_of(lab::read_text(tree / public_tests_file))) {
    for (const std::string& pattern : split_at_spaces(line.substr(0, line.find('#')))) {
      if (tests.erase(pattern) > 0 || !pattern.contains('*')) continue;
      std::erase_if(tests, [&](const std::string& test) {
        return fnmatch(pattern.c_str(), test.c_str(), 0) == 0;
      });
    }
  }
  return tests;
}

TestSplit split_tests(const Course& course, const lab::StageFolder& stage) {
  TestSplit tests;
  for (const auto& [test, part] : selected_tests({stage}, {"*"})) tests.visible.insert(test);
  tests.hidden = private_tests(stage.folder.parent_path(), tests.visible);

  lab::StageFolder whole = stage;
  whole.parts = stage.compiled_parts();
  for (const Assignment& assignment : course.assignments) {
    for (const std::string& word : assignment.hidden) {
      for (const auto& [test, part] : selected_tests({stage}, {word})) tests.hidden.insert(test);

      if (assignment.stage.number != stage.number || !selected_tests({whole}, {word}).empty())
        continue;
      throw lab::Failure(fmt::format("cannot hide {}, because stage {} has no such test or file",
                                     word, stage.number));
    }
  }

  for (const std::string& test : tests.hidden) tests.visible.erase(test);
  return tests;
}

TestNames secret_tests(const Course& course, Timestamp time) {
  TestNames tests;
  for (const Assignment& assignment : course.assignments) {
    if (assignment.hidden.empty() || assignment.check_closed(time)) continue;
    for (const auto& [test, part] : selected_tests({assignment.stage}, assignment.hidden))
      tests.insert(test);
  }
  return tests;
}

}  // namespace octet::plan
