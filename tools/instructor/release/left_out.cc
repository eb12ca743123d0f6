#include "tools/instructor/release/left_out.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "runtime/read_file.h"
#include "tools/instructor/release/hidden_tests.h"
#include "tools/instructor/release/withheld.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;

std::vector<fs::path> folders_of(const fs::path& tree, const lab::StageFolder& stage) {
  const fs::path name = stage.folder.filename();
  return {tree / name, tree / "graders" / name, tree / fmt::format("bench/stage{}", stage.number)};
}

/// True if stage `later` is in the tree and uses a part, file or target from stage `number`.
bool depends_on(const fs::path& tree, const lab::StageFolder& later, int number) {
  if (later.number <= number || !fs::exists(tree / later.folder.filename())) return false;

  const auto is_in_stage = [&](const std::string& id) { return std::stoi(id) == number; };
  const auto names_it = [&](const fs::path& file) {
    // The service's pieces are built only if their stages are there.
    if (file.parent_path().filename() == "pieces") return false;
    return read_file(file).contains(fmt::format("stage{}", number));
  };
  return std::ranges::any_of(later.uses, is_in_stage) ||
         std::ranges::any_of(folders_of(tree, later), [&](const fs::path& folder) {
           return fs::exists(folder) &&
                  std::ranges::any_of(lab::tree_files(folder, {".h", ".cc", ".txt"}), names_it);
         });
}

/// Removes the README's table rows for left-out parts and adds an explanatory note below the table.
void shorten_tables(const fs::path& readme, const lab::StageFolder& stage) {
  const std::vector<std::string> ids = lab::ids_of(stage.left_out);
  std::string note = fmt::format(
      "\nYour course leaves out {}, so the stage has {} points.\n"
      "The build still needs all of `starter/`, but write only what your lessons ask for.\n",
      fmt::join(ids, ", "), stage.points());

  std::string text;
  bool has_removed = false;
  for (const std::string& line : lab::lines_of(read_file(readme))) {
    const bool is_row = std::ranges::any_of(
        ids, [&](const std::string& id) { return line.starts_with("| [" + id); });
    has_removed = has_removed || is_row;
    if (has_removed && line.empty()) text += std::exchange(note, "");
    if (!is_row) text += line + '\n';
  }

  lab::write_file(readme, text + note);
}

void leave_out_parts(const fs::path& tree, const lab::StageFolder& stage) {
  const fs::path folder = tree / stage.folder.filename();
  remove_tests_of_left_out(tree, stage);
  for (const lab::Part& part : stage.left_out) {
    fs::remove_all(folder / part.lesson());
    record_withheld(folder, part.id, {{"left_out", true}});
  }

  if (!stage.parts.empty()) {
    shorten_tables(folder / "README.md", stage);
    return;
  }

  // No part is left, so we remove all pages. The launcher and texts.h treat a stage without a
  // README.md as a build dependency only.
  for (const fs::path& page : lab::tree_files(folder, {".md"})) fs::remove(page);
  fs::remove_all(folder / "lessons");
}

}  // namespace

void leave_out(const fs::path& tree, const Stages& stages) {
  // Go in reverse, because only later stages can depend on a stage or its grader helpers.
  for (auto stage = stages.rbegin(); stage != stages.rend(); ++stage) {
    if (stage->left_out.empty()) continue;
    const auto needs_it = [&](const auto& later) { return depends_on(tree, later, stage->number); };
    if (stage->parts.empty() && std::ranges::none_of(stages, needs_it)) {
      for (const fs::path& folder : folders_of(tree, *stage)) fs::remove_all(folder);
    } else {
      leave_out_parts(tree, *stage);
    }
  }
}

}  // namespace octet::release
