#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/gradebook/gradebook.h"

namespace octet::classroom {

/// The gradebook together with what it was computed from.
struct Books {
  Records records;
  std::map<std::string, RawScores> scores;
  Gradebook gradebook = {};
  std::vector<std::filesystem::path> tables = {};  // the files that we have written
};

/// Whether the staff is about to see the list of the job's assignment, and may then close it.
enum class ShowsList { no, yes };

/// Recomputes the gradebook from the records and the saved scores, records its grades as published,
/// prints those that have changed, and writes the tables.
Books update_books(const lab::Project& project, const Job& job, ShowsList shows_list);

/// Prints this assignment's warnings, and why any entry that isn't on its list isn't final.
void print_remarks(const lab::Project& project, const Job& job, const Books& books);

}  // namespace octet::classroom
