#pragma once

#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/gradebook.h"

/// The one list of an assignment's grades that wait for the staff.
namespace octet::classroom {

struct WaitingStudent {
  std::string name;
  std::optional<double> points;  // after closing; unset if closing can't settle her grade
};

/// Students to whom the same thing has happened.
struct ClosingItem {
  std::string text;
  std::vector<WaitingStudent> students = {};
};

struct ClosingSection {
  std::string title;
  std::vector<ClosingItem> items = {};
};

/// The sections that aren't empty.
using ClosingList = std::vector<ClosingSection>;

bool is_on_closing_list(const GradebookEntry& entry);

/// `entries` maps each student to her entry for one assignment.
ClosingList closing_list(const plan::ByStudent<GradebookEntry>& entries);

/// Says what the staff can do about a list that isn't empty.
std::string closing_advice(const ClosingList& list);

/// Returns "" for an empty list.
std::string as_text(const ClosingList& list, const std::string& assignment);

}  // namespace octet::classroom
