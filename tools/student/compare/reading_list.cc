#include "tools/student/compare/reading_list.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/terminal/screen.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/project/plain.h"

#include <algorithm>

namespace octet::compare {
namespace {

namespace fs = std::filesystem;

std::string labeled_row(std::string_view label, const std::vector<std::string>& words) {
  if (words.empty()) return "";
  const std::string row = fmt::format("  {:<12}{}", label, fmt::join(words, " "));
  return fmt::format("{}\n", fmt::join(wrap_line(row, 80, 14), "\n"));
}

std::string paired_files(const fs::path& root, const fs::path& yours, const fs::path& ours) {
  if (!is_directory(yours) || !is_directory(ours)) return "";
  std::vector<std::string> both, only_yours, only_ours;
  for (const fs::path& file : lab::tree_files(yours, {".h", ".cc"})) {
    const fs::path name = file.lexically_relative(yours);
    (exists(ours / name) ? both : only_yours).push_back(name);
  }
  for (const fs::path& file : lab::tree_files(ours, {".h", ".cc"})) {
    const fs::path name = file.lexically_relative(ours);
    if (!exists(yours / name)) only_ours.push_back(name);
  }

  return labeled_row("yours", {yours.lexically_relative(root) / ""}) +
         labeled_row("ours", {ours.lexically_relative(root) / ""}) + labeled_row("in both", both) +
         labeled_row("only yours", only_yours) + labeled_row("only ours", only_ours);
}

}  // namespace

std::string reading_list(const lab::StageFolder& stage, const lab::Part& part) {
  std::string text = fmt::format("To read side by side for {}:\n", part.id);
  for (const lab::Part& each : stage.compiled_parts()) {
    if (each.id != part.id && !std::ranges::contains(part.extends, each.id)) continue;
    text += paired_files(stage.folder.parent_path(), stage.folder / "starter" / each.folder,
                         reference_for(stage, part) / each.folder);
  }
  return text;
}

}  // namespace octet::compare
