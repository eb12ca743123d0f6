#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/testing/suite.h"
#include "tools/variants/changes.h"

namespace octet::selftest {

struct NumberedChange {
  int number = 0;    // chooses it in the program
  std::string part;  // "5e"
  variants::Change change;
};

/// A stage's grader, with mechanical changes of its reference.
struct ChangedGrader {
  std::filesystem::path program;
  std::vector<NumberedChange> changes;
};

/// Changes the references of these parts in all ways that compile. The diffs are in changes.md,
/// beside the program. Throws lab::Failure if the build fails for another reason.
ChangedGrader build_changed_grader(const Request& request, const lab::StageFolder& stage,
                                   const std::vector<lab::Part>& parts);

}  // namespace octet::selftest
