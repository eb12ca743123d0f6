#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "tools/instructor/class/grading/grading.h"
#include "tools/student/plan/secrets.h"

namespace octet::classroom {

/// Selects one of `count` disjoint slices of a class, numbered from 1.
struct Shard {
  int number = 1;
  int count = 1;
};

struct Job {
  plan::Course course;
  plan::Assignment assignment;
  std::vector<std::filesystem::path> sources = {};  // see read_class()
  std::filesystem::path root = {};                  // results folder for the term (--out)
  bool is_sealed = false;  // run each solution in a separate process from the tests
  bool accepts_weak_jail = false;
  GradingOptions grading = {};
  Shard shard = {};
  std::chrono::milliseconds budget = std::chrono::minutes(15);  // for each student (budgets.h)
  bool regrade = false;                   // ignore saved grades for the students in `sources`
  std::vector<std::string> formats = {};  // "canvas", "gradescope", "moodle"
  bool snapshot_only = false;             // record the submissions without grading them
  bool no_fetch = false;                  // grade only what has already been recorded
  bool closes = false;                    // confirm the list that the last run has shown
  bool enrolls_unknown = false;           // add unknown names to the roster instead of stopping
  std::string column = {};                // the title of the points in a table of scores
  plan::TestSplit tests = {};             // reports withhold hidden tests until the last deadline
  std::function<void()> delegate = {};    // if set, called instead of grading in this process
  std::function<plan::Timestamp()> clock = plan::now;
  Grader grader = {};                   // if set, replaces the compiler and the tests
  std::set<std::string> accepted = {};  // the keys of changes that the staff accepts (books.h)
  bool is_of_term = false;              // record the submissions for all labs that are due, too

  /// Returns the folder that receives this assignment's results.
  std::filesystem::path out() const { return out_of(assignment); }
  std::filesystem::path out_of(const plan::Assignment& any) const {
    return course.file.empty() ? root : root / any.name;
  }
};

/// Records the submissions to a lab, grades all ungraded work in parallel, and writes the reports
/// unless the job covers only one shard of the class. The gradebook is updated as results arrive,
/// and so are the students' reports. Throws lab::NoResult if a machine fault, an unreadable
/// repository or an exceeded budget leaves any student without a score.
void grade_class(const lab::Project& project, Job job);

/// Builds the grader of `stage.parts`. Throws lab::NoResult if this machine's jail would let a
/// solution read the job's files.
Grader make_grader(const lab::Project& project, const Job& job, const lab::StageFolder& stage);

}  // namespace octet::classroom
