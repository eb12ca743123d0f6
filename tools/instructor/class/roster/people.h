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

bool is_from_canvas(const Table& table);

/// True if the table has a column for students' names or IDs.
bool names_students(const Table& table);

/// Returns nullopt for a row that isn't a student's, such as an assistant's or a total. Throws
/// lab::Failure if we don't know its role.
std::optional<Identity> student_in(const Table& table, const Row& row);

/// Reads either a table with titles, or a file that has a name, a git URL or both on each line.
/// Throws lab::Failure if the file is malformed or names nobody.
std::vector<ListedStudent> read_students(const std::filesystem::path& file);

}  // namespace octet::classroom
