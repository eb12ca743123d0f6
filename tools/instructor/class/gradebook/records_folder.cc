#include "tools/instructor/class/gradebook/records_folder.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <mutex>
#include <nlohmann/json.hpp>

#include "runtime/contains.h"
#include "runtime/read_file.h"
#include "tools/instructor/class/gradebook/old_scores.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/instructor/class/submissions/repositories.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/interrupt.h"
#include "tools/shared/system/parallel.h"

/// Serializes a timestamp as seconds since the Unix epoch.
template <>
struct nlohmann::adl_serializer<octet::plan::Timestamp> {
  static void to_json(json& value, octet::plan::Timestamp time) {
    value = time.time_since_epoch().count();
  }
  static void from_json(const json& value, octet::plan::Timestamp& time) {
    time = octet::plan::Timestamp(std::chrono::seconds(value.get<std::int64_t>()));
  }
};

namespace octet::classroom {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Branch, name, commit)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Snapshot, time, branches, is_rewritten)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RepositoryRecord, snapshots, problem)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Upload, digest, time, is_marked_late)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StudentRecord, remotes, uploads, first_seen, group, collected,
                                   problem)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Mark, points, late_days, comment, problem, time)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Records, repositories, assignments, fetches, runs)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(RawScore, points, is_upper_bound, problem, commit,
                                                file, remarks, needs_review, warning)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Commit, hash, authored, snapshot)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(History, commits, snapshots)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(RawScores, versions, histories, unfinished, slow,
                                                grader, safety_cap)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Attempt, own, replaced, remarks, signs, problem,
                                                doubts)

