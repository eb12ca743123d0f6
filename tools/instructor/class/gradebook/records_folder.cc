#include "tools/instructor/class/gradebook/records_folder.h"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>
#include <ranges>
#include <tuple>

#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "tools/instructor/class/gradebook/migration.h"
#include "tools/instructor/class/gradebook/record_format.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/instructor/class/submissions/repositories.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/process/parallel.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Loads each NAME.json in `folder`.
template <class Value>
std::map<std::string, Value> load_all(const fs::path& folder, const Renaming& labels) {
  std::map<std::string, Value> all;
  for (const fs::path& file : fs::directory_iterator(folder)) {
    if (file.extension() == ".json") all[file.stem()] = renamed(load<Value>(file), labels);
  }
  return all;
}

/// True if the folder `copy` holds the same submission. Our remarks on it may differ, because they
/// depend on the current starter.
bool is_copy_of(const Attempt& attempt, const fs::path& copy) {
  if (!fs::exists(copy / "notes.json")) return false;
  const auto saved = load<Attempt>(copy / "notes.json");
  const auto is_unchanged = [&](const std::string& file) {
    return try_read_file(copy / "starter" / file) == attempt.files.at(file);
  };
  return saved.own == attempt.own && std::ranges::all_of(attempt.own, is_unchanged) &&
         (saved.ungraded == attempt.ungraded ||
          std::ranges::contains(saved.ungraded, unlisted_files));
}

}  // namespace

RecordsFolder::RecordsFolder(const fs::path& results)
    : folder_(fs::absolute(results) / "_records") {
  if (!fs::exists(results / ".gitignore")) lab::make_private_folder(results);
  for (const char* const name : {"marks", "scores", "uploads"}) create_folder(folder_ / name);
}

void RecordsFolder::migrate() const {
  // Without this file, the next run would take every submission for a new one.
  if (!fs::exists(folder_ / "records.json") && !fs::is_empty(folder_ / "scores"))
    reject_damaged(folder_ / "records.json");

  migrate_records(folder_.parent_path());
  if (fs::exists(folder_ / "records.json") && !fs::exists(folder_ / "roster.json"))
    reject_damaged(folder_ / "roster.json");
}

Records RecordsFolder::read(Roster roster) const {
  const Renaming labels = roster.labels_by_id();

  Records records = renamed(load<Records>(folder_ / "records.json"), labels);
  records.marks = load_all<Marks>(folder_ / "marks", labels);
  records.publications = renamed(load<Publications>(folder_ / "published.json"), labels);
  records.roster = std::move(roster);
  return records;
}

void RecordsFolder::save(const Records& records) const {
  store(folder_ / "records.json", renamed(records, records.roster.ids_by_label()));
}

Roster RecordsFolder::read_roster() const {
  return Roster(load<std::vector<Enrolled>>(folder_ / "roster.json"));
}

void RecordsFolder::save_roster(const Roster& roster) const {
  store(folder_ / "roster.json",
        roster.students() | std::views::values | std::ranges::to<std::vector>());
}

void RecordsFolder::save_publications(const Publications& publications) const {
  store(folder_ / "published.json", renamed(publications, read_roster().ids_by_label()));
}

void RecordsFolder::save_marks(const std::string& assignment, const Marks& marks) const {
  store(folder_ / "marks" / (assignment + ".json"), renamed(marks, read_roster().ids_by_label()));
}

void RecordsFolder::add(const std::string& assignment, const std::vector<Student>& students,
                        plan::Timestamp now) const {
  Records records = read();
  AssignmentRecord& submitted = records.assignments[assignment];
  records.runs[assignment].insert(now);

  for (const Student& student : students) {
    StudentRecord& record = submitted[student.name];
    if (const auto error = run_contained([&] { add_student(student, now, record); }))
      record.problem = *error;
    for (const std::string& remote : student.remotes) records.repositories.try_emplace(remote);
  }
  save(records);
}

std::vector<Student> RecordsFolder::fetch(const std::vector<Student>& students, Budgets& budgets,
                                          Budgets::Duration limit,
                                          const std::function<plan::Timestamp()>& clock) const {
  std::map<std::string, plan::Names> owners;  // by remote
  for (const Student& student : students) {
    for (const std::string& remote : student.remotes) owners[remote].insert(student.name);
  }
  if (owners.empty()) return {};

  Records records = read();
  records.fetches.insert(clock());
  std::mutex mutex;
  plan::Names slow;

  const auto fetch_one = [&](std::size_t i) {
    if (lab::DelayedInterrupt::is_pending()) return;
    const std::string& remote = std::next(owners.begin(), static_cast<std::ptrdiff_t>(i))->first;
    RepositoryRecord& record = records.repositories.at(remote);
    const auto add_snapshot = [&] {
      record.snapshots.push_back(
          take_snapshot(remote, mirror_of(remote), record.snapshots, clock()));
    };

    std::optional<std::string> error;
    if (!budgets.spend(owners.at(remote), limit, [&] { error = run_contained(add_snapshot); })) {
      error = "not fetched in time; check its server, or allow more time with --minutes";
      const std::lock_guard lock(mutex);
      slow.insert(owners.at(remote).begin(), owners.at(remote).end());
    }
    if (!error || !lab::DelayedInterrupt::is_pending()) record.problem = error.value_or("");
  };
  constexpr unsigned fetches_per_core = 4;  // they mostly wait for the network
  lab::parallel_for(owners.size(), fetch_one, fetches_per_core);

  records.fetches.insert(clock());
  save(records);

  std::vector<Student> waiting = students;
  std::erase_if(waiting, [&](const Student& student) { return !slow.contains(student.name); });
  return waiting;
}

