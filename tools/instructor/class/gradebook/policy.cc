#include "tools/instructor/class/gradebook/policy.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "runtime/text/count_of.h"
#include "tools/shared/system/files.h"

namespace octet::classroom {
namespace {

std::string cause_of_zero(const GradebookEntry& entry) {
  if (!entry.score) return "we have no timely submission under this name";
  const RawScore& score = *entry.score;
  if (score.points > 0) return "the work was submitted too late";
  const std::string cause = score.problem.empty() ? "no test passes" : score.problem;
  return fmt::format("{}", fmt::join(lab::lines_of(cause + '\n' + score.remarks), "; "));
}

/// Orders the versions that earn points, with the best one last.
struct Rank {
  double points = 0;   // after any penalty
  int days_early = 0;  // negative for late work
  bool is_verified = false;

  auto operator<=>(const Rank&) const = default;
};

class Policy {
 public:
  Policy(const plan::Assignment& assignment, const std::string& student, const TeamWork& work,
         const VersionScores& scores, double late_penalty = 0)
      : assignment_(assignment),
        work_(work),
        scores_(scores),
        late_penalty_(late_penalty),
        correction_(assignment.correction_for(student)) {}

  GradebookEntry entry(int free_days) const {
    const GradebookEntry best = best_version(free_days);
    GradebookEntry entry = correction_.points ? corrected(best, free_days) : with_status(best);
    if (entry.points) entry.rule += decisions();
    if (entry.score && !entry.score->comment.empty()) entry.rule += "; " + entry.score->comment;
    add_warnings(entry);
    return entry;
  }

  bool is_superseded(const Version& version) const {
    const std::optional<int> days = late_days_of(version);
    return days && has_reached(assignment_.max_points(), *days);
  }

 private:
  GradebookEntry after_penalty(double points, int days, int free_days) const {
    if (days == 0) return {.points = points, .rule = "on time"};
    if (days > assignment_.max_late_days) return {.points = 0, .rule = "too late to count"};

    const auto penalty = [&](int free) { return std::min(100.0, late_penalty_ * (days - free)); };

    // Free days are spent only if they save points.
    const int free = points > 0 && penalty(free_days) < 100 ? std::min(days, free_days) : 0;
    const double percent = penalty(free);
    return {.points = rounded(points * (100 - percent) / 100),
            .rule = fmt::format("{} late ({} free): {:g}% penalty",
                                count_of(static_cast<std::size_t>(days), "day"), free, percent),
            .free_days = free};
  }

  /// Returns the ID of the last undated upload, preferring one from the student named in the
  /// correction.
  std::string last_undated() const {
    std::string own, any;
    for (const Version& version : work_.versions) {
      if (!version.is_undated()) continue;
      (plan::Names{correction_.student}.contains(version.uploader) ? own : any) = version.id;
    }
    return own.empty() ? any : own;
  }

  /// Returns how many days late a version is, or nullopt if only a staff correction can tell us. If
  /// a correction specifies late_days, that number applies to an upload without a date. For all
  /// other versions it is only an upper bound, so that a late upload never penalizes on-time work.
  std::optional<int> late_days_of(const Version& version) const {
    if (!assignment_.has_deadline()) return 0;
    if (version.upload.is_marked_late) return correction_.late_days;
    if (!correction_.late_days) return version.late_days;

    const bool has_marked = std::ranges::any_of(
        work_.versions, [](const Version& each) { return each.upload.is_marked_late; });
    if (!has_marked && version.is_undated() && version.id == last_undated_)
      return correction_.late_days;
    return std::min(version.late_days, *correction_.late_days);
  }

  /// Explains why the version can't be ranked yet, or returns "" if it can.
  std::string obstacle_of(const Version& version) const {
    const auto score = scores_.find(version.id);
    if (score == scores_.end()) {
      return fmt::format("stale, because the course file or the submission changed; grade {} again",
                         assignment_.name);
    }
    if (!score->second.has_result) return "no result: " + score->second.problem;
    return late_days_of(version) ? "" : "Canvas marks it as late; add a correction with late_days";
  }

  std::string hash_of(const Version& version) const {
    return version.remote.empty() ? version.upload.digest : scores_.at(version.id).commit;
  }

