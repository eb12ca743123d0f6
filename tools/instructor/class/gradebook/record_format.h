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

struct RecordFile {
  int version = 1;  // the first format had neither of the two fields
  nlohmann::json data;
};

inline constexpr int record_format = 3;

/// Returns nullopt if the file doesn't exist.
std::optional<RecordFile> read_record(const std::filesystem::path& file);
void write_record(const std::filesystem::path& file, const nlohmann::json& data);

/// Returns an empty value if the file doesn't exist. Value is one of the types at the end of
/// record_format.cc.
template <class Value>
Value load(const std::filesystem::path& file);

template <class Value>
void store(const std::filesystem::path& file, const Value& value);

/// Converts the contents of `file`. Also throws if they have a field that we would lose by saving.
template <class Value>
Value parse_whole(const nlohmann::json& data, const std::filesystem::path& file);

[[noreturn]] void reject_damaged(const std::filesystem::path& file);

/// These replace the students' keys, keeping any that `keys` lacks.
Records renamed(Records records, const Renaming& keys);
Marks renamed(Marks marks, const Renaming& keys);
RawScores renamed(RawScores scores, const Renaming& keys);
Publications renamed(Publications publications, const Renaming& keys);

}  // namespace octet::classroom
