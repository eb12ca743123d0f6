#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "tools/shared/console/errors.h"
#include "tools/shared/project/parts.h"

/// Support for --program, which grades an arbitrary command (stage4-raft/lessons/any-language.md).
namespace octet::lab {

/// Returns the ids of the selected parts that support --program. Throws UsageError if there are
/// none, or if `ids` includes an unsupported part.
inline std::vector<std::string> program_parts(const StageFolder& stage,
                                              const std::vector<std::string>& ids,
                                              const std::vector<std::string>& patterns) {
  const auto is_other = [](const std::string& id) {
    return id != "4a" && id != "4b" && id != "4c";
  };

  std::vector<std::string> parts = ids_of(select_parts(stage, ids, patterns));
  std::erase_if(parts, is_other);
  if (parts.empty() || std::ranges::any_of(ids, is_other)) {
    throw UsageError("--program works only with the tests of parts 4a, 4b and 4c");
  }
  return parts;
}

/// CLI11 validator for the option's value.
inline std::string check_program(const std::string& command) {
  return command.empty() ? "expected a command, such as 'python3 raft.py'" : "";
}

}  // namespace octet::lab
