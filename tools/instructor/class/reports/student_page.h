#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "tools/instructor/class/reports/class_results.h"

namespace octet::classroom {

/// Renders a student's report as a self-contained HTML page:
///
///     election
///     ann: 18 of 20 points, with the status, the rule and any earlier grade
///     4a Leader election    ##########  20 of 20
///     ...
///     Failed tests: the claim, how it failed, the diagram, the counterexample, the command
///     Not written yet: locations in the code, with the tests that need them
std::string student_page(const Class& all, const GradedStudent& student);

/// Renders the report for an exam, or for an assignment that is graded by hand.
std::string mark_page(const Gradebook& book, const plan::Assignment& assignment,
                      const std::string& student);

/// Says where the student's free late days have gone, or returns null if she has used none.
nlohmann::json free_days_data(const Gradebook& book, const std::string& student);

/// False if the report is known to lack *early feedback*, which the visible tests give while the
/// hidden ones are withheld.
bool may_have_early_feedback(const std::string& page);

}  // namespace octet::classroom
