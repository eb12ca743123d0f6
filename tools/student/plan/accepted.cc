#include "tools/student/plan/accepted.h"

#include <fmt/format.h>

#include "runtime/random.h"
#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "tools/shared/console/errors.h"

namespace octet::plan {
namespace {

namespace fs = std::filesystem;

fs::path remembered_file(const lab::Project& project, const Course& course) {
  const std::string original = fs::weakly_canonical(fs::absolute(course.file));
  return project.state() / "courses" / fmt::format("{:016x}.yaml", mix(0, original));
}

fs::path recorded_file(const Course& course) {
  return course.results / "_records/course.yaml";
}

std::optional<Course> read_copy(const lab::Project& project, const fs::path& copy) try {
  if (!fs::exists(copy)) return std::nullopt;
  return read_course(copy, project.stages());
} catch (const lab::Failure& failure) {
  throw lab::Failure(fmt::format(
      "{}\nThis is the version of your course file that you last accepted; correct it, too.",
      failure.what()));
}

void write_copy(const Course& course, const fs::path& copy) {
  if (course.text.empty() || try_read_file(copy) == course.text) return;
  create_folder(copy.parent_path());
  replace_file(copy, course.text, private_file);
}

}  // namespace

std::optional<Course> recorded_course(const lab::Project& project, const Course& course) {
  if (course.results.empty()) return std::nullopt;
  return read_copy(project, recorded_file(course));
}

std::vector<Course> accepted_courses(const lab::Project& project, const Course& course) {
  std::vector<Course> all;
  if (const auto copy = recorded_course(project, course)) all.push_back(*copy);
  if (course.file.empty()) return all;

  if (const auto copy = read_copy(project, remembered_file(project, course))) all.push_back(*copy);
  return all;
}

TestNames revealed_tests(const lab::Project& project, const Course& course, Timestamp time) {
  TestNames tests;
  for (const Course& accepted : accepted_courses(project, course)) {
    if (accepted.text != course.text) tests.merge(secret_tests(accepted, time));
  }
  if (tests.empty()) return tests;

  for (const std::string& test : secret_tests(course, time)) tests.erase(test);
  return tests;
}

void remember_course(const lab::Project& project, const Course& course) {
  if (!course.file.empty()) write_copy(course, remembered_file(project, course));
}

void record_course(const Course& course) {
  write_copy(course, recorded_file(course));
}

}  // namespace octet::plan
