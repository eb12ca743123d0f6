#include <gtest/gtest.h>

#include <climits>
#include <cmath>

#include "runtime/contains.h"
#include "runtime/random.h"
#include "tools/instructor/class/gradebook/gradebook.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/tests/term.h"

namespace octet::classroom {
namespace {

const std::string everybody[] = {"ann", "bob", "cem"};

/// Converts model time, in New York wall-clock hours since October 25, 2026, to a timestamp.
plan::Timestamp time_of(int hour) {
  const bool is_winter = hour > 7 * 24;
  return plan::Date(std::chrono::October / 25 / 2026) +
         std::chrono::hours(hour + (is_winter ? 5 : 4));
}

struct ModelCommit {
  int id = 0, claimed_hour = 0, points = 0;
  std::string hash = {};
};
using History = std::vector<ModelCommit>;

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
  std::map<std::string, History> repositories;
  std::map<std::string, std::vector<std::pair<int, History>>> fetches;  // (hour, history)
  std::set<int> runs;
  std::set<std::string> unreachable, accepted;

  /// Returns the student's best verified score at the end of `day`, and any unverified claim.
  std::pair<int, int> points_on(int day, const std::string& student, int due_day) const {
    std::set<int> seen;
    ModelCommit last;
    int proven = 0;
    for (const auto& [fetched, history] : fetches.at(student)) {
      const bool is_after = fetched / 24 > day;
      const bool is_doubted =
          fetched > 24 * (day + 1) &&
          time_of(fetched) > time_of(*runs.lower_bound(24 * (due_day + 1))) + std::chrono::hours(1);
      if (is_doubted || !contains(history, last.id, &ModelCommit::id))
        proven = std::max(proven, last.points);

      last = {};
      if (!is_after) seen.insert(history.back().id);
      for (const ModelCommit& commit : history) {
        if (commit.claimed_hour / 24 <= day || seen.contains(commit.id)) last = commit;
      }

      if (is_doubted && !accepted.contains(last.hash)) return {proven, last.points};
      if (is_after) break;
    }
    return {std::max(last.points, proven), 0};
  }