Attempt RecordsFolder::open(const Version& version, const lab::StageFolder& stage) const {
  if (version.remote.empty()) return open_upload(version.upload, stage);
  return read_commit(mirror_of(version.remote), version.commit, stage);
}

std::map<std::string, RawScores> RecordsFolder::read_scores() const {
  return load_all<RawScores>(folder_ / "scores", read_roster().labels_by_id());
}

RawScores RecordsFolder::read_scores(const std::string& assignment) const {
  return renamed(load<RawScores>(folder_ / "scores" / (assignment + ".json")),
                 read_roster().labels_by_id());
}

void RecordsFolder::save_scores(const std::string& assignment, const RawScores& scores) const {
  store(folder_ / "scores" / (assignment + ".json"), renamed(scores, read_roster().ids_by_label()));
}

fs::path RecordsFolder::mirror_of(const std::string& remote) const {
  return folder_ / "repositories" / hex_digest(remote);
}

void RecordsFolder::add_student(const Student& student, plan::Timestamp now,
                                StudentRecord& record) const {
  if (!student.remotes.empty()) {
    std::ranges::set_difference(record.remotes, student.remotes,
                                std::inserter(record.former_remotes, record.former_remotes.end()));
    record.remotes = student.remotes;
    record.list = student.list;
  }

  if (student.attempts.empty()) return;
  record.group = student.team;
  if (!student.account.empty()) record.account = student.account;
  record.collected = std::max(record.collected, std::min(now, student.collected));
  record.problem.clear();

  std::vector<Upload> uploads;
  for (const Attempt& attempt : student.attempts) {
    if (attempt.is_readable) {
      uploads.push_back(save_upload(attempt, record.uploads));
      record.first_seen.emplace(uploads.back().digest, now);
    } else {
      record.problem = attempt.problem;
    }
  }

  // If anything is new, all of this run's uploads move to the end, which keeps their order.
  const auto is_known = [&](const Upload& each) {
    return std::ranges::contains(record.uploads, each);
  };
  if (std::ranges::all_of(uploads, is_known)) return;
  for (const Upload& upload : uploads) std::erase(record.uploads, upload);
  std::ranges::move(uploads, std::back_inserter(record.uploads));
}

Upload RecordsFolder::save_upload(const Attempt& attempt,
                                  const std::vector<Upload>& earlier) const {
  std::string contents = attempt.problem + attempt.remarks + attempt.signs;
  for (const std::string& file : attempt.own) contents += file + hex_digest(attempt.files.at(file));
  for (const std::string& file : attempt.ungraded) contents += file;
  Upload upload{hex_digest(contents), attempt.time.value_or(plan::Timestamp()),
                attempt.is_marked_late};

  for (const Upload& known : earlier) {
    if (is_copy_of(attempt, folder_ / "uploads" / known.digest)) upload.digest = known.digest;
  }

  const fs::path copy = folder_ / "uploads" / upload.digest;
  const bool is_saved = fs::exists(copy / "notes.json") &&
                        load<Attempt>(copy / "notes.json").ungraded == attempt.ungraded;
  if (is_saved) return upload;

  // The notes come last, so that they vouch for a complete copy.
  create_folder(copy);
  for (const std::string& file : attempt.own) {
    create_folder((copy / "starter" / file).parent_path());
    replace_file(copy / "starter" / file, attempt.files.at(file), private_file);
  }
  store(copy / "notes.json", attempt);
  return upload;
}

Attempt RecordsFolder::open_upload(const Upload& upload, const lab::StageFolder& stage) const {
  const fs::path copy = folder_ / "uploads" / upload.digest;
  if (!fs::exists(copy / "notes.json")) reject_damaged(copy);
  Attempt attempt = load<Attempt>(copy / "notes.json");
  lab::Submission submission;
  for (const std::string& file : attempt.own) {
    submission.taken.push_back({file, file, read_file(copy / "starter" / file)});
  }

  attempt.files = lab::with_starter_files(submission, stage);
  if (upload.is_marked_late) attempt.remarks += "Canvas marks this submission as late\n";
  return attempt;
}

void claim_for_term(const fs::path& folder, const plan::Course& course) {
  fs::create_directories(folder);
  for (const auto& entry : fs::directory_iterator(folder)) {
    const std::string name = entry.path().filename();
    if (std::ranges::contains(course.assignments, name, &plan::Assignment::name)) continue;
    if (fs::exists(folder / "reasons.csv")) break;
    throw lab::Failure(
        fmt::format("{} contains unrelated files; choose a new folder", folder.string()));
  }
  std::ignore = create_file(folder / "reasons.csv", "", private_file);
}

}  // namespace octet::classroom
