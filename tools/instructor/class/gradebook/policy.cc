#include "tools/instructor/class/gradebook/policy.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <expected>

#include "runtime/text/count_of.h"
#include "tools/shared/files/files.h"

namespace octet::classroom {
namespace {

std::string cause_of_zero(const GradebookEntry& entry) {
  if (!entry.score) return "we have no timely submission";
  const RawScore& score = *entry.score;
  if (score.points > 0) return "the work was submitted too late";
  const std::string cause = score.problem.empty() ? "no test passes" : score.problem;
  return fmt::format("{}", fmt::join(lab::lines_of(cause + '\n' + score.remarks), "; "));
}

/// Orders the versions, with the best one last.
struct Rank {
  double points = 0;  // after any penalty
  bool passes_a_test = false;
  int days_early = 0;  // negative for late work
  bool is_verified = false;
  bool has_work = false;

  auto operator<=>(const Rank&) const = default;
};

class Policy {
 public:
  Policy(const plan::Assignment& assignment, const std::string& student, const TeamWork& work,
         const VersionScores& scores, double late_penalty)
      : assignment_(assignment),
        work_(work),
        standings_(assignment, student, work, scores),
        late_penalty_(late_penalty),
        correction_(assignment.correction_for(student)) {}

  GradebookEntry entry(int free_days) const {
    if (work_.is_excused)
      return {.status = Status::final, .rule = "excused", .is_excused = true, .is_settled = true};

    const Version* const version = best_version(free_days);
    const GradebookEntry best = version ? entry_for(*version, free_days) : without_work();

    GradebookEntry entry = correction_.points ? corrected(best, free_days) : with_status(best);
    entry.is_settled = entry.status == Status::final;
    add_decisions(entry);
    if (entry.score && !entry.score->comment.empty()) entry.rule += "; " + entry.score->comment;
    add_warnings(entry);
    return entry;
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

  GradebookEntry without_work() const {
    const bool has_any = !work_.versions.empty() || !work_.late_commit.empty();
    return {.points = 0, .rule = has_any ? "we saw no work in time" : "nothing was submitted"};
  }

  /// Returns the grade that `version` earns, with its explanation.
  GradebookEntry entry_for(const Version& version, int free_days) const {
    const RawScore& score = *standings_.score_of(version);
    if (score.points == 0) {  // the date makes no difference, so we don't mention it
      return {.points = 0,
              .rule = score.problem.empty() ? "the tests award no points" : score.problem,
              .score = score};
    }

    const int days = *standings_.late_days_of(version);
    GradebookEntry entry = after_penalty(score.points, days, free_days);
    entry.score = score;
    if (days == 0 && version.is_undated()) entry.rule = "undated, so there is no penalty";
    if (version.evidence != Evidence::observed && assignment_.accepted.contains(version.hash())) {
      entry.rule += fmt::format("; the staff accepted the date of {:.10}, {}", version.hash(),
                                first_seen(version, work_, assignment_.zone));
    } else if (!standings_.is_verified(version) && !version.is_undated()) {
      entry.rule += "; we couldn't verify the commit's date";
    }
    return entry;
  }

  /// Selects the version with the most points, preferring fewer late days and then a verified date.
  /// If no version passes any test, the latest one gives the most useful feedback.
  const Version* best_version(int free_days) const {
    const Version* best = nullptr;
    Rank best_rank;

    for (const Version& version : work_.versions) {
      if (!standings_.counts(version)) continue;
      const RawScore& score = *standings_.score_of(version);
      Rank rank{.has_work = !score.file.empty()};
      if (score.points > 0) {
        const int days = *standings_.late_days_of(version);
        rank = {.points = *after_penalty(score.points, days, free_days).points,
                .passes_a_test = true,
                .days_early = -days,
                .is_verified = standings_.is_verified(version)};
      }

      if (rank < best_rank) continue;
      best = &version;
      best_rank = rank;
    }
    return best;
  }

  /// Checks that we can tell by now which version is the best.
  std::expected<void, std::string> check_best_is_known() const {
    if (!standings_.ungraded().empty()) return std::unexpected(why_stale(assignment_));

    for (const Version& version : work_.versions) {
      const RawScore* const score = standings_.score_of(version);
      if (score && !standings_.late_days_of(version) && !standings_.has_reached(score->points, 0))
        return std::unexpected("Canvas marks it as late; add a correction with late_days");
    }
    return {};
  }

  /// Explains how long further work can count.
  std::string open_until() const {
    const plan::Timestamp due = work_.cutoffs.front();
    const bool is_due = collected() >= due;
    const char* const before = due > assignment_.due ? "extension" : "open";
    return fmt::format("{} until {}; collect and grade it again after that",
                       is_due ? "late work counts" : before,
                       assignment_.zone.to_text(is_due ? work_.cutoffs.back() : due));
  }

  /// When we last collected her work or a classmate's.
  plan::Timestamp collected() const { return std::max(work_.known_until, work_.class_collected); }

  GradebookEntry with_status(GradebookEntry entry) const {
    // Nothing can improve on full marks in time, so they need only the class's deadline to pass,
    // even during an extension or if the repository is gone.
    const bool is_perfect = std::max(collected(), work_.last_fetch) >= assignment_.due &&
                            standings_.has_reached(assignment_.max_points(), 0);
    if (!is_perfect) {
      if (!work_.problem.empty()) return {.waits_for = work_.problem, .is_blocked = true};
      if (collected() < assignment_.due) return {.waits_for = open_until()};
      if (const auto known = check_best_is_known(); !known)
        return {.waits_for = known.error(), .is_blocked = true};
    }

    const bool is_over = is_perfect || collected() >= work_.cutoffs.back();
    std::vector<Question> open = unconfirmed(entry);
    if (is_over && open.empty()) {
      entry.status = Status::final;
      return entry;
    }

    const double points = *entry.points;
    entry.status = Status::provisional;
    if (points == 0 || (!is_perfect && work_.known_until < assignment_.due)) entry = {};

    if (!is_over) {
      entry.waits_for = open_until();
      for (const Question& question : open) {
        if (question.kind != Question::Kind::absence) entry.warnings.push_back(question.text);
      }
      return entry;
    }

    entry.waits_for = "waits until the assignment is closed";
    entry.questions = std::move(open);
    entry.points_if_closed = points;
    return entry;
  }

  /// Returns the questions that the staff hasn't answered, and notes any answer in the entry's
  /// rule.
  std::vector<Question> unconfirmed(GradebookEntry& entry) const {
    std::vector<Question> open;
    std::optional<plan::Timestamp> closed;
    for (Question& question : questions_about(assignment_, work_, standings_)) {
      const auto answer = work_.publication.confirmed.find(question.key);
      if (answer == work_.publication.confirmed.end()) {
        open.push_back(std::move(question));
      } else {
        closed = std::max(closed.value_or(answer->second), answer->second);
      }
    }

    if (closed && open.empty())
      entry.rule += "; confirmed by the staff on " + assignment_.zone.to_text(*closed);
    return was_final(*entry.points) ? std::vector<Question>() : open;
  }

  /// Whether these points are recorded as final, and we have seen no new work since.
  bool was_final(double points) const {
    const Publication& published = work_.publication;
    const auto is_old = [&](const Version& each) { return each.seen <= published.final_since; };
    return published.final_grade() != nullptr && published.final_grade()->points == points &&
           std::ranges::all_of(work_.versions, is_old);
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

  void add_decisions(GradebookEntry& entry) const {
    const auto add = [&](const std::string& text) {
      entry.rule += entry.rule.empty() ? text : "; " + text;
    };

    if (work_.team.size() > 1) add(fmt::format("team of {}", fmt::join(work_.team, " and ")));
    for (const auto& [student, extension] : assignment_.extensions) {
      if (!work_.team.contains(student)) continue;
      const std::string text = "extension until " + assignment_.zone.to_text(extension.due);
      if (!entry.waits_for.starts_with(text)) add(text);
      entry.sources.push_back(extension.where);
    }

    if (correction_.reason.empty()) return;
    add(correction_.points ? fmt::format("corrected to {} points", *correction_.points)
                           : "corrected");
    entry.rule += ": " + correction_.reason;
    entry.sources.push_back(correction_.where);
  }

  /// Whether a commit would improve the grade if a snapshot hadn't refuted its date.
  bool would_gain_by_its_date(const Version& version) const {
    const RawScore* const score = standings_.score_of(version);
    return !version.remote.empty() && version.claimed_late_days < version.late_days && score &&
           score->points > 0 && !standings_.has_reached(score->points, version.claimed_late_days);
  }

  void add_warnings(GradebookEntry& entry) const {
    std::ranges::copy(work_.warnings, std::back_inserter(entry.warnings));

    if (entry.score && !entry.score->warning.empty())
      entry.warnings.push_back(entry.score->warning);

    std::string backdated;
    std::set<std::string> undated;  // uploads whose lateness we have to assume
    for (const Version& version : work_.versions) {
      if (version.is_undated()) undated.insert(version.id);
      if (would_gain_by_its_date(version)) backdated = version.commit;
    }
    if (!backdated.empty()) {
      entry.warnings.push_back(fmt::format(
          "commit {:.10} was pushed late or may be backdated, since a later snapshot lacks it",
          backdated));
    }

    if (!entry.points || correction_.points) return;
    if (entry.points == 0) entry.warnings.push_back("0 points: " + cause_of_zero(entry));
    if (entry.points < assignment_.full_points() && !work_.late_commit.empty())
      entry.warnings.push_back(
          fmt::format("commit {:.10} is too late to count", work_.late_commit));
    if (undated.size() > 1 && assignment_.has_deadline())
      entry.warnings.emplace_back(
          "the best of several undated submissions counts; check their dates");
    if (correction_.late_days > 0 && !standings_.has_undated())
      entry.warnings.emplace_back(
          "all submissions have dates, so the correction's late_days can only reduce a penalty");
  }

  const plan::Assignment& assignment_;
  const TeamWork& work_;
  const Standings standings_;
  const double late_penalty_;  // in percent per day
  const plan::Correction correction_;
};

}  // namespace

const char* to_text(Status status) {
  if (status == Status::pending) return "pending";
  return status == Status::provisional ? "provisional" : "final";
}

std::string GradebookEntry::explanation() const {
  std::vector<std::string> all = {rule, waits_for};
  for (const Question& question : questions) all.push_back(question.text);
  for (const std::string& source : sources) {
    if (!source.empty()) all.push_back("see " + source);
  }
  all.insert(all.end(), warnings.begin(), warnings.end());
  all.insert(all.end(), changes.begin(), changes.end());
  std::erase(all, "");
  return fmt::format("{}", fmt::join(all, "; "));
}

GradebookEntry entry_of(const plan::Course& course, const plan::Assignment& assignment,
                        const std::string& student, const TeamWork& work,
                        const VersionScores& scores, int free_days) {
  return Policy(assignment, student, work, scores, course.late_penalty).entry(free_days);
}

double rounded(double points) {
  return std::round(100 * points) / 100;
}

}  // namespace octet::classroom
