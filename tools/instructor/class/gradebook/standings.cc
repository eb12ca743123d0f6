#include "tools/instructor/class/gradebook/standings.h"

#include <algorithm>

namespace octet::classroom {
namespace {

/// Returns the ID of the last undated upload, preferring one from `student`.
std::string last_undated(const TeamWork& work, const std::string& student) {
  std::string own, any;
  for (const Version& version : work.versions) {
    if (!version.is_undated()) continue;
    any = version.id;
    if (version.uploader == student) own = version.id;
  }
  return own.empty() ? any : own;
}

}  // namespace

Standings::Standings(const plan::Assignment& assignment, const std::string& student,
                     const TeamWork& work, const VersionScores& scores)
    : assignment_(assignment),
      work_(work),
      scores_(scores),
      correction_(assignment.correction_for(student)),
      last_undated_(last_undated(work, correction_.student)),
      has_marked_(std::ranges::any_of(
          work.versions, [](const Version& each) { return each.upload.is_marked_late; })) {
  for (const Version& version : work.versions) {
    if (score_of(version) == nullptr || !late_days_of(version)) continue;
    enter(version, claimed_);
    if (is_trusted(version)) enter(version, counting_);
    if (is_verified(version)) enter(version, verified_);
  }
}

std::vector<const Version*> Standings::ungraded() const {
  std::vector<const Version*> open;
  for (const Version& version : work_.versions) {
    if (score_of(version) != nullptr) continue;

    const auto bound = scores_.find(version.id);
    const double at_most = bound == scores_.end() ? assignment_.max_points() : bound->second.points;
    const Version* const rival = rival_of(version);
    if (rival == nullptr || score_of(*rival)->points < at_most) open.push_back(&version);
  }

  std::ranges::reverse(open);
  std::ranges::stable_sort(open, {}, [&](const Version* each) { return late_days_of(*each); });
  return open;
}

const Version* Standings::rival_of(const Version& version) const {
  const int days = late_days_of(version).value_or(0);
  if (is_verified(version)) return best_within(days, verified_);
  return best_within(days, is_trusted(version) ? counting_ : claimed_);
}

const RawScore* Standings::score_of(const Version& version) const {
  const RawScore* const score = score_or_bound_of(version);
  return score == nullptr || score->is_upper_bound ? nullptr : score;
}

const RawScore* Standings::score_or_bound_of(const Version& version) const {
  const auto score = scores_.find(version.id);
  return score == scores_.end() ? nullptr : &score->second;
}

/// If a correction specifies late_days, that number applies to an upload without a date. For all
/// other versions it is only an upper bound, so that a late upload never penalizes on-time work.
std::optional<int> Standings::late_days_of(const Version& version) const {
  if (!assignment_.has_deadline()) return 0;
  if (version.upload.is_marked_late) return correction_.late_days;
  if (!correction_.late_days) return version.late_days;

  if (!has_marked_ && version.is_undated() && version.id == last_undated_)
    return correction_.late_days;
  return std::min(version.late_days, *correction_.late_days);
}

bool Standings::needs_acceptance(const Version& version) const {
  // An upload after the last late day counts only if the staff accepts it explicitly. A
  // correction's late_days isn't enough, since it might refer to earlier work.
  const bool is_revived = correction_.late_days && version.late_days > assignment_.max_late_days;
  return version.evidence == Evidence::none || is_revived;
}

bool Standings::counts(const Version& version) const {
  return score_of(version) != nullptr && late_days_of(version) && is_trusted(version);
}

bool Standings::has_reached(double points, int days) const {
  const Version* const best = best_within(days, counting_);
  return best != nullptr && score_of(*best)->points >= points;
}

bool Standings::is_verified(const Version& version) const {
  if (assignment_.accepted.contains(version.hash())) return true;
  if (needs_acceptance(version)) return false;

  // Whatever its real date, a version can't be later than a correction says.
  return version.evidence == Evidence::observed ||
         (correction_.late_days && late_days_of(version) == correction_.late_days);
}

bool Standings::has_proven(double points, int days) const {
  const Version* const best = best_within(days, verified_);
  return best != nullptr && score_of(*best)->points >= points;
}

bool Standings::is_trusted(const Version& version) const {
  return !needs_acceptance(version) || assignment_.accepted.contains(version.hash());
}

void Standings::enter(const Version& version, Leaders& leaders) const {
  const Version*& leader = leaders[*late_days_of(version)];
  if (leader == nullptr || score_of(version)->points >= score_of(*leader)->points)
    leader = &version;
}

const Version* Standings::best_within(int days, const Leaders& leaders) const {
  const Version* best = nullptr;
  for (const auto& [late_days, leader] : leaders) {
    if (late_days > days) break;
    if (best == nullptr || score_of(*leader)->points > score_of(*best)->points) best = leader;
  }
  return best;
}

}  // namespace octet::classroom
