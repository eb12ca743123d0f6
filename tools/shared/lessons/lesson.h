#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/lessons/page.h"

/// A lesson's folder has a chapter (README.md), and optionally a lab (lab.md) and hints (hints.md).
/// Any section can be on any of these pages (docs/maintain/lessons.md).
namespace octet::lab {

/// Returns the pages that the folder has, in reading order.
std::vector<std::filesystem::path> lesson_pages(const std::filesystem::path& folder);

/// Reads all pages as one. A missing lesson is empty.
Page load_lesson(const std::filesystem::path& folder);

/// Returns the steps of load_lesson(). Asking again is cheap.
std::vector<Step> load_steps(const std::filesystem::path& folder);

/// Returns the name of the page with this second-level heading, or the chapter's if none has it.
std::string page_with_section(const std::filesystem::path& folder, const std::string& heading);

struct Rule {
  std::filesystem::path page;  // relative to the root
  std::string text;            // empty if the tree has no such rule
};

/// Looks up a numbered rule, such as "4a.2", in the pages of all stages.
Rule find_rule(const std::filesystem::path& root, const std::string& number);

}  // namespace octet::lab
