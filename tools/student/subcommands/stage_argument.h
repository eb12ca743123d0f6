#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "runtime/text/untrusted_text.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {

struct StageArgument {
  StageFolder stage;
  std::vector<std::string> parts;  // empty if the command line names none
};

/// Resolves a subcommand's STAGE argument together with its --part options, treating "4a" as short
/// for "4 --part 4a". Throws a UsageError that lists the choices if a stage or part is unknown.
inline StageArgument resolve_stage(const Project& project, const std::string& word,
                                   std::vector<std::string> parts = {}) {
  const bool is_part = word.size() == 2 && word[0] >= '0' && word[0] <= '9' && word[1] > '9';
  const StageFolder stage = project.stage(is_part ? word.substr(0, 1) : printable_line(word));
  if (is_part && !std::ranges::contains(parts, word)) parts.insert(parts.begin(), word);
  for (const std::string& id : parts) {
    check_has_parts(stage);
    if (id != my_tests_id) check_part_ids(stage, {id});
  }
  return {stage, parts};
}

}  // namespace octet::lab
