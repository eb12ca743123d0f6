#pragma once

#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/gradebook.h"

/// Finds what the staff has to accept before a run may write. `accepted` is the course as they have
/// last accepted it. Both courses must name students by their labels, and each result is a line for
/// the staff.
namespace octet::classroom {

/// Writing a correction or an excusal is consent to a new grade, so the old one is no longer final.
void reopen_corrected(const plan::Course& accepted, const plan::Course& course,
                      Publications& publications);

/// Lists the corrections, extensions and excusals that a student would lose, even her partner's.
std::vector<std::string> lost_decisions(const plan::Course& accepted, const plan::Course& course,
                                        const plan::Names& enrolled);

/// Lists the final grades and totals that publishing `book` would change.
std::vector<std::string> changed_finals(const plan::Course& accepted, const Gradebook& book,
                                        const Publications& publications);

}  // namespace octet::classroom
