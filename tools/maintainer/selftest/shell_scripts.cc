#include "tools/maintainer/selftest/shell_scripts.h"

#include <fstream>
#include <regex>

#include "tools/shared/files/tree_files.h"

namespace octet::selftest {
namespace {

bool is_run_by_a_shell(const std::filesystem::path& file) {
  static const std::regex shebang(R"(^#!.*\b(ba)?sh\b)");
  std::ifstream text(file);
  std::string first_line;
  std::getline(text, first_line);
  return std::regex_search(first_line, shebang);
}

}  // namespace

std::vector<std::string> shell_scripts(const std::filesystem::path& root) {
  std::vector<std::string> scripts;
  for (const std::filesystem::path& file : lab::tree_files(root, {"", ".sh"})) {
    if (file.extension() == ".sh" || is_run_by_a_shell(file)) {
      scripts.push_back("." / file.lexically_relative(root));
    }
  }
  return scripts;
}

}  // namespace octet::selftest
