#include "tools/instructor/class/gradebook/versions.h"

#include <fmt/format.h>

#include <algorithm>

namespace octet::classroom {
namespace {

bool overlap(const std::set<std::string>& one, const std::set<std::string>& other) {
  return std::ranges::any_of(one, [&](const std::string& each) { return other.contains(each); });
}

/// Returns the transitive closure of partnerships from the course file and platform groups. Sharing
/// a repository doesn't make a team, because anyone can hand in a classmate's URL.
plan::Team whole_team(const std::string& student, const plan::Assignment& assignment,
                      const AssignmentRecord& submitted) {
  plan::Team team = {student};
  for (plan::Team known; known != team;) {
    known = team;
    for (const std::string& member : known) {
      team.merge(assignment.team_of(member));
      if (!submitted.contains(member)) continue;
      const StudentRecord& own = submitted.at(member);
      for (const auto& [name, other] : submitted) {
        if (own.group.contains(name) && other.group.contains(member)) team.insert(name);
      }
    }
  }
  return team;
}

int late_days_at(plan::Timestamp time, const TeamWork& work) {
  return static_cast<int>(std::ranges::lower_bound(work.cutoffs, time) - work.cutoffs.begin());
}

/// Classifies the evidence that work first observed at `seen` already existed at `cutoff`. `runs`
/// are the times at which we collected the class's work.
Evidence evidence_for(plan::Timestamp cutoff, plan::Timestamp seen,
                      const plan::Assignment& assignment, const std::set<plan::Timestamp>& runs) {
  // A scheduled snapshot needs some time to reach every repository (docs/GRADING.md, "Dates").
  constexpr std::chrono::hours grace(1);
  if (seen - grace <= cutoff) return Evidence::observed;
  const auto first = runs.lower_bound(assignment.due);
  return first != runs.end() && seen - grace <= *first ? Evidence::first_run : Evidence::none;
}

void add_commits(const std::string& remote, const plan::Assignment& assignment,
                 const Records& records, TeamWork& work) {
  const std::vector<Snapshot>& snapshots = records.repositories.at(remote).snapshots;
  std::set<plan::Timestamp> runs = records.runs.at(assignment.name);
  runs.insert(records.fetches.begin(), records.fetches.end());

  std::size_t at = 0;
  for (const plan::Timestamp cutoff : work.cutoffs) {
    const auto evidence = [&](std::size_t i) {
      return evidence_for(cutoff, snapshots[i].time, assignment, runs);
    };
    const auto add = [&](std::size_t i) {
      std::string id = std::to_string(cutoff.time_since_epoch().count()) + " " + remote;
      for (const Branch& branch : snapshots[i].branches) id += " " + branch.commit;
      work.versions.push_back({.id = id,
                               .late_days = late_days_at(cutoff, work),
                               .evidence = evidence(i),
                               .remote = remote,
                               .snapshot = i,
                               .cutoff = cutoff,
                               .seen = snapshots[i].time});
    };

    // An earlier snapshot still counts if the next one has lost its commits or can't be trusted.
    for (; at + 1 < snapshots.size() && snapshots[at].time < cutoff; ++at) {
      if (snapshots[at + 1].is_rewritten || evidence(at + 1) == Evidence::none) add(at);
    }
    add(at);
    if (snapshots[at].time < cutoff) return;
  }
}

void add_repository(const std::string& remote, const plan::Assignment& assignment,
                    const Records& records, TeamWork& work) {
  const auto& [snapshots, problem] = records.repositories.at(remote);
  const plan::Timestamp fetched = snapshots.empty() ? plan::Timestamp() : snapshots.back().time;
  work.known_until = std::min(work.known_until, fetched);

  if (!problem.empty() && fetched < work.cutoffs.front()) {
    work.problem = problem;
  } else if (!problem.empty()) {
    work.warnings.push_back(fmt::format("our snapshot of {} counts, because the repository was {}",
                                        assignment.zone.to_text(fetched), problem));
  }

  const auto rewrite =
      std::ranges::find_if(snapshots.rbegin(), snapshots.rend(), &Snapshot::is_rewritten);
  if (rewrite != snapshots.rend()) {
    work.warnings.push_back(fmt::format("the history was rewritten after our snapshot of {}",
                                        assignment.zone.to_text(std::next(rewrite)->time)));
  }

  if (!snapshots.empty()) add_commits(remote, assignment, records, work);
}

/// For a student without a submission, returns the time up to which we are sure that she submitted
/// nothing. This is when the class's uploads were last collected. If she uses a git repository, we
/// return the epoch instead, because we might simply not have fetched it.
plan::Timestamp absent_until(const std::string& student, const AssignmentRecord& submitted,
                             const Records& records) {
  for (const auto& [name, other] : records.assignments) {
    if (other.contains(student) && !other.at(student).remotes.empty()) return {};
  }
  plan::Timestamp latest;
  for (const auto& [name, record] : submitted) latest = std::max(latest, record.collected);
  return latest;
}

}  // namespace

TeamWork work_of(const std::string& student, const plan::Assignment& assignment,
                 const Records& records) {
  const AssignmentRecord& submitted = records.assignments.at(assignment.name);
  TeamWork work{.team = whole_team(student, assignment, submitted)};
  work.cutoffs = assignment.cutoffs_for(work.team);

  std::set<std::string> remotes;
  std::vector<Version> uploads;
  for (const std::string& member : work.team) {
    if (!submitted.contains(member)) continue;
    const StudentRecord& record = submitted.at(member);
    remotes.insert(record.remotes.begin(), record.remotes.end());
    work.known_until = std::max(work.known_until, record.collected);
    if (!record.problem.empty()) work.problem = record.problem;
    for (const Upload& upload : record.uploads) {
      Version& version =
          uploads.emplace_back(Version{.id = upload.digest, .uploader = member, .upload = upload});
      version.late_days = late_days_at(upload.time, work);
      version.seen = record.first_seen.at(upload.digest);
      if (!version.is_undated()) continue;
      version.evidence = evidence_for(work.cutoffs.front(), version.seen, assignment,
                                      records.runs.at(assignment.name));
    }
  }

  if (!remotes.empty()) {
    work.known_until = plan::Timestamp::max();
  } else if (uploads.empty()) {
    work.known_until = absent_until(student, submitted, records);
  }
  for (const std::string& remote : remotes) add_repository(remote, assignment, records, work);
  if (!assignment.has_deadline()) work.known_until = plan::Timestamp::max();

  if (work.team.size() > assignment.team_of(student).size())
    work.warnings.emplace_back(
        "shares a submission with someone outside her team in the course file");
  for (const auto& [name, other] : submitted) {
    if (work.team.contains(name) || !overlap(remotes, other.remotes)) continue;
    work.warnings.push_back(
        fmt::format("has the same repository as {}, who is not a declared partner", name));
  }

  std::ranges::move(uploads, std::back_inserter(work.versions));
  for (const lab::Part& part : assignment.stage.parts) {
    for (Version& version : work.versions)
      version.id += fmt::format(" {}={}", part.id, part.points);
  }
  return work;
}

plan::Names students_of(const plan::Course& course, const Records& records) {
  plan::Names students, partners;
  for (const plan::Assignment& assignment : course.assignments) {
    if (!records.assignments.contains(assignment.name)) continue;
    for (const auto& [name, record] : records.assignments.at(assignment.name)) {
      students.erase(name);  // use the latest spelling
      students.insert(name);
      partners.merge(assignment.team_of(name));
    }
  }

  students.merge(partners);
  for (const plan::Assignment& assignment : course.assignments) {
    if (!records.marks.contains(assignment.name)) continue;
    for (const auto& [name, mark] : records.marks.at(assignment.name)) students.insert(name);
  }

  for (const std::string& name : course.dropped) students.erase(name);
  return students;
}

}  // namespace octet::classroom
