#pragma once

#include <string>
#include <vector>

#include "tools/student/compare/measurements.h"
#include "tools/student/compare/measures.h"

/// The measures of two solutions, side by side.
namespace octet::compare {

struct Row {
  Measure measure;
  std::string part;  // "4a"
  double yours = 0;
  double ours = 0;

  /// Whether the student's cost is over 1.5 times ours. The margin is wide because other correct
  /// designs often differ from ours by a third.
  bool is_much_worse() const { return yours > 1.5 * ours; }
};

/// Returns a row for each measure whose test both solutions pass.
std::vector<Row> rows_of(const std::vector<Measure>& measures, const Measurements& yours,
                         const Measurements& ours);

/// Formats the rows, grouped by part. Parts without a row are left out.
std::string table(const std::vector<lab::Part>& parts, const std::vector<Row>& rows);

}  // namespace octet::compare
