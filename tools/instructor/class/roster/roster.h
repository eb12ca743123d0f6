#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/roster/identity.h"
#include "tools/student/plan/course.h"

namespace octet::classroom {

struct Enrolled {
  std::string id = {};  // her first label, under which all of her records are stored
  Identity identity = {};
  std::set<std::string> former_names = {};
};

/// Maps each student's key in one set of records to her key in another.
using Renaming = std::map<std::string, std::string>;

/// The students of a term. Each has an ID that never changes, and a unique label that follows her
/// name. Files are keyed by ID, whereas everything in memory and in reports is keyed by label.
class Roster {
 public:
  Roster() = default;
  explicit Roster(const std::vector<Enrolled>& students);

  /// Returns the labels of everyone whom `who` may be. IDs take precedence over names, and a name
  /// never matches a student whose IDs contradict those of `who`.
  plan::Names matches(const Identity& who) const;

  /// True if `who` has a kind of ID that everyone on the roster has too, so that a failure to match
  /// proves her to be somebody else.
  bool can_tell_apart(const Identity& who) const;

  /// Both return the student's label, and throw lab::Failure if it is someone else's. An update
  /// keeps the fields that `current` lacks.
  std::string add(const Identity& who);
  std::string update(const std::string& label, const Identity& current);

  const plan::ByStudent<Enrolled>& students() const { return students_; }
  Renaming labels_by_id() const;
  Renaming ids_by_label() const;

 private:
  using Index = std::map<std::string, plan::Names>;  // from folded text to labels

  std::string insert(const Enrolled& student);
  plan::Names matches_of_text(const std::string& text) const;

  plan::ByStudent<Enrolled> students_;
  Index by_label_;
  Index by_id_;
  Index by_name_;
};

}  // namespace octet::classroom
