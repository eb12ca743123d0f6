#pragma once

#include <algorithm>

#include "tools/instructor/class/gradebook/gradebook.h"
#include "tools/instructor/class/gradebook/publication.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/tests/term.h"
#include "tools/instructor/class/tests/term_model.h"

/// Two ways to apply the events of a random term to the gradebook.
namespace octet::classroom {

enum class Run { complete, interrupted, machine_fault, from_scratch, closing };

/// Backend that stores the records in memory and fakes git and the grader.
class StubbedTerm {
 public:
  explicit StubbedTerm(const Term& /*term*/) {
    for (const std::string& student : everybody) records_.roster.add({student});
  }

  std::string push(const std::string& student, const ModelHistory& history, bool /*amends*/) {
    histories_[tips_[student] = std::to_string(history.back().id)] = history;
    return tips_[student];
  }

  void mail(const std::string& student, const std::string& name, int points) {
    const std::string digest = fmt::format("{}.0", points);  // unlike any commit's hash
    records_.assignments[name][student].uploads = {{digest}};
    records_.assignments[name][student].first_seen[digest] = {};
  }

  void run(const plan::Course& course, const std::string& name, const plan::Team& listed,
           const std::set<std::string>& unreachable, plan::Timestamp now, Run how) {
    if (how == Run::closing) {
      note_shown(gradebook(course), name, records_.publications);
      confirm_shown(name, records_.publications, now);
    }

    for (const std::string& student : listed) {
      records_.assignments[name][student].remotes = {student};
      records_.runs[name].insert(now);
      records_.fetches.insert(now);
      records_.repositories[student].problem = unreachable.contains(student) ? "not fetched" : "";
      if (unreachable.contains(student)) continue;
      std::vector<Snapshot>& all = records_.repositories[student].snapshots;
      const int old = std::stoi(all.empty() ? tips_[student] : all.back().branches[0].commit);
      const bool is_kept = std::ranges::contains(histories_[tips_[student]], old, &ModelCommit::id);
      all.push_back({now, {{"main", tips_[student]}}, !is_kept});
    }

    if (how == Run::interrupted) return;
    if (how == Run::from_scratch) scores_.erase(name);
    scores_[name].collected = now;
    for (const std::string& student : everybody)
      scores_[name].histories[student] = history_of(student);
    if (how == Run::machine_fault) return;
    for (const std::string& student : everybody) grade(student, course.assignment(name));
  }

  Gradebook gradebook(const plan::Course& course) {
    return make_gradebook(course, records_, scores_);
  }

 private:
  History history_of(const std::string& student) {
    const std::vector<Snapshot>& snapshots = records_.repositories[student].snapshots;
    History history{.snapshots = snapshots.size()};
    std::set<int> known;
    for (std::size_t i = 0; i < snapshots.size(); ++i) {
      for (const ModelCommit& commit : histories_[snapshots[i].branches[0].commit]) {
        if (!known.insert(commit.id).second) continue;
        history.commits.push_back({std::to_string(commit.id), time_of(commit.claimed_hour), i});
      }
    }
    return history;
  }

  /// Learns as little as possible: of a commit that doesn't beat its rival, only that it doesn't.
  void grade(const std::string& student, const plan::Assignment& assignment) {
    RawScores& scores = scores_[assignment.name];
    const TeamWork work = work_of(student, assignment, records_, scores);
    while (true) {
      const Standings standings(assignment, student, work, scores.versions);
      const std::vector<const Version*> ungraded = standings.ungraded();
      if (ungraded.empty()) return;

      const Version& next = *ungraded.front();
      const double points = next.remote.empty() ? std::stod(next.upload.digest)
                                                : histories_[next.commit].back().points;
      const Version* const rival = standings.rival_of(next);
      const double to_beat = rival ? standings.score_of(*rival)->points : -1;
      const bool is_beaten = !next.remote.empty() && points <= to_beat;
      scores.versions[next.id] = {.points = is_beaten ? to_beat : points,
                                  .is_upper_bound = is_beaten,
                                  .has_work = points > 0};
    }
  }

  std::map<std::string, std::string> tips_;
  std::map<std::string, ModelHistory> histories_;  // by tip commit
  Records records_;
  std::map<std::string, RawScores> scores_;
};

/// Backend that uses real git repositories, files and grade_class().
class RealTerm {
 public:
  explicit RealTerm(Term& term) : term_(term) {}

  std::string push(const std::string& student, const ModelHistory& history, bool amends) {
    for (const char* part : {"1a", "1b"}) term_.solve(student, part, history.back().points);
    write_with_folders(term_.path(student) / ".notes", std::to_string(history.back().id));
    return term_.commit(student, time_of(history.back().claimed_hour), amends);
  }

  void mail(const std::string& student, const std::string& name, int points) {
    term_.solve("mail/" + student, "1" + name, points);
  }

  void run(const plan::Course& course, const std::string& name, const plan::Team& listed,
           const std::set<std::string>& unreachable, plan::Timestamp now, Run how) {
    Job job = term_.job(course, name, listed, now);
    job.snapshot_only = how == Run::interrupted;
    job.closes = how == Run::closing;
    if (how == Run::from_scratch) fs::remove_all(job.out());

    for (const std::string& each : unreachable)
      fs::rename(term_.path(each), term_.path(each + "~"));
    try {
      if (how == Run::machine_fault) {
        grade_class(term_.project(), job);
      } else {
        term_.accept(job);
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

}  // namespace octet::classroom
