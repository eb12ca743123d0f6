#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/versions.h"
#include "tools/instructor/class/grading/budgets.h"
#include "tools/instructor/class/submissions/handed_in.h"

namespace octet::classroom {

/// Stores the records and a copy of every submission under `_records/` in the results folder:
///
///     roster.json           the students, by whose IDs all other files are keyed
///     course.yaml           the course file as the staff has last accepted it
///     published.json        the Publications, which include the final grades
///     records.json          the Records, replaced atomically once the submissions are saved
///     repositories/DIGEST/  a bare repository with the commits of all snapshots
///     uploads/DIGEST/       the files of an upload
///     scores/NAME.json      the RawScores of an assignment
///     marks/NAME.json       the Marks of an exam, or of an assignment that is graded by hand
///
/// Every function throws lab::Failure if a file is corrupt or cannot be written.
class RecordsFolder {
 public:
  /// Makes `results` private when it first gets such a folder.
  explicit RecordsFolder(const std::filesystem::path& results);

  /// Callers have to lock this file before updating the records or the gradebook.
  std::filesystem::path lock_file() const { return folder_ / "lock"; }

  /// Call this first in each run (migration.h).
  void migrate() const;

  Records read() const { return read(read_roster()); }

  /// Labels the students as `roster` does, which may have changes that aren't saved yet.
  Records read(Roster roster) const;

  Roster read_roster() const;
  void save_roster(const Roster& roster) const;
  void save_publications(const Publications& publications) const;
  void save_marks(const std::string& assignment, const Marks& marks) const;

  /// Adds these students' uploads and the addresses of their repositories.
  void add(const std::string& assignment, const std::vector<Student>& students,
           plan::Timestamp now) const;

  /// Takes a snapshot of each of these students' repositories, giving up on one after `limit`.
  /// Returns the students whose repositories were too slow.
  std::vector<Student> fetch(const std::vector<Student>& students, Budgets& budgets,
                             Budgets::Duration limit,
                             const std::function<plan::Timestamp()>& clock) const;

  /// Returns the bare repository that holds the snapshots of `remote`.
  std::filesystem::path mirror_of(const std::string& remote) const;

  /// Loads the files of a commit or an upload.
  Attempt open(const Version& version, const lab::StageFolder& stage) const;

  /// Returns all saved scores, keyed by assignment name.
  std::map<std::string, RawScores> read_scores() const;
  RawScores read_scores(const std::string& assignment) const;
  void save_scores(const std::string& assignment, const RawScores& scores) const;

 private:
  void save(const Records& records) const;
  void add_student(const Student& student, plan::Timestamp now, StudentRecord& record) const;
  Upload save_upload(const Attempt& attempt, const std::vector<Upload>& earlier) const;
  Attempt open_upload(const Upload& upload, const lab::StageFolder& stage) const;

  std::filesystem::path folder_;
};

/// Marks the term's folder as holding results, so that it won't be mistaken for a submission.
/// Throws Failure if it contains unrelated files, which our tables could overwrite.
void claim_for_term(const std::filesystem::path& folder, const plan::Course& course);

}  // namespace octet::classroom
