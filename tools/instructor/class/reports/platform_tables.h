#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/gradebook.h"

/// Formats grades for learning platforms. We leave out the total, because platforms compute their
/// own and would mistake ours for another assignment.
namespace octet::classroom {

struct SheetRow {
  Identity student;
  std::vector<std::string> points = {};  // "EX" if she is excused, and "" while pending

  bool is_complete() const;
};

/// The current grades, without the assignments and the students that have none.
struct Sheet {
  std::vector<std::pair<std::string, int>> columns = {};  // title and maximum points
  std::vector<SheetRow> rows = {};
};

Sheet sheet_of(const Gradebook& book, const std::vector<const plan::Assignment*>& assignments,
               const Roster& roster);

/// These two are for importing into a gradebook. An empty cell would clear a grade or an excusal
/// there, so they omit incomplete rows.
std::string canvas_table(const Sheet& sheet);
std::string moodle_table(const Sheet& sheet);

/// Has the columns of Gradescope's export. The points include any penalty, so nothing is late.
std::string gradescope_table(const Sheet& sheet);

/// Maps each platform's name to one of the three formatters above.
const std::map<std::string, std::string (*)(const Sheet&)>& tables_for_platforms();

}  // namespace octet::classroom
