#include "tools/shared/lessons/lesson.h"

#include "runtime/read_file.h"
#include "tools/shared/files/parse_once.h"
#include "tools/shared/files/tree_files.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

constexpr auto chapter = "README.md";

std::string text_of_lesson(const fs::path& folder) {
  std::string text;
  for (const fs::path& page : lesson_pages(folder)) text += read_file(page) + "\n\n";
  return text;
}

}  // namespace

std::vector<fs::path> lesson_pages(const fs::path& folder) {
  std::vector<fs::path> pages = {folder / chapter, folder / "lab.md", folder / "hints.md"};
  std::erase_if(pages, [](const fs::path& page) { return !fs::exists(page); });
  return pages;
}

Page load_lesson(const fs::path& folder) {
  return Page(text_of_lesson(folder));
}

std::vector<Step> load_steps(const fs::path& folder) {
  const std::string text = text_of_lesson(folder);
  return parse_once(text, [&] { return Page(text).steps(); });
}

std::string page_with_section(const fs::path& folder, const std::string& heading) {
  for (const fs::path& page : lesson_pages(folder)) {
    if (!Page::load(page).section(heading).text().empty()) return page.filename();
  }
  return chapter;
}

Rule find_rule(const fs::path& root, const std::string& number) {
  for (const fs::directory_entry& stage : fs::directory_iterator(root)) {
    if (!stage.path().filename().string().starts_with("stage") || !stage.is_directory()) continue;
    for (const fs::path& page : tree_files(stage, {".md"})) {
      // A plain text search first rules out most pages, because parsing them is slow.
      if (!read_file(page).contains("**" + number)) continue;
      const std::string text = Page::load(page).rule(number);
      if (!text.empty()) return {page.lexically_relative(root), text};
    }
  }
  return {};
}

}  // namespace octet::lab
