#pragma once

#include <string>

#include "tools/instructor/class/gradebook/policy.h"

namespace octet::classroom {

struct MarkedWork {
  TeamWork work = {};
  VersionScores scores = {};
};

/// Presents the student's mark, or else a partner's, as a single scored version of her work. This
/// lets the same policy handle labs, exams and assignments that are graded by hand.
MarkedWork marked_work(const std::string& student, const plan::Assignment& assignment,
                       const Records& records);

}  // namespace octet::classroom
