#include "tools/instructor/class/gradebook/versions.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/text/count_of.h"

namespace octet::classroom {
namespace {

int late_days_at(plan::Timestamp time, const TeamWork& work) {
  return static_cast<int>(std::ranges::lower_bound(work.cutoffs, time) - work.cutoffs.begin());
}

/// How long after a cutoff a snapshot still proves that work was in time. A scheduled one needs a
/// while to reach every repository (docs/teach/submissions.md, "Dates").
constexpr std::chrono::hours snapshot_grace(1);

/// Classifies the evidence that work first observed at `seen` already existed at `cutoff`. `runs`
/// are the times at which we collected the class's work.
Evidence evidence_for(plan::Timestamp cutoff, plan::Timestamp seen, const TeamWork& work,
                      const std::set<plan::Timestamp>& runs) {
  if (seen - snapshot_grace <= cutoff) return Evidence::observed;
  const auto first = runs.lower_bound(work.cutoffs.front());
  const bool is_first_run = first != runs.end() && seen - snapshot_grace <= *first;
  return is_first_run ? Evidence::first_run : Evidence::none;
}

/// Returns the commit's date, corrected to lie between the last snapshot without it and the first
/// one with it.
plan::Timestamp plausible_date(const Commit& commit, const std::vector<Snapshot>& snapshots) {
  plan::Timestamp date = commit.authored;
  if (commit.snapshot > 0)
    date = std::max(date, snapshots[commit.snapshot - 1].time + std::chrono::seconds(1));
  return std::min(date, snapshots[commit.snapshot].time);
}

void add_commits(const std::string& remote, const History& history,
                 const plan::Assignment& assignment, const Records& records, TeamWork& work) {
  const std::vector<Snapshot>& snapshots = records.repositories.at(remote).snapshots;
  std::set<plan::Timestamp> runs = records.runs.at(assignment.name);
  runs.insert(records.fetches.begin(), records.fetches.end());

  for (const Commit& commit : history.commits) {
    Version version{.id = commit.hash,
                    .late_days = late_days_at(plausible_date(commit, snapshots), work),
                    .remote = remote,
                    .commit = commit.hash,
                    .claimed_late_days = late_days_at(commit.authored, work),
                    .committed = commit.committed,
                    .seen = snapshots[commit.snapshot].time};
    if (version.late_days > assignment.max_late_days) {
      work.late_commit = commit.hash;
      continue;
    }

    version.evidence = evidence_for(work.cutoffs[version.late_days], version.seen, work, runs);
    work.versions.push_back(version);
    if (version.evidence != Evidence::none) continue;

    version.late_days = late_days_at(version.seen - snapshot_grace, work);
    version.claimed_late_days = version.late_days;
    version.evidence = Evidence::observed;
    if (version.late_days <= assignment.max_late_days) work.versions.push_back(version);
  }
}

void add_repository(const std::string& remote, const plan::Assignment& assignment,
                    const Records& records, const RawScores& scores, TeamWork& work) {
  const auto& [snapshots, problem] = records.repositories.at(remote);
  const auto history = scores.histories.find(remote);
  if (history != scores.histories.end() && history->second.snapshots <= snapshots.size()) {
    const std::size_t covered = snapshots_covered(history->second, snapshots);
    work.known_until =
        std::min(work.known_until, covered == 0 ? plan::Timestamp() : snapshots[covered - 1].time);
    add_commits(remote, history->second, assignment, records, work);
  } else {
    work.known_until = {};
    work.problem = why_stale(assignment);
  }

  const plan::Timestamp fetched = snapshots.empty() ? plan::Timestamp() : snapshots.back().time;
  if (!problem.empty() && fetched < assignment.due) {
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
}

bool was_listed_for_others(const std::string& remote, const plan::Team& team,
                           const Records& records) {
  for (const auto& [assignment, submitted] : records.assignments) {
    for (const auto& [name, record] : submitted) {
      const bool has_it = record.remotes.contains(remote) || record.former_remotes.contains(remote);
      if (has_it && !team.contains(name)) return true;
    }
  }
  return false;
}

/// A URL that a classmate has had too was probably listed by mistake, so it only dates the commits
/// that she still has.
void add_former_repository(const std::string& remote, const plan::Assignment& assignment,
                           const Records& records, const RawScores& scores, TeamWork& work) {
  if (!scores.histories.contains(remote)) return;
  History history = scores.histories.at(remote);
  if (was_listed_for_others(remote, work.team, records)) {
    std::erase_if(history.commits, [&](const Commit& commit) {
      return !std::ranges::contains(work.versions, commit.hash, &Version::commit);
    });
  }
  add_commits(remote, history, assignment, records, work);
}

void keep_earliest_sightings(std::vector<Version>& commits) {
  std::map<std::string, plan::Timestamp> earliest;
  for (const Version& version : commits) {
    plan::Timestamp& seen = earliest.emplace(version.commit, version.seen).first->second;
    seen = std::min(seen, version.seen);
  }
  std::erase_if(commits, [&](const Version& each) { return each.seen > earliest.at(each.commit); });
}

std::string absence_in(const TeamWork& work) {
  if (!work.late_commit.empty())
    return fmt::format("the work arrived too late to count (commit {:.10})", work.late_commit);
  if (!work.remotes.empty()) return "the repository has no work on this assignment";
  return work.versions.empty() ? "we have neither an upload nor a repository"
                               : "the upload has no work on this assignment";
}

}  // namespace

std::size_t snapshots_covered(const History& history, const std::vector<Snapshot>& snapshots) {
  std::size_t count = history.snapshots;
  while (count > 0 && count < snapshots.size() &&
         snapshots[count].branches == snapshots[count - 1].branches)
    ++count;
  return count;
}

plan::Team whole_team(const std::string& student, const plan::Assignment& assignment,
                      const Records& records) {
  const AssignmentRecord& submitted = records.assignments.at(assignment.name);
  plan::Team team = {student};
  for (plan::Team known; known != team;) {
    known = team;
    for (const std::string& member : known) {
      team.merge(assignment.team_of(member));
      if (!submitted.contains(member)) continue;
      for (const std::string& name : submitted.at(member).group) {
        if (submitted.contains(name) && submitted.at(name).group.contains(member))
          team.insert(name);
      }
    }
  }
  return team;
}

Remotes remotes_of(const plan::Team& team, const plan::Assignment& assignment,
                   const Records& records) {
  Remotes remotes;
  for (const auto& [name, submitted] : records.assignments) {
    for (const std::string& member : team) {
      if (!submitted.contains(member)) continue;
      if (name == assignment.name) remotes.current.insert_range(submitted.at(member).remotes);
      remotes.all.insert_range(submitted.at(member).remotes);
      remotes.all.insert_range(submitted.at(member).former_remotes);
    }
  }
  return remotes.current.empty() ? Remotes() : remotes;
}

TeamWork work_of(const std::string& student, const plan::Assignment& assignment,
                 const Records& records, const RawScores& scores) {
  const AssignmentRecord& submitted = records.assignments.at(assignment.name);
  TeamWork work{.team = whole_team(student, assignment, records)};
  work.cutoffs = assignment.cutoffs_for(work.team);
  work.class_collected = scores.collected;
  work.is_excused = assignment.excused.contains(student);
  work.publication = publication_of(student, assignment, records);

  std::vector<Version> uploads;
  for (const std::string& member : work.team) {
    if (!submitted.contains(member)) continue;
    const StudentRecord& record = submitted.at(member);
    work.known_until = std::max(work.known_until, record.collected);
    if (!record.problem.empty()) work.problem = record.problem;
    for (const Upload& upload : record.uploads) {
      Version& version =
          uploads.emplace_back(Version{.id = upload.digest, .uploader = member, .upload = upload});
      version.late_days = late_days_at(upload.time, work);
      version.seen = record.first_seen.at(upload.digest);
      if (!version.is_undated()) continue;
      version.evidence =
          evidence_for(work.cutoffs.front(), version.seen, work, records.runs.at(assignment.name));
    }
  }

  const Remotes remotes = remotes_of(work.team, assignment, records);
  work.remotes = remotes.current;
  if (!remotes.current.empty()) work.known_until = plan::Timestamp::max();
  if (!records.fetches.empty()) work.last_fetch = *records.fetches.rbegin();
  for (const std::string& remote : remotes.current)
    add_repository(remote, assignment, records, scores, work);
  for (const std::string& remote : remotes.all) {
    if (!remotes.current.contains(remote))
      add_former_repository(remote, assignment, records, scores, work);
  }
  keep_earliest_sightings(work.versions);

  if (scores.unfinished.contains(student)) work.problem = scores.unfinished.at(student);
  if (!assignment.has_deadline()) work.known_until = plan::Timestamp::max();

  std::ranges::move(uploads, std::back_inserter(work.versions));
  for (const lab::Part& part : assignment.stage.parts) {
    for (Version& version : work.versions)
      version.id += fmt::format(" {}={}", part.id, part.points);
  }
  work.absence = absence_in(work);
  return work;
}

plan::ByStudent<TeamWork> work_of_class(const plan::Assignment& assignment, const Records& records,
                                        const RawScores& scores) {
  // Everyone has the commits of our releases, but those earn no points.
  plan::ByStudent<TeamWork> all;
  std::map<std::string, plan::Names> owners;  // by Version::id
  for (const auto& [student, enrolled] : records.roster.students()) {
    all[student] = work_of(student, assignment, records, scores);
    for (const Version& version : all[student].versions) {
      const auto score = scores.versions.find(version.id);
      if (score != scores.versions.end() && !score->second.is_upper_bound &&
          score->second.points > 0)
        owners[version.id].insert(student);
    }
  }

  for (const auto& [id, students] : owners) {
    for (const std::string& student : students) {
      plan::Names& others = all[student].shares_with;
      std::ranges::set_difference(students, assignment.team_of(student),
                                  std::inserter(others, others.end()));
    }
  }
  return all;
}

plan::Timestamp last_collection(const std::string& assignment, const Records& records) {
  plan::Timestamp latest;
  for (const auto& [name, record] : records.assignments.at(assignment)) {
    latest = std::max(latest, record.collected);
    if (!record.remotes.empty()) latest = std::max(latest, *records.runs.at(assignment).rbegin());
  }
  return latest;
}

Publication publication_of(const std::string& student, const plan::Assignment& assignment,
                           const Records& records) {
  const auto all = records.publications.find(assignment.name);
  if (all == records.publications.end() || !all->second.contains(student)) return {};
  return all->second.at(student);
}

std::string first_seen(const Version& version, const TeamWork& work, const plan::TimeZone& zone) {
  const auto delay = version.seen - std::min(version.seen, work.cutoffs.front());
  const auto hours = static_cast<std::size_t>(delay / std::chrono::hours(1));
  return fmt::format("first seen {}, {} after the deadline", zone.to_text(version.seen),
                     hours < 48 ? count_of(hours, "hour") : count_of(hours / 24, "day"));
}

std::string why_stale(const plan::Assignment& assignment) {
  return fmt::format("stale, because the course file or the submission changed; grade {} again",
                     assignment.name);
}

plan::Names students_of(const plan::Course& course, const Records& records) {
  plan::Names students;
  for (const auto& [label, student] : records.roster.students()) {
    if (!course.dropped.contains(label)) students.insert(label);
  }
  return students;
}

}  // namespace octet::classroom
