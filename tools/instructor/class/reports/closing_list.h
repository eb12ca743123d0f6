#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/gradebook.h"

/// The one list of an assignment's grades that wait for the staff.
namespace octet::classroom {

/// Each student's points after closing, which are unset if closing can't settle her grade.
using WaitingStudents = plan::ByStudent<std::optional<double>>;

struct ClosingSection {
  std::string title;
  std::map<std::string, WaitingStudents> items = {};  // by what has happened to them
};

/// What the instructor should review before she closes an assignment. Empty sections are omitted.
using ClosingList = std::vector<ClosingSection>;

bool is_on_closing_list(const GradebookEntry& entry);

/// `entries` maps each student to her entry for one assignment.
ClosingList closing_list(const plan::ByStudent<GradebookEntry>& entries);

/// Says what the staff can do about a list that isn't empty.
std::string closing_advice(const ClosingList& list);

/// Returns "" for an empty list.
std::string as_text(const ClosingList& list, const std::string& assignment);

}  // namespace octet::classroom
