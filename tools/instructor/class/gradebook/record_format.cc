#include "tools/instructor/class/gradebook/record_format.h"

#include <fmt/format.h>

#include "tools/instructor/class/grading/results_folder.h"
#include "tools/shared/files/stored_json.h"

namespace octet::classroom {

namespace {

namespace fs = std::filesystem;

constexpr lab::JsonFormat json_format{.version = record_format, .max_bytes = 2'000'000'000};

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

void store(const fs::path& file, const nlohmann::json& data) {
  // Version 5.3.0 finds none of its fields in this object, and therefore leaves the file alone.
  replace_json(file, {{"format_version", record_format}, {"data", data}});
}

void check_known(const nlohmann::json& stored, const nlohmann::json& known, const fs::path& file) {
  for (const nlohmann::json& change : nlohmann::json::diff(stored, known)) {
    if (change.at("op") != "remove") continue;
    throw lab::RefusedFile(fmt::format(
        "{} has the field \"{:.40}\", which this Octet would lose; update Octet", file.string(),
        nlohmann::json::json_pointer(change.at("path").get<std::string>()).back()));
  }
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

}  // namespace octet::classroom
