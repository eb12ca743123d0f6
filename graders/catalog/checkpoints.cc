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

CatalogPage read_page(const fs::path& folder) try {
  return parse_page(read_file(folder / checkpoints_file));
} catch (const std::runtime_error& problem) {
  throw std::runtime_error(
      fmt::format("{}/{}: {}", folder.filename().string(), checkpoints_file, problem.what()));
}

Variant variant_in(const fs::path& folder, const Entry& entry) {
  Variant variant = variant_of(entry);
  variant.part = folder.filename();
  return variant;
}

/// Returns the folder of the part that continues this part's code, or an empty path.
fs::path successor_of(const fs::path& folder) {
  const Lines named = read_page(folder).introduction.list("Followed by:");
  return named.empty() ? fs::path() : folder.parent_path() / named.front();
}

/// Takes one step back from the checkpoint `next`.
Checkpoint checkpoint_before(const Checkpoint& next, int step, const Entry& entry,
                             const fs::path& folder) {
  Checkpoint checkpoint{
      .step = step,
      .sources = with_variant(variant_in(folder, entry), next.sources, {.removes_comments = true}),
      .unwritten = next.unwritten,
      .catches = entry.list("Catches:")};
  for (const std::string& name : entry.list("Unwritten:")) {
    leave_unwritten(name, checkpoint.sources);
    checkpoint.unwritten.push_back(name);
  }
  return checkpoint;
}

/// Adds an entry to the checkpoints that have been read so far, which end with the earliest step.
void add_entry(const Entry& entry, const fs::path& folder, const Checkpoint& after_all,
               std::vector<Checkpoint>& checkpoints) {
  static const std::regex heading(R"(Step ([1-9])(?:: (\w+))?)");
  std::smatch found;
  if (!std::regex_match(entry.heading, found, heading)) {
    throw std::runtime_error(R"(a heading must look like "Step 3" or "Step 3: name_of_a_mistake")");
  }
  const int step = std::stoi(found[1]);

  if (found[2].matched) {
    if (checkpoints.empty() || checkpoints.back().step != step) {
      throw std::runtime_error("a mistake must follow the checkpoint of its step");
    }
    checkpoints.back().mistakes.push_back(variant_in(folder, entry));
    checkpoints.back().mistakes.back().name = found[2];
    return;
  }

  if (!checkpoints.empty() && checkpoints.back().step != step + 1) {
    throw std::runtime_error("the steps must count down, from the last one to step 1");
  }
  const Checkpoint& next = checkpoints.empty() ? after_all : checkpoints.back();
  checkpoints.push_back(checkpoint_before(next, step, entry, folder));
}

/// Returns a part's own checkpoints, starting with the last step. `after_all` is the code that its
/// first entry applies to.
std::vector<Checkpoint> count_down(const fs::path& folder, const Checkpoint& after_all) {
  std::vector<Checkpoint> checkpoints;
  const CatalogPage page = read_page(folder);
  for (const Entry& entry : page.entries) {
    try {
      add_entry(entry, folder, after_all, checkpoints);
    } catch (const std::runtime_error& problem) {
      throw std::runtime_error(fmt::format("{}/{}, {}: {}", folder.filename().string(),
                                           checkpoints_file, entry.heading, problem.what()));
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

Sources with_variant(const Variant& variant, const Sources& sources, EditOptions options) {
  Sources all = apply_variant(variant, sources, options);
  all.insert(sources.begin(), sources.end());
  return all;
}

}  // namespace octet::variants
