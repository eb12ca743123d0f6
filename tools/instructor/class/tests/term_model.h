#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <climits>
#include <cmath>

#include "tools/instructor/class/gradebook/policy.h"

namespace octet::classroom {

inline const std::string everybody[] = {"ann", "bob", "cem"};

/// Converts model time, in New York wall-clock hours since October 25, 2026, to a timestamp.
inline plan::Timestamp time_of(int hour) {
  const bool is_winter = hour > 7 * 24;
  return plan::Date(std::chrono::October / 25 / 2026) +
         std::chrono::hours(hour + (is_winter ? 5 : 4));
}

struct ModelCommit {
  int id = 0, claimed_hour = 0, points = 0;
  std::string hash = {};
};
using ModelHistory = std::vector<ModelCommit>;

/// Independent model of the grading policy, based on the instructors' guide rather than the
/// gradebook's code.
struct Model {
  struct Homework {
    int full = 0, due_day = 0, weight = 0;
    std::map<std::string, int> extra_days = {};
    plan::Team team = {};
    std::string mailed_by = {};
    int mailed_points = 0, mailed_days = 0;
  };
  struct Result {
    Status status = Status::pending;
    std::optional<double> points = {};
    std::string lateness = {};  // what the student is told about being late, if anything
    int free = 0;               // free days used
  };

  int hour = 0, max_days = 3, free_days = 2, penalty = 10;
  std::map<std::string, Homework> homework = {{"a", {.full = 40, .due_day = 5, .weight = 2}},
                                              {"b", {.full = 60, .due_day = 7, .weight = 5}}};
  std::map<std::string, ModelHistory> repositories;
  std::map<std::string, std::vector<std::pair<int, ModelHistory>>> fetches;  // (hour, history)
  std::set<int> runs;
  std::set<std::string> unreachable, accepted;
  bool is_closed = false;  // whether the staff has confirmed everything that is open now

  struct BestScores {
    int verified = 0;  // seen in time, or accepted
    int counting = 0;  // or seen in the first run after the deadline
    int claimed = 0;   // of all other commits
  };

  /// Returns the student's best scores at the end of `day`.
  BestScores points_on(int day, const std::string& student, int due_day) const {
    const auto first_run = runs.lower_bound(24 * (due_day + 1));
    std::set<int> known;
    BestScores best;
    int previous = 0;

    for (const auto& [fetched, history] : fetches.at(student)) {
      const bool is_first_run = first_run != runs.end() &&
                                time_of(fetched) <= time_of(*first_run) + std::chrono::hours(1);
      for (const ModelCommit& commit : history) {
        const int hour_of_commit = std::clamp(commit.claimed_hour, previous, fetched);
        if (!known.insert(commit.id).second || hour_of_commit / 24 > day) continue;

        const bool is_verified = fetched <= 24 * (day + 1) || accepted.contains(commit.hash);
        if (is_verified) best.verified = std::max(best.verified, commit.points);
        int& score = is_verified || is_first_run ? best.counting : best.claimed;
        score = std::max(score, commit.points);
      }
      previous = fetched;
    }
    return best;
  }

