#include "tools/student/hints/pages.h"

#include "runtime/read_file.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/lessons/lesson.h"

namespace octet::hints {

namespace fs = std::filesystem;

Rule find_rule(const fs::path& root, const std::string& number) {
  for (const fs::directory_entry& stage : fs::directory_iterator(root)) {
    if (!stage.path().filename().string().starts_with("stage") || !stage.is_directory()) continue;
    for (const fs::path& page : lab::tree_files(stage, {".md"})) {
      // A plain text search first rules out most pages, because parsing them is slow.
      if (read_file(page).find("**" + number) == std::string::npos) continue;
      const std::string text = lab::Page::load(page).rule(number);
      if (!text.empty()) return {page.lexically_relative(root), text};
    }
  }
  return {};
}

std::vector<lab::Step> find_steps(const fs::path& stage, const std::string& part) {
  std::error_code is_missing;
  for (const fs::directory_entry& lesson : fs::directory_iterator(stage / "lessons", is_missing)) {
    if (lesson.path().filename().string().starts_with(part + "-")) {
      return lab::load_steps(lesson.path());
    }
  }
  return {};
}

}  // namespace octet::hints
