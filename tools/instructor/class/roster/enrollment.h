#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/roster/roster.h"

namespace octet::classroom {

/// Matches everyone whom one command's files name to exactly one student, and collects the names
/// for which that fails. Until check() has passed, the labels that it returns can be empty.
///
/// If the course has a roster file, only that file adds students. Otherwise, a student joins the
/// roster when her name can't be a slip for someone else's: in the term's first collection, in the
/// staff's list of repositories, with a platform's ID, or on request.
class Enrollment {
 public:
  /// Updates `roster` from the course's roster file, if any. Throws lab::Failure if its rows don't
  /// match the students that we have.
  Enrollment(Roster roster, const plan::Course& course, bool enrolls_unknown = false);

  /// For a name in the course file, in a table of scores, or on a file that may not be a
  /// submission.
  std::string find(const Identity& who, const std::string& where);

  std::string admit_uploader(const Identity& who, const std::string& where);
  std::string admit_listed(const Identity& who, const std::string& where);

  /// Replaces the names in the course's decisions by labels. Assignments that haven't `begun` may
  /// name students whom we have yet to meet.
  plan::Course resolved(plan::Course course, const std::set<std::string>& begun = {});

  void reject(const std::string& where, const std::string& problem);

  /// Throws lab::Failure with all problems so far.
  void check() const;

  const Roster& roster() const { return roster_; }
  const plan::Names& newcomers() const { return newcomers_; }
  bool is_first_collection() const { return is_first_collection_; }
  const std::filesystem::path& file() const { return file_; }

 private:
  void read_roster_file(const plan::Names& dropped);
  std::string match(const Identity& who, const std::string& where, bool may_be_new);
  std::string label_of(const std::string& name, const std::string& where, bool is_strict);
  std::vector<plan::Team> resolved_teams(const plan::Assignment& assignment, bool is_strict);
  template <class Decision>
  plan::ByStudent<Decision> resolved_keys(const plan::ByStudent<Decision>& decisions,
                                          bool is_strict);

  Roster roster_;
  const std::filesystem::path file_;
  const bool enrolls_unknown_;
  const bool is_first_collection_ = roster_.students().empty();
  plan::Names newcomers_;
  std::vector<std::string> problems_;
  bool has_unknown_ = false;
};

}  // namespace octet::classroom
