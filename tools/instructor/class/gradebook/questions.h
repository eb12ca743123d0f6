#pragma once

#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/standings.h"

namespace octet::classroom {

/// A gap in our evidence for a grade, which keeps it from becoming final until the staff confirms
/// it.
struct Question {
  enum class Kind { absence, unverified_date, ungraded_changes, shared_work };

  Kind kind = Kind::absence;
  std::string key;   // changes with the facts, so that a confirmation covers only what was shown
  std::string text;  // for the staff, and the same for students in the same situation
};

/// Returns every gap, given that all versions that could matter have been graded.
std::vector<Question> questions_about(const plan::Assignment& assignment, const TeamWork& work,
                                      const Standings& standings);

}  // namespace octet::classroom
