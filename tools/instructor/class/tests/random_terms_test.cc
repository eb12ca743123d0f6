#include <gtest/gtest.h>

#include "runtime/random.h"
#include "tools/instructor/class/gradebook/gradebook.h"
#include "tools/instructor/class/tests/term.h"
#include "tools/instructor/class/tests/term_backends.h"
#include "tools/instructor/class/tests/term_model.h"

namespace octet::classroom {
namespace {

enum class Decision { deadline, extension, team, late_policy, mail, accept };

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
    close_everything();
  }

 private:
  int below(int bound) { return static_cast<int>(random_.below(bound)); }

  void step(const std::string& student) {
    const std::string name = below(2) == 0 ? "a" : "b";
    if (below(2) == 0) model_.hour += 24 - model_.hour % 24;  // cron runs at midnight
    if (!model_.unreachable.erase(student) && below(3) == 0) model_.unreachable.insert(student);

    const int event = below(14);
    if (event < 6) {
      run(name, {student, everybody[below(3)]}, static_cast<Run>(event % 3));
    } else if (event == 6) {
      grade_everything(Run::complete);
    } else if (event == 13) {
      close_everything();
    } else {
      promised_.clear();  // a decision by the staff can change final grades
      decide(static_cast<Decision>(event - 7), student, name);
    }
  }

  void decide(Decision decision, const std::string& student, const std::string& name) {
    Model::Homework& work = model_.homework.at(name);
    const bool is_about_dates = decision == Decision::deadline || decision == Decision::extension;
    if (!is_about_dates && decision != Decision::accept) highest_totals_.clear();

    switch (decision) {
      case Decision::deadline:
        change_day(work.due_day, 3 + below(6));
        break;
      case Decision::extension:
        change_day(work.extra_days[student], below(7));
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

  void change_day(int& day, int changed) {
    if (changed < day) highest_totals_.clear();
    day = changed;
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
    ModelHistory& history = model_.repositories[student];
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

    // Work that turns up after a closing puts its student back on the list.
    if (model_.unreachable.empty() || how == Run::closing)
      may_reopen_ = !model_.unreachable.empty();
    compare(/*is_up_to_date=*/true);
  }

  void close_everything() {
    grade_everything(Run::complete);
    has_closed_ = model_.is_closed = true;
    grade_everything(Run::closing);
    model_.is_closed = false;
  }

  /// Returns the model's entry. After a closing, later events may or may not have raised
  /// new questions, so a final grade then has to be one that closing would give.
  Model::Result expectation(const std::string& student, std::size_t column,
                            const GradebookEntry& entry) {
    const bool may_be_confirmed = has_closed_ && entry.status == Status::final;
    const bool is_closed = std::exchange(model_.is_closed, model_.is_closed || may_be_confirmed);
    Model::Result result = model_.row(student).at(column);
    model_.is_closed = is_closed;
    return result;
  }

  /// Between complete runs, a grade is allowed to lag behind the model as long as it isn't final.
  void compare(bool is_up_to_date) {
    const plan::Course course = course_of(model_, stage_);
    const Gradebook book = backend_.gradebook(course);
    for (const std::string& student : everybody) {
      if (const std::optional<double> total = book.rows.at(student).total) {
        ASSERT_GE(*total, highest_totals_[student]) << student << " at hour " << model_.hour;
        highest_totals_[student] = *total;
      }

      for (std::size_t i = 0; i < course.assignments.size(); ++i) {
        const GradebookEntry& entry = book.rows.at(student).entries.at(i);
        const Model::Result expected = expectation(student, i, entry);
        const std::string cell = student + " in " + course.assignments[i].name;
        if (entry.status == Status::final && !may_reopen_) promised_.emplace(cell, *entry.points);

        if (!is_up_to_date && !promised_.contains(cell)) continue;
        ASSERT_TRUE(entry.status == expected.status && entry.points == expected.points)
            << fmt::format(
                   "at hour {}, {} is {} with {} points ({}), but the model says {} with {}",
                   model_.hour, cell, to_text(entry.status), entry.points.value_or(0),
                   entry.explanation(), to_text(expected.status), expected.points.value_or(0));

        ASSERT_TRUE(!promised_.contains(cell) || entry.points == promised_[cell])
            << "the final grade of " << cell << " changed at hour " << model_.hour;

        if (!is_up_to_date) continue;
        const std::string reason = entry.rule.substr(0, entry.rule.find(';'));
        ASSERT_EQ(reason.find("late") == reason.npos ? "" : reason, expected.lateness) << cell;
      }
    }
  }

  Backend backend_;
  const lab::StageFolder stage_;
  Random random_;
  Model model_;
  int commits_ = 0;
  bool has_closed_ = false;
  bool may_reopen_ = false;  // a repository was unreachable then, and hasn't been graded since
  std::map<std::string, double> promised_;  // final grades, which only the staff may change

  /// Neither another commit, nor a force push, nor a later deadline may lower these.
  std::map<std::string, double> highest_totals_;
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
    for (const char* const student : {"ann", "bob"}) records.roster.add({student});
    std::map<std::string, RawScores> scores;

    const auto hand_in = [&](const plan::Assignment& assignment, const plan::Names& students) {
      const std::uint64_t work = random.below(1'000'000'000);
      const plan::Timestamp time = noon(1 + below(max_days + 2));
      const int points = below(21);
      for (const std::string& student : students) {
        const Upload upload{fmt::format("{}{}", student, work), time};
        scores[assignment.name].versions[upload.digest + " 1a=20"].points = points;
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