namespace {

namespace fs = std::filesystem;

[[noreturn]] void reject_damaged(const fs::path& file) {
  throw lab::Failure(fmt::format("{} is damaged; restore it from a backup", file.string()));
}

template <class Value>
Value load(const fs::path& file) try {
  return nlohmann::json::parse(try_read_file(file).value_or("")).get<Value>();
} catch (const nlohmann::json::exception&) {
  reject_damaged(file);
}

/// Reads a file from version 5.2 or earlier, which also lists the versions without a result.
RawScores old_scores_in(const nlohmann::json& json) {
  auto scores = json.get<RawScores>();
  std::erase_if(scores.versions, [&](const auto& version) {
    return !json.at("versions").at(version.first).value("has_result", true);
  });
  return scores;
}

/// Loads each NAME.json in `folder`.
template <class Value>
std::map<std::string, Value> load_all(const fs::path& folder) {
  std::map<std::string, Value> all;
  for (const fs::directory_entry& file : fs::directory_iterator(folder)) {
    if (file.path().extension() == ".json") all[file.path().stem()] = load<Value>(file);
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
  return saved.own == attempt.own && saved.doubts == attempt.doubts &&
         std::ranges::all_of(attempt.own, is_unchanged);
}

}  // namespace

RecordsFolder::RecordsFolder(const fs::path& results)
    : folder_(fs::absolute(results) / "_records") {
  fs::create_directories(folder_ / "scores");
  fs::create_directories(folder_ / "marks");
}

Records RecordsFolder::read() const {
  const bool is_new = !fs::exists(folder_ / "records.json") && fs::is_empty(folder_ / "scores");
  Records records = is_new ? Records() : load<Records>(folder_ / "records.json");
  records.marks = load_all<Marks>(folder_ / "marks");
  return records;
}

void RecordsFolder::add_marks(const std::string& assignment, const Marks& marks) const {
  Marks all = marks;
  all.merge(read().marks[assignment]);
  replace_json(folder_ / "marks" / (assignment + ".json"), all);
}

void RecordsFolder::add(const std::string& assignment, const std::vector<Student>& students,
                        plan::Timestamp now) const {
  Records records = read();
  AssignmentRecord& submitted = records.assignments[assignment];
  records.runs[assignment].insert(now);

  for (const Student& student : students) {
    if (auto known = submitted.extract(student.name)) {
      if (known.key() != student.name)
        fmt::print(stderr, "{} is now spelled {}\n", known.key(), student.name);
      submitted[student.name] = std::move(known.mapped());
    }

    StudentRecord& record = submitted[student.name];
    if (const auto error = run_contained([&] { add_student(student, now, record); }))
      record.problem = *error;
    for (const std::string& remote : student.remotes) records.repositories.try_emplace(remote);
  }
  replace_json(folder_ / "records.json", records);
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
  replace_json(folder_ / "records.json", records);

  std::vector<Student> waiting = students;
  std::erase_if(waiting, [&](const Student& student) { return !slow.contains(student.name); });
  return waiting;
}

Attempt RecordsFolder::open(const Version& version, const lab::StageFolder& stage) const {
  if (version.remote.empty()) return open_upload(version.upload, stage);
  return read_commit(mirror_of(version.remote), version.commit, stage);
}

std::map<std::string, RawScores> RecordsFolder::read_scores() const {
  std::map<std::string, RawScores> all;
  for (const auto& [name, json] : load_all<nlohmann::json>(folder_ / "scores")) {
    try {
      all[name] = json.contains("histories") ? json.get<RawScores>()
                                             : with_histories(old_scores_in(json), read());
    } catch (const nlohmann::json::exception&) {
      reject_damaged(folder_ / "scores" / (name + ".json"));
    }
  }
  return all;
}

void RecordsFolder::save_scores(const std::string& assignment, const RawScores& scores) const {
  replace_json(folder_ / "scores" / (assignment + ".json"), scores);
}

fs::path RecordsFolder::mirror_of(const std::string& remote) const {
  return folder_ / "repositories" / hex_digest(remote);
}

void RecordsFolder::add_student(const Student& student, plan::Timestamp now,
                                StudentRecord& record) const {
  if (!student.remotes.empty()) {
    if (!std::ranges::includes(student.remotes, record.remotes)) {
      fmt::print(stderr,
                 "{}'s repository URL has changed, so snapshots of the old one no longer count\n",
                 student.name);
    }
    record.remotes = student.remotes;
  }

  if (student.attempts.empty()) return;
  record.group = student.team;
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
  const auto is_known = [&](const Upload& each) { return contains(record.uploads, each); };
  if (std::ranges::all_of(uploads, is_known)) return;
  for (const Upload& upload : uploads) std::erase(record.uploads, upload);
  std::ranges::move(uploads, std::back_inserter(record.uploads));
}

Upload RecordsFolder::save_upload(const Attempt& attempt,
                                  const std::vector<Upload>& earlier) const {
  std::string contents = attempt.problem + attempt.remarks + attempt.signs;
  for (const std::string& file : attempt.own) contents += file + hex_digest(attempt.files.at(file));
  for (const auto& [folder, doubt] : attempt.doubts) contents += folder + doubt;
  Upload upload{hex_digest(contents), attempt.time.value_or(plan::Timestamp()),
                attempt.is_marked_late};

  for (const Upload& known : earlier) {
    if (is_copy_of(attempt, folder_ / "uploads" / known.digest)) upload.digest = known.digest;
  }

  const fs::path copy = folder_ / "uploads" / upload.digest;
  if (fs::exists(copy / "notes.json")) return upload;

  fs::create_directories(copy);
  for (const std::string& file : attempt.own) {
    lab::write_with_folders(copy / "starter" / file, attempt.files.at(file));
  }
  replace_json(copy / "notes.json", attempt);
  return upload;
}

Attempt RecordsFolder::open_upload(const Upload& upload, const lab::StageFolder& stage) const {
  const fs::path copy = folder_ / "uploads" / upload.digest;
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
    if (contains(course.assignments, name, &plan::Assignment::name)) continue;
    if (fs::exists(folder / "reasons.csv")) break;
    throw lab::Failure(
        fmt::format("{} contains unrelated files; choose a new folder", folder.string()));
  }
  std::ofstream(folder / "reasons.csv", std::ios::app).close();
}

}  // namespace octet::classroom
