#include "tools/instructor/class/gradebook/record_format.h"

#include <fmt/format.h>

#include "tools/instructor/class/grading/results_folder.h"
#include "tools/shared/files/stored_json.h"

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

namespace {

namespace fs = std::filesystem;

constexpr lab::JsonFormat json_format{.version = record_format, .max_bytes = 2'000'000'000};

/// Returns the name of a field in `stored` that `known` lacks.
std::optional<std::string> unknown_field(const nlohmann::json& stored,
                                         const nlohmann::json& known) {
  if (stored.is_array() && known.is_array()) {
    for (std::size_t i = 0; i < std::min(stored.size(), known.size()); ++i) {
      if (auto field = unknown_field(stored[i], known[i])) return field;
    }
  }
  if (!stored.is_object()) return std::nullopt;

  for (const auto& [key, value] : stored.items()) {
    if (!known.contains(key)) return key;
    if (auto field = unknown_field(value, known.at(key))) return field;
  }
  return std::nullopt;
}

std::string new_key(const std::string& key, const Renaming& keys) {
  return keys.contains(key) ? keys.at(key) : key;
}

plan::Names new_keys(const plan::Names& names, const Renaming& keys) {
  plan::Names all;
  for (const std::string& name : names) all.insert(new_key(name, keys));
  return all;
}

template <class Value>
plan::ByStudent<Value> with_new_keys(plan::ByStudent<Value> values, const Renaming& keys) {
  plan::ByStudent<Value> all;
  for (auto& [key, value] : values) all[new_key(key, keys)] = std::move(value);
  return all;
}

}  // namespace

std::optional<RecordFile> read_record(const fs::path& file) {
  if (!fs::exists(file)) return std::nullopt;
  std::optional<nlohmann::json> json = lab::read_stored_json(file, json_format);
  if (!json) reject_damaged(file);
  if (!json->contains("format_version")) return RecordFile{.data = std::move(*json)};

  if (json->size() != 2 || !json->contains("data")) reject_damaged(file);
  return RecordFile{json->at("format_version"), std::move(json->at("data"))};
}

void write_record(const fs::path& file, const nlohmann::json& data) {
  // Version 5.3.0 finds none of its fields in this object, and therefore leaves the file alone.
  replace_json(file, {{"format_version", record_format}, {"data", data}});
}

template <class Value>
Value load(const fs::path& file) try {
  const std::optional<RecordFile> record = read_record(file);
  return record ? record->data.get<Value>() : Value();
} catch (const nlohmann::json::exception&) {
  reject_damaged(file);
}

template <class Value>
void store(const fs::path& file, const Value& value) {
  write_record(file, value);
}

template <class Value>
Value parse_whole(const nlohmann::json& data, const fs::path& file) try {
  Value value = data.get<Value>();
  const std::optional<std::string> field = unknown_field(data, value);
  if (!field) return value;
  throw lab::RefusedFile(
      fmt::format("{} has the field \"{:.40}\", which this Octet would lose; update Octet",
                  file.string(), *field));
} catch (const nlohmann::json::exception&) {
  reject_damaged(file);
}

void reject_damaged(const fs::path& file) {
  throw lab::Failure(fmt::format("{} is damaged; restore it from a backup", file.string()));
}

Records renamed(Records records, const Renaming& keys) {
  for (auto& [name, submitted] : records.assignments) {
    submitted = with_new_keys(std::move(submitted), keys);
    for (auto& [student, record] : submitted) record.group = new_keys(record.group, keys);
  }
  return records;
}

Marks renamed(Marks marks, const Renaming& keys) {
  for (auto& [student, mark] : marks) mark.partner = new_key(mark.partner, keys);
  return with_new_keys(std::move(marks), keys);
}

RawScores renamed(RawScores scores, const Renaming& keys) {
  scores.unfinished = with_new_keys(std::move(scores.unfinished), keys);
  scores.slow = new_keys(scores.slow, keys);
  return scores;
}

Publications renamed(Publications publications, const Renaming& keys) {
  for (auto& [name, all] : publications) all = with_new_keys(std::move(all), keys);
  return publications;
}

template std::vector<Enrolled> load(const fs::path&);
template Records load(const fs::path&);
template Marks load(const fs::path&);
template RawScores load(const fs::path&);
template Publications load(const fs::path&);
template Attempt load(const fs::path&);

template void store(const fs::path&, const std::vector<Enrolled>&);
template void store(const fs::path&, const Records&);
template void store(const fs::path&, const Marks&);
template void store(const fs::path&, const RawScores&);
template void store(const fs::path&, const Publications&);
template void store(const fs::path&, const Attempt&);

template std::vector<Enrolled> parse_whole(const nlohmann::json&, const fs::path&);
template Records parse_whole(const nlohmann::json&, const fs::path&);
template Marks parse_whole(const nlohmann::json&, const fs::path&);
template RawScores parse_whole(const nlohmann::json&, const fs::path&);
template Publications parse_whole(const nlohmann::json&, const fs::path&);
template Attempt parse_whole(const nlohmann::json&, const fs::path&);

}  // namespace octet::classroom