  /// Returns a phrase such as "first seen 2027-02-15 02:05, 2 hours after the deadline".
  std::string first_seen(const Version& version) const {
    const auto delay = version.seen - std::min(version.seen, work_.cutoffs.front());
    const auto hours = static_cast<std::size_t>(delay / std::chrono::hours(1));
    return fmt::format("first seen {}, {} after the deadline",
                       assignment_.zone.to_text(version.seen),
                       hours < 48 ? count_of(hours, "hour") : count_of(hours / 24, "day"));
  }

  bool needs_acceptance(const Version& version) const {
    // A version submitted after the last late day counts only if the staff accepts it explicitly. A
    // correction's late_days isn't enough, since it might refer to earlier work.
    const bool is_revived = correction_.late_days && version.late_days > assignment_.max_late_days;
    return version.evidence == Evidence::none || is_revived;
  }

  bool counts(const Version& version) const {
    return obstacle_of(version).empty() &&
           (!needs_acceptance(version) || assignment_.accepted.contains(hash_of(version)));
  }

  /// True if an eligible version scored at least `points` while being at most `days` late.
  bool has_reached(double points, int days) const {
    return std::ranges::any_of(work_.versions, [&](const Version& version) {
      return counts(version) && late_days_of(version) <= days &&
             scores_.at(version.id).points >= points;
    });
  }

  /// Returns the grade that `version` earns, with its explanation.
  GradebookEntry entry_for(const Version& version, int free_days) const {
    const RawScore& score = scores_.at(version.id);
    if (score.points == 0) {  // the date makes no difference, so we don't mention it
      return {.points = 0,
              .rule = score.problem.empty() ? "the tests award no points" : score.problem,
              .score = score};
    }

    const int days = *late_days_of(version);
    GradebookEntry entry = after_penalty(score.points, days, free_days);
    entry.score = score;
    if (days == 0 && version.is_undated()) entry.rule = "undated, so there is no penalty";
    if (needs_acceptance(version))
      entry.rule += fmt::format("; the staff accepted the date of {:.10}, {}", hash_of(version),
                                first_seen(version));
    if (version.evidence == Evidence::first_run && !version.remote.empty() && entry.points > 0)
      entry.warnings.emplace_back(
          "the commit date is unverified because --snapshot wasn't run in time");
    return entry;
  }

  /// Selects the version with the most points, preferring fewer late days and then a verified date.
  /// If no version passes any test, the latest one gives the most useful feedback.
  GradebookEntry best_version(int free_days) const {
    GradebookEntry best{
        .points = 0,
        .rule = work_.versions.empty() ? "nothing was submitted" : "we saw no work in time"};
    std::optional<Rank> best_rank;

    for (const Version& version : work_.versions) {
      if (!counts(version)) continue;
      const GradebookEntry entry = entry_for(version, free_days);
      std::optional<Rank> rank;
      if (entry.score->points > 0)
        rank = Rank{*entry.points, -*late_days_of(version), !needs_acceptance(version)};
      if (rank < best_rank) continue;
      best = entry;
      best_rank = rank;
    }
    return best;
  }

  /// True if an on-time version has full marks. The grade is then final even before the late days
  /// are over, because no late work can improve it.
  bool has_full_marks_on_time() const {
    return std::ranges::any_of(work_.versions, [&](const Version& version) {
      return counts(version) && version.late_days == 0 && late_days_of(version) == 0 &&
             scores_.at(version.id).points == assignment_.max_points();
    });
  }

  GradebookEntry with_status(GradebookEntry entry) const {
    const auto waiting = [&](const char* what, plan::Timestamp cutoff) {
      return fmt::format("{} until {}; collect and grade it again after that", what,
                         assignment_.zone.to_text(cutoff));
    };

    if (!work_.problem.empty()) return {.waits_for = work_.problem};
    if (const plan::Timestamp due = work_.cutoffs.front(); work_.known_until < due) {
      return {.waits_for = waiting(due > assignment_.due ? "extension" : "open", due)};
    }

    entry.status = Status::final;
    if (has_full_marks_on_time()) return entry;

    std::set<std::string> doubts;  // questions that only the staff can settle
    for (const Version& version : work_.versions) {
      if (is_superseded(version)) continue;
      if (const std::string why = obstacle_of(version); !why.empty()) return {.waits_for = why};
      const RawScore& score = scores_.at(version.id);
      const int days = *late_days_of(version);
      if (!score.needs_review.empty() && counts(version) && days <= assignment_.max_late_days &&
          !has_reached(assignment_.max_points(), days))
        doubts.insert(score.needs_review + "; review it and add a correction with points");

      if (score.points == 0 || has_reached(score.points, days) ||
          !entry.unverified.emplace(hash_of(version), first_seen(version)).second)
        continue;
      doubts.insert(fmt::format("{:.10} claims {} points with {}, but was {}", hash_of(version),
                                score.points, count_of(static_cast<std::size_t>(days), "late day"),
                                first_seen(version)));
    }

    if (!doubts.empty()) {
      entry.waits_for = fmt::format("{}", fmt::join(doubts, "; "));
    } else if (work_.known_until < work_.cutoffs.back()) {
      entry.waits_for = waiting("late work counts", work_.cutoffs.back());
    } else {
      return entry;
    }

    entry.status = Status::provisional;
    if (entry.points > 0) return entry;
    return {.waits_for = entry.waits_for, .unverified = entry.unverified};
  }