  Result entry(const std::string& student, const Homework& work, int free) const {
    const plan::Team team = work.team.contains(student) ? work.team : plan::Team{student};
    int due = work.due_day, fetched = INT_MAX, best = 0, used = 0;
    for (const auto& [name, days] : work.extra_days) {
      if (team.contains(name)) due = std::max(due, work.due_day + days);
    }

    bool is_perfect = false;
    std::optional<int> days_late;                  // of the version that counts, unless all score 0
    std::map<int, int> verified, proven, claimed;  // best score by number of late days
    const bool has_mail = team.contains(work.mailed_by);

    for (int day = 0; day <= max_days; ++day) {
      const int late = has_mail ? std::min(day, work.mailed_days) : day;
      int points = has_mail && day == work.mailed_days ? work.mailed_points : 0;
      verified[late] = std::max({verified[late - 1], verified[late], points});
      for (const std::string& name : team) {
        const auto [seen, sure, claim] = points_on(due + day, name, due);
        const bool is_corrected = has_mail && day >= work.mailed_days;
        verified[late] = std::max(verified[late], is_corrected ? sure : seen);
        points = std::max(points, sure);
        claimed[late] = std::max(claimed[late], claim);
        fetched = std::min(fetched, fetches.at(name).back().first / 24);
      }
      proven[late] = std::max({proven[late - 1], proven[late], points});
      is_perfect |= late == 0 && points == work.full;
      const int hundredths = points * (100 - penalty * std::max(0, late - free));
      if (hundredths > best) used = std::min(late, free);
      if (hundredths > best || (points > 0 && !days_late)) days_late = late;
      best = std::max(best, hundredths);
    }

    const auto has_doubtful_date = [&](const auto& day) {
      return std::max(day.second, proven[day.first]) > verified[day.first];
    };
    const bool has_work = days_late || has_mail;
    const bool has_evidence = std::ranges::none_of(claimed, has_doubtful_date) &&
                              (is_perfect || (has_work && fetched > due + max_days));

    const int today = *runs.rbegin() / 24;
    const bool is_final = (is_perfect || today > due + max_days) && (has_evidence || is_closed);
    if ((is_perfect ? today : fetched) <= work.due_day || (!is_final && best == 0))
      return {Status::pending, {}};

    return {is_final ? Status::final : Status::provisional, best / 100.0,
            lateness(days_late.value_or(has_mail ? work.mailed_days : 0), used), used};
  }

  std::string lateness(int days, int free) const {
    if (days == 0) return "";
    if (days > max_days) return "too late to count";
    return fmt::format("{} day{} late ({} free): {}% penalty", days, days == 1 ? "" : "s", free,
                       std::min(100, penalty * (days - free)));
  }

  /// Tries every way of dividing the free days. In a tie, the first assignment gets more of them.
  std::vector<Result> row(const std::string& student) const {
    const std::vector<Result> a = useful_entries(student, homework.at("a"));
    const std::vector<Result> b = useful_entries(student, homework.at("b"));
    std::vector<Result> best;
    for (const Result& in_a : a) {
      for (const Result& in_b : b) {
        const bool is_affordable = in_a.free + in_b.free <= free_days;
        if (is_affordable && (best.empty() || worth({in_a, in_b}) >= worth(best)))
          best = {in_a, in_b};
      }
    }

    // Days can still move between the two while either is open.
    if (best[0].status == Status::final && best[1].status == Status::final) return best;
    if (a.size() > 1 && best[0].status == Status::final) best[0].status = Status::provisional;
    if (b.size() > 1 && best[1].status == Status::final) best[1].status = Status::provisional;
    return best;
  }

  /// Returns the entry without free days, and each one in which a further day gains points.
  std::vector<Result> useful_entries(const std::string& student, const Homework& work) const {
    std::vector<Result> entries = {entry(student, work, 0)};
    for (int free = 1; free <= std::min(free_days, max_days); ++free) {
      const Result next = entry(student, work, free);
      if (next.points.value_or(0) > entries.back().points.value_or(0)) entries.push_back(next);
    }
    return entries;
  }

  /// A whole number that is proportional to the weighted total.
  long worth(const std::vector<Result>& row) const {
    const Homework& a = homework.at("a");
    const Homework& b = homework.at("b");
    return std::lround(100 * row[0].points.value_or(0)) * a.weight * b.full +
           std::lround(100 * row[1].points.value_or(0)) * b.weight * a.full;
  }
};

inline plan::Course course_of(const Model& model, const lab::StageFolder& stage) {
  static const plan::TimeZone zone = plan::TimeZone::named("America/New_York").value();
  const auto end_of = [](int day) { return time_of(24 * (day + 1)) - std::chrono::seconds(1); };
  plan::Course course{.file = "course.yaml",
                      .free_late_days = model.free_days,
                      .late_penalty = 1.0 * model.penalty};

  for (const auto& [name, work] : model.homework) {
    plan::Assignment assignment{name, stage, end_of(work.due_day), zone, model.max_days};
    assignment.stage.parts = {stage.parts.at(course.assignments.size())};
    assignment.weight = work.weight;
    assignment.teams = {work.team};
    assignment.accepted = model.accepted;
    for (const auto& [student, days] : work.extra_days)
      assignment.extensions[student].due = end_of(work.due_day + days);
    if (!work.mailed_by.empty())
      assignment.corrections[work.mailed_by].late_days = work.mailed_days;
    course.assignments.push_back(assignment);
  }
  return course;
}

}  // namespace octet::classroom
