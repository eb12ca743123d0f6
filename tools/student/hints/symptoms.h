#pragma once

#include <filesystem>
#include <map>
#include <string>

namespace octet::hints {

/// Says for each test that ran whether it failed.
using Symptoms = std::map<std::string, bool>;

/// Maps a stage's mutant numbers to their symptoms, which the grader's symptoms.txt stores with one
/// line per test:
///
///     Election.TheLeaderStays passes 101 105 fails 112
using RecordedSymptoms = std::map<int, Symptoms>;

/// Ignores malformed entries and treats an unreadable file as empty.
RecordedSymptoms read_symptoms(const std::filesystem::path& stage);
void write_symptoms(const std::filesystem::path& stage, const RecordedSymptoms& recorded);

}  // namespace octet::hints
