#include "tools/shared/building/failed_step.h"

#include <fmt/format.h>

#include <cstdint>
#include <system_error>

namespace octet::lab {
namespace {

constexpr const char* disk_remedy =
    "free up some space, or use a scratch disk (docs/learn/setup.md)";
constexpr const char* memory_fault =
    "the build ran out of memory; it needs 1 GB, and CMAKE_BUILD_PARALLEL_LEVEL=1 runs one "
    "compiler at a time";

/// A linker that fills the disk dies of SIGBUS without a message, and its output is deleted. All
/// that remains to see is a disk with less room than our largest programs take.
std::optional<std::string> low_disk_space(const std::filesystem::path& folder) {
  constexpr std::uintmax_t min_free_mb = 200;
  std::error_code unknown;
  const std::uintmax_t free_mb = std::filesystem::space(folder, unknown).available / 1'000'000;
  if (unknown || free_mb >= min_free_mb) return std::nullopt;
  return fmt::format("the build failed with only {} MB of disk space left in {}; {}", free_mb,
                     folder.string(), disk_remedy);
}

}  // namespace

void FailedStep::read(std::string_view line) {
  constexpr std::size_t max_lines = 15;
  constexpr std::size_t max_line_bytes = 300;  // cuts the command that Ninja echoes

  errors.read(line);
  last_lines_.emplace_back(line.substr(0, max_line_bytes));
  if (line.size() > max_line_bytes) last_lines_.back() += "...";
  if (last_lines_.size() > max_lines) last_lines_.pop_front();
}

void FailedStep::print_output() const {
  for (const std::string& line : last_lines_) fmt::print(stderr, "{}\n", line);
}

std::optional<std::string> FailedStep::machine_fault(bool has_oom_killer_run) const {
  switch (errors.machine_fault()) {
    case BuildFault::disk_space:
      return fmt::format("the disk or your quota is full; {}", disk_remedy);
    case BuildFault::memory:
      return memory_fault;
    case BuildFault::killed:
      return has_oom_killer_run ? memory_fault : "a step of the build was killed by SIGKILL";
    case BuildFault::file_system:
      return "the build cannot read or write a file, as the message above shows";
    case BuildFault::none:
      break;
  }

  if (!errors.missing_packages().empty()) return errors.missing_packages();
  return errors.all().empty() ? low_disk_space(folder_) : std::nullopt;
}

}  // namespace octet::lab
