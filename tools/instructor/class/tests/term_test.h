#pragma once

#include <gtest/gtest.h>

#include "tools/instructor/class/tests/term.h"

namespace octet::classroom {

/// A term with two labs, echo and store, which are due on February 7 and 14.
class TermTest : public testing::Test, public Term {
 protected:
  TermTest() { set_course("due: 2027-02-07"); }

  /// Writes course.yaml, adding `keys` to the echo assignment and `top` at the top level.
  void set_course(const std::string& keys, const std::string& top = "") const {
    write_with_folders(path("course.yaml"),
                       "start: 2027-02-01\nlate: {max_days: 3, free_days: 0, penalty: 10}\n"
                       "assignments: [{name: echo, parts: [1a], weight: 1, " +
                           keys + "}, {name: store, parts: [1b], weight: 1, due: 2027-02-14}]\n" +
                           top);
  }

  std::string push(const char* student, int day, const char* part, int points,
                   bool amends = false) {
    solve(student, part, points);
    listed.insert(student);
    return commit(student, noon(day), amends);
  }

  Job job_on(int day, const char* name = "echo") const {
    return job(plan::read_course(path("course.yaml"), project().stages()), name, listed, noon(day));
  }

  /// Grades an assignment on the given day and returns the warnings.
  std::string grade_on(int day, const char* name = "echo") const {
    testing::internal::CaptureStderr();
    EXPECT_NO_THROW(grade(job_on(day, name)));
    return testing::internal::GetCapturedStderr();
  }

  /// Like grade_on(), but then closes the assignment.
  std::string close_on(int day, const char* name = "echo") const {
    std::string warnings = grade_on(day, name);
    Job closing = job_on(day, name);
    closing.closes = true;
    EXPECT_NO_THROW(grade(closing));
    return warnings;
  }

  /// Records the listed repositories at the deadline, which is noon in UTC.
  void snapshot_on(int day) const {
    Job snapshot = job_on(day);
    snapshot.snapshot_only = true;
    grade_class(project(), snapshot);
  }

  /// Returns the student's points and status for echo, as in "30 final".
  std::string echo_of(const std::string& student) const {
    for (const std::string& row : lab::lines_of(read("reasons.csv"))) {
      const std::string key = student + ",echo,";
      if (!row.starts_with(key)) continue;
      const std::string points = row.substr(key.size(), row.find(',', key.size()) - key.size());
      return (points.empty() ? "" : points + " ") + row.substr(row.rfind(',') + 1);
    }
    return "no row";
  }

  /// Returns the message with which a run on February 20 fails, or "".
  std::string error_in(const char* name = "echo") const {
    return error_of<lab::Failure>([&] { grade(job_on(20, name)); });
  }

  void export_on(int day) const {
    fs::last_write_time(path("mail/submission_metadata.yml"),
                        std::chrono::file_clock::from_sys(noon(day)));
  }

  plan::Team listed;
};

}  // namespace octet::classroom
