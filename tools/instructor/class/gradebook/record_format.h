#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>

#include "tools/instructor/class/gradebook/records.h"
#include "tools/instructor/class/submissions/attempt.h"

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

/// How a term's records are stored. Each file is an object with a "format_version" and the "data".
/// Every function throws if a file is damaged, comes from a later release, or can't be written.
namespace octet::classroom {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Identity, name, login, email, sis_id, canvas_id)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Enrolled, id, identity, former_names)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Branch, name, commit)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Snapshot, time, branches, is_rewritten)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RepositoryRecord, snapshots, problem)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Upload, digest, time, is_marked_late)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(StudentRecord, remotes, former_remotes, uploads,
                                                first_seen, group, collected, problem, account,
                                                list)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Mark, points, late_days, comment, problem, time,
                                                is_absent, ungraded, partner, is_excused)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Records, repositories, assignments, fetches, runs)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(PublishedGrade, time, points, rule, raw_points,
                                                commit, file, full_points, free_days, is_excused)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Publication, grades, shown, confirmed, final_since)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(RawScore, points, is_upper_bound, problem, commit,
                                                file, remarks, warning, has_work, ungraded, signs,
                                                feedback_file)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Commit, hash, authored, snapshot, committed)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(History, commits, snapshots)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(RawScores, versions, histories, unfinished, slow,
                                                grader, safety_cap, collected, setup,
                                                withholds_tests, visible_tests)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Attempt, own, replaced, remarks, signs, problem,
                                                ungraded)

struct RecordFile {
  int version = 1;  // the first format had neither of the two fields
  nlohmann::json data;
};

inline constexpr int record_format = 3;

/// Returns nullopt if the file doesn't exist.
std::optional<RecordFile> read_record(const std::filesystem::path& file);
void store(const std::filesystem::path& file, const nlohmann::json& data);

[[noreturn]] void reject_damaged(const std::filesystem::path& file);

/// Throws if `stored` has a field that `known` lacks, and that we would therefore lose by saving.
void check_known(const nlohmann::json& stored, const nlohmann::json& known,
                 const std::filesystem::path& file);

/// Returns an empty value if the file doesn't exist.
template <class Value>
Value load(const std::filesystem::path& file) try {
  const std::optional<RecordFile> record = read_record(file);
  return record ? record->data.get<Value>() : Value();
} catch (const nlohmann::json::exception&) {
  reject_damaged(file);
}

/// These replace the students' keys, keeping any that `keys` lacks.
Records renamed(Records records, const Renaming& keys);
Marks renamed(Marks marks, const Renaming& keys);
RawScores renamed(RawScores scores, const Renaming& keys);
Publications renamed(Publications publications, const Renaming& keys);

}  // namespace octet::classroom
