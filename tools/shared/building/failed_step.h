#pragma once

#include <deque>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "tools/shared/building/compiler_errors.h"

namespace octet::lab {

/// Collects the output of a build step that has failed, and looks for evidence against the machine.
class FailedStep {
 public:
  /// The step has tried to write a file in `folder`.
  FailedStep(const std::filesystem::path& root, std::filesystem::path folder)
      : errors(root), folder_(std::move(folder)) {}

  void read(std::string_view line);

  /// Prints the tool's own message to stderr, or its end if it is long.
  void print_output() const;

  /// Describes the fault and the remedy, if the tool has named one or we can measure it.
  /// `has_oom_killer_run` says whether the kernel has killed a process for memory during the build.
  std::optional<std::string> machine_fault(bool has_oom_killer_run) const;

  CompilerErrors errors;

 private:
  std::filesystem::path folder_;
  std::deque<std::string> last_lines_;
};

}  // namespace octet::lab
