#pragma once

#include <string>
#include <vector>

#include "tools/student/plan/course.h"

/// Turns a plan into a course, and a course into a plan.
namespace octet::plan {

/// Drafts a course file whose assignments are weighted by their hours and due in the week that the
/// plan finishes them, followed by a week for supervised work. The text before "start:" is copied
/// from `example`. The weeks must have dates.
std::string as_course_file(const std::vector<Week>& weeks, const std::string& example);

/// The parts of all assignments, with their deadlines.
std::vector<Task> tasks_of(const Course& course, const std::vector<lab::StageFolder>& stages);

/// Returns the minimum weekly hours needed to finish each assignment by the week of its deadline.
int hours_per_week(const Course& course);

/// What students should have from a given day on.
struct Release {
  Date day;
  int through = 0;    // the last stage
  int solutions = 0;  // the last stage with our solution
};

/// Releases each stage at the start of the week in which students begin it, and our solution at the
/// start of the first week after all of its late days and extensions.
std::vector<Release> releases_of(const Course& course, const std::vector<Week>& weeks);

/// Returns the last of the course's releases that is due by `time`, which has no stage if none is.
Release due_release(const Course& course, const std::vector<lab::StageFolder>& stages,
                    Timestamp time);

/// Generates deadlines.txt for a students' tree, with one line per lab such as
/// "2027-02-14 23:59 +0100  sockets: 1a, 1b".
std::string deadlines_of(const Course& course);

}  // namespace octet::plan
