#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/roster/enrollment.h"
#include "tools/instructor/class/submissions/attempt.h"

/// Finds out who has handed in what.
namespace octet::classroom {

struct Student {
  std::string name;                    // her label on the roster
  std::vector<Attempt> attempts = {};  // oldest first
  plan::Team team = {};                // includes this student
  std::set<std::string> remotes = {};  // git repository URLs
  plan::Timestamp collected = {};      // upper bound on when the uploads were downloaded
  std::string account = {};            // see StudentRecord
  std::string list = {};
};

/// Reads the submissions in `sources`, which should be in deadline order. Each source is either a
/// folder or archive with one folder or archive per student, or a text file listing git
/// repositories, which we don't fetch yet. Moodle's numbers hold for one assignment only, so
/// `is_of_course` leaves them out of the names. Throws lab::Failure unless every submission belongs
/// to exactly one student.
std::vector<Student> read_class(const lab::StageFolder& stage,
                                const std::vector<std::filesystem::path>& sources,
                                Enrollment& enrollment, bool is_of_course = false);

/// Tells the staff that two submissions have the same student's name.
std::string namesakes_problem(const std::string& student, const std::string& other_submission);

}  // namespace octet::classroom
