#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/versions.h"

namespace octet::classroom {

/// Raw scores by Version::id.
using VersionScores = std::map<std::string, RawScore>;

/// Compares the versions of a student's work before any penalty. A version is *beaten* once another
/// that is no later has scored at least as much as it possibly could, and only then may we skip it.
/// The arguments of the constructor must outlive this object.
class Standings {
 public:
  Standings(const plan::Assignment& assignment, const std::string& student, const TeamWork& work,
            const VersionScores& scores);

  /// Returns the versions that are neither graded nor beaten, in the order in which to grade them:
  /// the punctual ones first, then those of each late day, and always the newest first.
  std::vector<const Version*> ungraded() const;

  /// Returns the best graded version that could beat this one, or null. A version can't beat one
  /// whose date has better evidence.
  const Version* rival_of(const Version& version) const;

  /// Returns null unless the version has run all tests.
  const RawScore* score_of(const Version& version) const;

  /// Returns null unless we have looked at the version.
  const RawScore* score_or_bound_of(const Version& version) const;

  /// Returns how many days late a version is, or nullopt if only a staff correction can tell us.
  std::optional<int> late_days_of(const Version& version) const;

  /// Whether the version can count only if the staff accepts its date.
  bool needs_acceptance(const Version& version) const;

  /// Whether the version has a score and a date that we trust.
  bool counts(const Version& version) const;

  /// True if a version that counts has scored at least `points` while being at most `days` late.
  bool has_reached(double points, int days) const;

  /// Whether the version's late days rest on evidence or on a decision in the course file.
  bool is_verified(const Version& version) const;

  /// Like has_reached(), for verified versions.
  bool has_proven(double points, int days) const;

  bool has_undated() const { return !last_undated_.empty(); }

 private:
  using Leaders = std::map<int, const Version*>;  // the best version for each number of late days

  bool is_trusted(const Version& version) const;
  void enter(const Version& version, Leaders& leaders) const;
  const Version* best_within(int days, const Leaders& leaders) const;

  const plan::Assignment& assignment_;
  const TeamWork& work_;
  const VersionScores& scores_;
  const plan::Correction correction_;
  const std::string last_undated_;
  const bool has_marked_;  // whether Canvas has marked any upload as late
  Leaders verified_;
  Leaders counting_;  // including the versions of the first collection after the deadline
  Leaders claimed_;   // including all others
};

}  // namespace octet::classroom
