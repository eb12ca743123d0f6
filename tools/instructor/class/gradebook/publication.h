#pragma once

#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/gradebook.h"

/// Keeps track of the grades that we have published, and of the questions that the staff has seen
/// and confirmed.
namespace octet::classroom {

/// Returns "19 points" or "excused".
std::string amount_of(const PublishedGrade& grade);

/// Records each grade in `book` and whether it is final, and explains the earlier ones in its
/// entries. Returns a line for each grade that has just changed.
std::vector<std::string> publish(Gradebook& book, Publications& publications, plan::Timestamp now);

/// Records that the staff has been shown the assignment's open questions.
void note_shown(const Gradebook& book, const std::string& assignment, Publications& publications);

/// Confirms exactly the questions that were last shown, and returns how many students they concern.
std::size_t confirm_shown(const std::string& assignment, Publications& publications,
                          plan::Timestamp now);

}  // namespace octet::classroom
