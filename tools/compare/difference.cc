#include "tools/compare/difference.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <vector>

#include "tools/project/errors.h"
#include "tools/project/subprocess.h"
#include "tools/project/terminal.h"

namespace octet::compare {
namespace {

namespace fs = std::filesystem;

/// Files of the reference, such as "echo/echo_server.cc". The starter's files have the same names.
std::vector<fs::path> matching_files(const lab::StageFolder& stage, const fs::path& reference,
                                     const fs::path& selector) {
  std::vector<fs::path> files;
  for (const lab::Part& part : stage.parts) {
    const fs::path folder = reference / part.folder;
    if (!fs::exists(folder)) continue;  // the part changes files of others
    const bool is_part = selector.empty() || selector == part.id || selector == part.folder;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder)) {
      const fs::path name = entry.path().filename();
      if (entry.is_directory()) continue;
      if (is_part || name == selector.filename() || name.stem() == selector.filename()) {
        files.push_back(entry.path().lexically_relative(reference));
      }
    }
  }
  std::ranges::sort(files);
  return files;
}

}  // namespace

void print_difference(const lab::Project& project, const lab::StageFolder& stage,
                      const std::string& selector) {
  const fs::path starter =
      project.solution(stage, lab::SolutionKind::starter).lexically_relative(project.root());
  const fs::path reference = stage.folder / name_of(lab::SolutionKind::reference);
  if (!fs::is_directory(reference)) {
    throw lab::Failure(
        fmt::format("this tree does not have our solution of stage {} yet", stage.number));
  }
  const auto names = matching_files(stage, reference, selector);
  if (names.empty() && std::ranges::count(stage.parts, selector, &lab::Part::id) > 0) {
    throw lab::Failure(fmt::format(
        "part {0} has no files of its own; this shows all differences: ./lab compare {1} --diff",
        selector, stage.number));
  }
  if (names.empty()) {
    throw lab::UsageError(
        fmt::format("stage {} has no part and no file \"{}\"; your files are in {}/", stage.number,
                    selector, starter.string()));
  }
  fs::current_path(project.root());
  const std::string colour = lab::stdout_is_terminal() ? "--color=always" : "--color=never";
  bool is_equal = true;
  for (const fs::path& name : names) {
    const fs::path ours = reference.lexically_relative(project.root()) / name;
    const int status = lab::run({"diff", "-uN", colour, starter / name, ours});
    if (status > 1) throw lab::Failure(fmt::format("cannot compare {}", name.string()));
    is_equal = is_equal && status == 0;
  }
  if (is_equal) fmt::print("no difference\n");
}

}  // namespace octet::compare