  Result entry(const std::string& student, const Homework& work, int free) const {
    const plan::Team team = work.team.contains(student) ? work.team : plan::Team{student};
    int due = work.due_day, fetched = INT_MAX, best = 0, used = 0;
    for (const auto& [name, days] : work.extra_days) {
      if (team.contains(name)) due = std::max(due, work.due_day + days);
    }

    bool is_perfect = false;
    std::optional<int> days_late;        // of the version that counts, unless all score 0
    std::map<int, int> proven, claimed;  // best score by number of late days
    const bool has_mail = team.contains(work.mailed_by);

    for (int day = 0; day <= max_days; ++day) {
      const int late = has_mail ? std::min(day, work.mailed_days) : day;
      int points = has_mail && day == work.mailed_days ? work.mailed_points : 0;
      for (const std::string& name : team) {
        const auto [sure, claim] = points_on(due + day, name, work.due_day);
        points = std::max(points, sure);
        claimed[late] = std::max(claimed[late], claim);
        fetched = std::min(fetched, fetches.at(name).back().first / 24);
      }
      proven[late] = std::max({proven[late - 1], proven[late], points});
      is_perfect |= day == 0 && points == work.full;
      const int hundredths = points * (100 - penalty * std::max(0, late - free));
      if (hundredths > best) used = std::min(late, free);
      if (hundredths > best || (points > 0 && !days_late)) days_late = late;
      best = std::max(best, hundredths);
    }

    const auto is_open = [&](const auto& claim) { return claim.second > proven[claim.first]; };
    const bool is_final =
        is_perfect || (fetched > due + max_days && std::ranges::none_of(claimed, is_open));
    if (fetched <= due || (!is_final && best == 0)) return {Status::pending, {}};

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

plan::Course course_of(const Model& model, const lab::StageFolder& stage) {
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

enum class Run { complete, interrupted, machine_fault, from_scratch };
enum class Decision { deadline, extension, team, late_policy, mail, accept };

/// Backend that stores the records in memory and fakes git and the grader.
class StubbedTerm {
 public:
  explicit StubbedTerm(const Term& /*term*/) {}

  std::string push(const std::string& student, const History& history, bool /*amends*/) {
    histories_[tips_[student] = std::to_string(history.back().id)] = history;
    return tips_[student];
  }

  void mail(const std::string& student, const std::string& name, int points) {
    records_.assignments[name][student].uploads = {{std::to_string(points)}};
    records_.assignments[name][student].first_seen[std::to_string(points)] = {};
  }

  void run(const plan::Course& course, const std::string& name, const plan::Team& listed,
           const std::set<std::string>& unreachable, plan::Timestamp now, Run how) {
    for (const std::string& student : listed) {
      records_.assignments[name][student].remotes = {student};
      records_.runs[name].insert(now);
      records_.fetches.insert(now);
      if (unreachable.contains(student)) continue;
      std::vector<Snapshot>& all = records_.repositories[student].snapshots;
      const int old = std::stoi(all.empty() ? tips_[student] : all.back().branches[0].commit);
      const bool is_kept = contains(histories_[tips_[student]], old, &ModelCommit::id);
      all.push_back({now, {{"main", tips_[student]}}, !is_kept});
    }

    if (how == Run::interrupted) return;
    if (how == Run::from_scratch) scores_.erase(name);
    for (const std::string& student : everybody) {
      for (const Version& version : work_of(student, course.assignment(name), records_).versions) {
        RawScore& score =
            scores_[name].versions.emplace(version.id, RawScore{.has_result = false}).first->second;
        if (!score.has_result && how != Run::machine_fault) score = score_of(version);
      }
    }
  }

  Gradebook gradebook(const plan::Course& course) {
    return make_gradebook(course, records_, scores_);
  }

 private:
  RawScore score_of(const Version& version) {
    if (version.remote.empty()) return {std::stod(version.upload.digest)};
    const std::vector<Snapshot>& all = records_.repositories[version.remote].snapshots;
    RawScore score;
    for (const ModelCommit& commit : histories_[all[version.snapshot].branches[0].commit]) {
      const auto has_seen = [&](const Snapshot& each) {
        return each.time < version.cutoff && std::stoi(each.branches[0].commit) == commit.id;
      };
      if (time_of(commit.claimed_hour) <= version.cutoff || std::ranges::any_of(all, has_seen))
        score = {.points = 1.0 * commit.points, .commit = std::to_string(commit.id)};
    }
    return score;
  }

  std::map<std::string, std::string> tips_;
  std::map<std::string, History> histories_;  // by tip commit
  Records records_;
  std::map<std::string, RawScores> scores_;
};

/// Backend that uses real git repositories, files and grade_class().
class RealTerm {
 public:
  explicit RealTerm(Term& term) : term_(term) {}

  std::string push(const std::string& student, const History& history, bool amends) {
    for (const char* part : {"1a", "1b"}) term_.solve(student, part, history.back().points);
    return term_.commit(student, time_of(history.back().claimed_hour), amends);
  }

  void mail(const std::string& student, const std::string& name, int points) {
    term_.solve("mail/" + student, "1" + name, points);
  }

  void run(const plan::Course& course, const std::string& name, const plan::Team& listed,
           const std::set<std::string>& unreachable, plan::Timestamp now, Run how) {
    Job job = term_.job(course, name, listed, now);
    job.snapshot_only = how == Run::interrupted;
    if (how == Run::from_scratch) fs::remove_all(job.out());

    for (const std::string& each : unreachable)
      fs::rename(term_.path(each), term_.path(each + "~"));
    try {
      if (how == Run::machine_fault) {
        grade_class(term_.project(), job);
      } else {
        term_.grade(job);
      }
    } catch (const lab::Failure&) {
      if (how != Run::machine_fault && unreachable.empty()) throw;
    }
    for (const std::string& each : unreachable)
      fs::rename(term_.path(each + "~"), term_.path(each));
    fs::remove_all(term_.path("mail"));
  }

  Gradebook gradebook(plan::Course course) {
    std::error_code no_mail;
    for (const auto& mail : fs::directory_iterator(term_.path("results/_records/uploads"), no_mail))
      for (plan::Assignment& each : course.assignments)
        each.accepted.insert(mail.path().filename());

    const RecordsFolder folder(term_.path("results"));
    return make_gradebook(course, folder.read(), folder.read_scores());
  }

 private:
  Term& term_;
};

/// Applies the same random events to the model and the gradebook, comparing their grades and
/// explanations.
template <class Backend>
class RandomTerm {
 public:
  RandomTerm(Term& term, std::uint64_t seed)
      : backend_(term), stage_(term.project().stage("1")), random_(seed, "term") {}

  void play() {
    for (const std::string& student : everybody) push(student, /*amends=*/false);
    grade_everything(Run::complete);

    while (model_.hour < 16 * 24 && !testing::Test::HasFailure()) {
      for (int pushes = below(4); pushes > 0; --pushes) {
        model_.hour += below(20);
        const bool amends = below(4) == 0;
        push(everybody[below(3)], amends);
      }
      model_.hour += below(20);
      step(everybody[below(3)]);
      compare(/*is_up_to_date=*/false);
    }
    grade_everything(Run::complete);
    grade_everything(Run::from_scratch);
  }

 private:
  int below(int bound) { return static_cast<int>(random_.below(bound)); }

  void step(const std::string& student) {
    const std::string name = below(2) == 0 ? "a" : "b";
    if (below(2) == 0) model_.hour += 24 - model_.hour % 24;  // cron runs at midnight
    if (!model_.unreachable.erase(student) && below(3) == 0) model_.unreachable.insert(student);

    const int event = below(13);
    if (event < 6) {
      run(name, {student, everybody[below(3)]}, static_cast<Run>(event % 3));
    } else if (event == 6) {
      grade_everything(Run::complete);
    } else {
      promised_.clear();  // a decision by the staff can change final grades
      decide(static_cast<Decision>(event - 7), student, name);
    }
  }

  void decide(Decision decision, const std::string& student, const std::string& name) {
    Model::Homework& work = model_.homework.at(name);
    switch (decision) {
      case Decision::deadline:
        work.due_day = 3 + below(6);
        break;
      case Decision::extension:
        work.extra_days[student] = below(7);
        break;
      case Decision::team:
        work.team = {student, everybody[below(3)]};
        break;

      case Decision::late_policy:
        model_.max_days = below(5);
        model_.free_days = below(4);
        model_.penalty = 10 * below(5);
        break;
      case Decision::mail:
        if (work.mailed_by.empty()) mail(student, name);
        break;
      case Decision::accept:
        model_.accepted.insert(model_.fetches[student].back().second.back().hash);
        break;
    }
  }

  /// Records an upload, together with a correction that says how late it was.
  void mail(const std::string& student, const std::string& name) {
    Model::Homework& work = model_.homework.at(name);
    work.mailed_by = student;
    work.mailed_days = below(5);
    work.mailed_points = 1 + below(40);

    backend_.mail(student, name, work.mailed_points);
    run(name, {student}, Run::interrupted);
  }

  /// Pushes a commit, with a falsified date one time in four.
  void push(const std::string& student, bool amends) {
    History& history = model_.repositories[student];
    if (amends) history.pop_back();
    const int claimed = below(4) == 0 ? below(16 * 24) : model_.hour;
    history.push_back({++commits_, claimed, below(3) == 0 ? 0 : 4 * (1 + below(10))});
    history.back().hash = backend_.push(student, history, amends);
  }

  void run(const std::string& name, const plan::Team& listed, Run how) {
    model_.runs.insert(model_.hour);
    for (const std::string& student : listed) {
      if (!model_.unreachable.contains(student))
        model_.fetches[student].emplace_back(model_.hour, model_.repositories[student]);
    }
    backend_.run(course_of(model_, stage_), name, listed, model_.unreachable, time_of(model_.hour),
                 how);
  }

  void grade_everything(Run how) {
    for (const char* name : {"a", "b"})
      run(name, {std::begin(everybody), std::end(everybody)}, how);
    compare(/*is_up_to_date=*/true);
  }

  /// Between complete runs, a grade is allowed to lag behind the model as long as it isn't final.
  void compare(bool is_up_to_date) {
    const plan::Course course = course_of(model_, stage_);
    const Gradebook book = backend_.gradebook(course);
    for (const std::string& student : everybody) {
      const std::vector<Model::Result> expected = model_.row(student);
      for (std::size_t i = 0; i < expected.size(); ++i) {
        const GradebookEntry& entry = book.rows.at(student).entries.at(i);
        const std::string cell = student + " in " + course.assignments[i].name;
        if (entry.status == Status::final) promised_.emplace(cell, *entry.points);

        if (!is_up_to_date && !promised_.contains(cell)) continue;
        ASSERT_TRUE(entry.status == expected[i].status && entry.points == expected[i].points)
            << fmt::format(
                   "at hour {}, {} is {} with {} points ({}), but the model says {} with {}",
                   model_.hour, cell, to_text(entry.status), entry.points.value_or(0),
                   entry.explanation(), to_text(expected[i].status),
                   expected[i].points.value_or(0));

        ASSERT_TRUE(!promised_.contains(cell) || entry.points == promised_[cell])
            << "the final grade of " << cell << " changed at hour " << model_.hour;

        if (!is_up_to_date) continue;
        const std::string reason = entry.rule.substr(0, entry.rule.find(';'));
        ASSERT_EQ(reason.find("late") == reason.npos ? "" : reason, expected[i].lateness) << cell;
      }
    }
  }

  Backend backend_;
  const lab::StageFolder stage_;
  Random random_;
  Model model_;
  int commits_ = 0;
  std::map<std::string, double> promised_;  // final grades, which only the staff may change
};

TEST(RandomTerms, AThousandAgreeWithTheModel) {
  Term term;
  for (std::uint64_t seed = 1; seed <= 1000 && !HasFailure(); ++seed) {
    SCOPED_TRACE(fmt::format("seed {}", seed));
    RandomTerm<StubbedTerm>(term, seed).play();
  }
}

/// Ann and Bob hand in the same versions of up to six assignments, but Bob adds some more.
TEST(RandomTerms, DoingMoreNeverLowersATotal) {
  constexpr int max_days = 5;
  for (std::uint64_t seed = 1; seed <= 1000 && !HasFailure(); ++seed) {
    Random random(seed, "more");
    const auto below = [&](int bound) { return static_cast<int>(random.below(bound)); };
    plan::Course course{.free_late_days = below(7), .late_penalty = 5.0 * below(12)};
    Records records;
    std::map<std::string, RawScores> scores;

    const auto hand_in = [&](const plan::Assignment& assignment, const plan::Names& students) {
      const Upload upload{std::to_string(random.below(1'000'000'000)),
                          noon(1 + below(max_days + 2))};
      scores[assignment.name].versions[upload.digest + " 1a=20"].points = below(21);
      for (const std::string& student : students) {
        StudentRecord& record = records.assignments[assignment.name][student];
        record.uploads.push_back(upload);
        record.first_seen[upload.digest] = record.collected = noon(28);
      }
    };
    for (int count = 1 + below(6); count > 0; --count) {
      plan::Assignment assignment{.name = std::to_string(count),
                                  .due = noon(1),
                                  .max_late_days = max_days,
                                  .weight = 1.0 + below(12)};
      assignment.stage.parts = {{.id = "1a", .folder = "", .title = "", .points = 20}};
      for (int both = 1 + below(2); both > 0; --both) hand_in(assignment, {"ann", "bob"});
      for (int extra = below(3); extra > 0; --extra) hand_in(assignment, {"bob"});
      course.assignments.push_back(assignment);
    }

    const Gradebook book = make_gradebook(course, records, scores);
    EXPECT_GE(book.rows.at("bob").total.value(), book.rows.at("ann").total.value())
        << "seed " << seed;
    EXPECT_GE(book.rows.at("bob").free_days_left, 0) << "seed " << seed;
  }
}

/// Use --gtest_random_seed to run a different random term.
TEST(RandomTerms, OneWithGitAgreesWithTheModel) {
  Term term;
  RandomTerm<RealTerm>(term, GTEST_FLAG_GET(random_seed)).play();
}

}  // namespace
}  // namespace octet::classroom
