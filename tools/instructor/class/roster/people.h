#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/instructor/class/roster/identity.h"
#include "tools/instructor/class/spreadsheets/table.h"

/// Reads who is named in the staff's lists and in the platforms' exports.
namespace octet::classroom {

struct ListedStudent {
  Identity who;
  std::string remote = {};  // her repository, if the file has it
  std::string where = {};   // "roster.csv:3"
};

/// True if the table has a column for students' names or IDs.
bool names_students(const Table& table);

/// Returns nullopt for the rows that platforms add to their students, such as Canvas's test
/// student.
std::optional<Identity> student_in(const Table& table, const Row& row);

/// Reads either a table with titles, or a file that has a name, a git URL or both on each line.
/// Throws lab::Failure if the file is malformed or names nobody.
std::vector<ListedStudent> read_students(const std::filesystem::path& file);

}  // namespace octet::classroom
