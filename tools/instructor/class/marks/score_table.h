#pragma once

#include <expected>
#include <filesystem>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/records.h"

namespace octet::classroom {

struct ScoreRow {
  Identity who;
  std::string where;                      // "scores.csv:3"
  std::expected<Mark, std::string> mark;  // or what is wrong with the row
};

/// Reads the rows that have a score, from a table of the staff's or an export of Canvas, Moodle or
/// Gradescope. The points are in the given column, or else in the one that is named after the
/// assignment or simply holds "points". Throws lab::Failure if there is no such column, or if the
/// table states another maximum than the assignment's. A cell that we don't understand, but
/// that could affect the grade, counts as ungraded and thus waits for the staff to confirm it.
std::vector<ScoreRow> read_scores(const std::filesystem::path& file,
                                  const plan::Assignment& assignment, const std::string& column);

}  // namespace octet::classroom
