#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/questions.h"

/// Applies the course's policy to one student's work on one assignment.
namespace octet::classroom {

enum class Status {
  pending,      // no points assigned yet
  provisional,  // late work or an open question can still change the points
  final         // recorded, so that only the staff can change the points
};

const char* to_text(Status status);

/// One student's grade for one assignment.
struct GradebookEntry {
  Status status = Status::pending;
  std::optional<double> points = {};       // unset if pending or excused
  std::string rule = {};                   // explains how `points` was derived from the raw score
  std::string waits_for = {};              // why the grade isn't final
  std::vector<std::string> warnings = {};  // for the staff
  int free_days = 0;                       // free late days spent on this assignment
  std::optional<RawScore> score = {};      // raw score of the selected version
  std::vector<std::string> sources = {};   // the lines of the course file that apply
  bool is_blocked = false;                 // we need more from the staff than a confirmation
  bool is_excused = false;
  bool is_settled = false;  // neither grading nor closing is left to do

  /// What closing the assignment would confirm, and the points that she would then have. There are
  /// no questions while further work can count.
  std::vector<Question> questions = {};
  double points_if_closed = 0;

  std::vector<std::string> changes = {};  // a sentence for each earlier grade (publication.h)

  /// The points that she has or would have after closing, if we know them.
  std::optional<double> outcome() const { return questions.empty() ? points : points_if_closed; }

  /// Everything that explains the entry to the staff, in one line.
  std::string explanation() const;
};

/// Selects the version with the most points after penalties, given that the student may spend up to
/// `free_days` on this assignment. The entry is pending while a version that could matter is
/// unscored.
GradebookEntry entry_of(const plan::Course& course, const plan::Assignment& assignment,
                        const std::string& student, const TeamWork& work,
                        const VersionScores& scores, int free_days);

/// Rounds to a hundredth.
double rounded(double points);

}  // namespace octet::classroom
