#include "tools/shared/project/graded_tests.h"

#include <regex>

#include "runtime/read_file.h"
#include "tools/shared/files/tree_files.h"

namespace octet::lab {

namespace fs = std::filesystem;

std::map<std::string, int> test_weights(const std::string& code) {
  static const std::regex head(R"(GRADED_TEST\(\s*(\w+),\s*(\w+),\s*(\d+))");  // can span lines
  std::map<std::string, int> weights;
  for (std::sregex_iterator at(code.begin(), code.end(), head), end; at != end; ++at) {
    weights[at->str(1) + "." + at->str(2)] = std::stoi(at->str(3));
  }
  return weights;
}

std::set<std::string> test_names(const std::string& code) {
  std::set<std::string> names;
  for (const auto& [name, weight] : test_weights(code)) names.insert(name);
  return names;
}

std::set<std::string> tests_of(const fs::path& tree, const StageFolder& stage) {
  const fs::path graders = tree / "graders" / stage.folder.filename();
  std::set<std::string> tests;
  if (!fs::exists(graders)) return tests;
  for (const fs::path& file : tree_files(graders, {".cc"})) {
    tests.merge(test_names(read_file(file)));
  }
  return tests;
}

}  // namespace octet::lab
