#pragma once

#include "tools/instructor/class/gradebook/records.h"

namespace octet::classroom {

/// Converts the scores that versions up to 5.2 saved, so that finished assignments keep their
/// grades. Those graded one commit per cutoff, under the ID "CUTOFF REMOTE TIP... PART=POINTS...".
RawScores with_histories(const RawScores& old, const Records& records);

}  // namespace octet::classroom
