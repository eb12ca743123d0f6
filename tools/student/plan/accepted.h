#pragma once

#include <filesystem>
#include <optional>
#include <vector>

#include "tools/student/plan/secrets.h"

/// Remembers the version of the course file that the instructor has accepted, so that a command can
/// tell what an edit would give away. The term's records hold a copy. Since releases precede those
/// records and a new draft may not name them, .lab/ holds another one for each course file.
namespace octet::plan {

/// Returns the copy in the records of `course.results`, if there is one.
std::optional<Course> recorded_course(const lab::Project& project, const Course& course);

/// Returns whichever of the two copies exist.
std::vector<Course> accepted_courses(const lab::Project& project, const Course& course);

/// Returns the secret_tests() of the accepted copies that `course` would no longer keep secret.
TestNames revealed_tests(const lab::Project& project, const Course& course, Timestamp time);

/// These replace the copy in .lab/ and the one in the records, unless the course has no file.
void remember_course(const lab::Project& project, const Course& course);
void record_course(const Course& course);

}  // namespace octet::plan
