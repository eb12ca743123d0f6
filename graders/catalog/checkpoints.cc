#include "graders/catalog/checkpoints.h"

#include <fmt/format.h>

#include <algorithm>
#include <regex>
#include <stdexcept>

#include "graders/catalog/code_lines.h"
#include "graders/catalog/unwritten.h"
#include "runtime/read_file.h"

namespace octet::variants {
namespace {

namespace fs = std::filesystem;

/// The lines under one heading, or those before the first heading.
struct Section {
  std::string heading = {};
  Lines lines = {};

  /// Returns the items after each `label`. A list continues below a line that ends with a comma.
  Lines list(std::string_view label) const {
    Lines items;
    bool continues = false;
    for (std::string_view line : lines) {
      if (line.starts_with(label)) {
        line.remove_prefix(label.size());
      } else if (!continues) {
        continue;
      }

      continues = trim(line).ends_with(',');
      for (const std::string& item : split(line, ',')) {
        if (!trim(item).empty()) items.emplace_back(trim(item));
      }
    }
    return items;
  }

  /// Reads the section as an entry of an ordinary catalog.
  Variant variant(const fs::path& folder) const {
    std::string text = "## 0\n";
    for (const std::string& line : lines) text += line + '\n';

    Variant variant = parse_catalog(text).front();
    variant.part = folder.filename();
    return variant;
  }
};

std::vector<Section> read_sections(const fs::path& folder) {
  constexpr std::string_view heading = "## ";
  std::vector<Section> sections(1);
  for (const std::string& line : split(read_file(folder / checkpoints_file), '\n')) {
    if (line.starts_with(heading)) {
      sections.push_back({.heading = line.substr(heading.size())});
    } else {
      sections.back().lines.push_back(line);
    }
  }
  return sections;
}

/// Returns the folder of the part that continues this part's code, or an empty path.
fs::path successor_of(const fs::path& folder) {
  const Lines named = read_sections(folder).front().list("Followed by:");
  return named.empty() ? fs::path() : folder.parent_path() / named.front();
}

/// Takes one step back from the checkpoint `next`.
Checkpoint checkpoint_before(const Checkpoint& next, int step, const Section& section,
                             const fs::path& folder) {
  Checkpoint checkpoint{
      .step = step,
      .sources = with_variant(section.variant(folder), next.sources, Comments::removed),
      .unwritten = next.unwritten,
      .catches = section.list("Catches:")};
  for (const std::string& name : section.list("Unwritten:")) {
    leave_unwritten(name, checkpoint.sources);
    checkpoint.unwritten.push_back(name);
  }
  return checkpoint;
}

/// Adds a section to the checkpoints that have been read so far, which end with the earliest step.
void add_section(const Section& section, const fs::path& folder, const Checkpoint& after_all,
                 std::vector<Checkpoint>& checkpoints) {
  static const std::regex heading(R"(Step ([1-9])(?:: (\w+))?)");
  std::smatch found;
  if (!std::regex_match(section.heading, found, heading)) {
    throw std::runtime_error(R"(a heading must look like "Step 3" or "Step 3: name_of_a_mistake")");
  }
  const int step = std::stoi(found[1]);

  if (found[2].matched) {
    if (checkpoints.empty() || checkpoints.back().step != step) {
      throw std::runtime_error("a mistake must follow the checkpoint of its step");
    }
    checkpoints.back().mistakes.push_back(section.variant(folder));
    checkpoints.back().mistakes.back().name = found[2];
    return;
  }

  if (!checkpoints.empty() && checkpoints.back().step != step + 1) {
    throw std::runtime_error("the steps must count down, from the last one to step 1");
  }
  const Checkpoint& next = checkpoints.empty() ? after_all : checkpoints.back();
  checkpoints.push_back(checkpoint_before(next, step, section, folder));
}

/// Returns a part's own checkpoints, starting with the last step. `after_all` is the code that its
/// first entry applies to.
std::vector<Checkpoint> count_down(const fs::path& folder, const Checkpoint& after_all) {
  std::vector<Checkpoint> checkpoints;
  for (const Section& section : read_sections(folder)) {
    if (section.heading.empty()) continue;
    try {
      add_section(section, folder, after_all, checkpoints);
    } catch (const std::runtime_error& problem) {
      throw std::runtime_error(fmt::format("{}/{}, {}: {}", folder.filename().string(),
                                           checkpoints_file, section.heading, problem.what()));
    }
  }

  if (checkpoints.empty() || checkpoints.back().step != 1) {
    throw std::runtime_error(
        fmt::format("{}/{} must end with step 1", folder.filename().string(), checkpoints_file));
  }
  return checkpoints;
}

/// Returns the code that follows a part's last step.
Checkpoint code_after(const fs::path& folder, const Sources& finished) {
  const fs::path successor = successor_of(folder);
  if (successor.empty()) return {.sources = finished};
  return count_down(successor, code_after(successor, finished)).back();
}

}  // namespace

std::vector<Checkpoint> read_checkpoints(const fs::path& folder, const Sources& finished) {
  std::vector<Checkpoint> checkpoints = count_down(folder, code_after(folder, finished));

  for (const fs::path& other : fs::directory_iterator(folder.parent_path())) {
    if (!exists(other / checkpoints_file) || successor_of(other) != folder) continue;
    const Checkpoint last = count_down(other, checkpoints.back()).front();
    checkpoints.push_back({.step = 0, .sources = last.sources, .unwritten = last.unwritten});
  }

  std::ranges::reverse(checkpoints);
  return checkpoints;
}

Sources with_variant(const Variant& variant, const Sources& sources, Comments comments) {
  Sources all = apply_variant(variant, sources, comments);
  all.insert(sources.begin(), sources.end());
  return all;
}

}  // namespace octet::variants