  GradebookEntry corrected(const GradebookEntry& best, int free_days) const {
    GradebookEntry entry =
        after_penalty(*correction_.points, correction_.late_days.value_or(0), free_days);
    entry.status = Status::final;
    entry.score = best.score;
    if (!correction_.late_days) entry.rule = "no penalty";

    if (entry.points >= best.points) return entry;
    entry.warnings.push_back(fmt::format(
        "the correction gives {} points, but {} {}", *entry.points,
        assignment_.kind == plan::AssignmentKind::by_hand ? "the CSV file gives" : "the tests give",
        *best.points));
    return entry;
  }

  std::string decisions() const {
    std::string text;
    if (work_.team.size() > 1) text += fmt::format("; team of {}", fmt::join(work_.team, " and "));
    for (const auto& [student, extension] : assignment_.extensions) {
      if (!work_.team.contains(student)) continue;
      text += fmt::format("; extension until {} ({})", assignment_.zone.to_text(extension.due),
                          extension.where);
    }

    if (correction_.reason.empty()) return text;
    text += "; corrected";
    if (correction_.points) text += fmt::format(" to {} points", *correction_.points);
    return text + fmt::format(" ({}): {}", correction_.where, correction_.reason);
  }

  void add_warnings(GradebookEntry& entry) const {
    std::ranges::copy(work_.warnings, std::back_inserter(entry.warnings));

    std::string contradiction;
    std::set<std::string> undated;  // uploads whose lateness we have to assume
    for (const Version& version : work_.versions) {
      if (version.is_undated()) undated.insert(version.id);
      if (contradiction.empty() && scores_.contains(version.id))
        contradiction = scores_.at(version.id).warning;
    }
    if (!contradiction.empty()) entry.warnings.push_back(contradiction);

    if (!entry.points || correction_.points) return;
    if (entry.points == 0) entry.warnings.push_back("0 points: " + cause_of_zero(entry));
    if (undated.size() > 1 && assignment_.has_deadline())
      entry.warnings.emplace_back(
          "the best of several undated submissions counts; check their dates");
    if (correction_.late_days > 0 && last_undated_.empty())
      entry.warnings.emplace_back(
          "all submissions have dates, so the correction's late_days can only reduce a penalty");
  }

  const plan::Assignment& assignment_;
  const TeamWork& work_;
  const VersionScores& scores_;
  const double late_penalty_;  // in percent per day
  const plan::Correction correction_;
  const std::string last_undated_ = last_undated();
};

}  // namespace

const char* to_text(Status status) {
  if (status == Status::pending) return "pending";
  return status == Status::provisional ? "provisional" : "final";
}

std::string GradebookEntry::explanation() const {
  std::vector<std::string> all = warnings;
  all.insert(all.begin(), {rule, waits_for});
  std::erase(all, "");
  return fmt::format("{}", fmt::join(all, "; "));
}

GradebookEntry entry_of(const plan::Course& course, const plan::Assignment& assignment,
                        const std::string& student, const TeamWork& work,
                        const VersionScores& scores, int free_days) {
  return Policy(assignment, student, work, scores, course.late_penalty).entry(free_days);
}

bool is_superseded(const Version& version, const plan::Assignment& assignment,
                   const std::string& student, const TeamWork& work, const VersionScores& scores) {
  return Policy(assignment, student, work, scores).is_superseded(version);
}

double rounded(double points) {
  return std::round(100 * points) / 100;
}

}  // namespace octet::classroom
