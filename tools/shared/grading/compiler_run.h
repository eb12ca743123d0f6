#pragma once

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <string_view>

#include "graders/harness/sandbox/machine/disturbance.h"
#include "tools/shared/building/compiler_errors.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {

/// Maps a pattern in the compiler's output to a message about the exceeded limit.
struct ExceededLimit {
  std::string_view pattern;
  const char* what;
};
inline constexpr const char* too_large = "the program has more than 200 MB";
inline constexpr ExceededLimit limit_messages[] = {
    {"CPU time limit exceeded", "the compiler needs more than 2 minutes"},
    {"out of memory allocating", "the compiler needs more than 4 GB of memory"},
    {"LLVM ERROR: out of memory", "the compiler needs more than 4 GB of memory"},
    {"memory exhausted", "the compiler needs more than 4 GB of memory"},
    {"File size limit exceeded", too_large},
    {"MB of output", "the compiler prints too many errors"},
};

/// Whether a line of the compiler's output has the C library's message for a lack of resources.
inline bool mentions_shortage(std::string_view line) {
  const auto is_in_line = [&](const char* message) { return line.contains(message); };
  return std::ranges::any_of(grading::shortage_errors, is_in_line, strerrordesc_np);
}

/// One run of a compiler or linker.
struct CompilerRun {
  CompilerRun(const Command& command, const std::filesystem::path& solution) : errors(solution) {
    status = run_lines(command, [&](std::string_view line) {
      errors.read(line);
      for (const auto& [pattern, what] : limit_messages) {
        if (line.contains(pattern)) exceeded = what;
      }
      has_crashed |=
          line.contains("internal compiler error") || line.contains("frontend command failed");
      names_shortage |= mentions_shortage(line);
    });
  }

  /// Returns true if the run failed in a way that the machine might have caused: the output
  /// mentions a resource shortage, or there is neither a compiler error nor an exceeded limit. A
  /// student's mistake normally produces one of those two.
  bool may_be_disturbed() const {
    return status != 0 && (names_shortage || errors.machine_fault() != BuildFault::none ||
                           (errors.all().empty() && exceeded == nullptr));
  }

  CompilerErrors errors;
  int status = 0;
  const char* exceeded = nullptr;
  bool has_crashed = false;
  bool names_shortage = false;
};

}  // namespace octet::lab
