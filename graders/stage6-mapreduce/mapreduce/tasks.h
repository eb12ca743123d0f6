#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "stage6-mapreduce/api/solution.h"

namespace octet::mapreduce::grader {

/// A run of a job: its tasks one after the other, in this process.
struct JobRun {
  std::string job;  // its name in api/jobs.h
  std::string input = {};
  /// The lines that must come out, in ascending order of their keys. A test knows them before it
  /// writes the input.
  std::vector<std::string> output = {};
  std::uint64_t split_bytes = 1 << 20;
  std::size_t partitions = 1;
  std::size_t max_memory = 1 << 20;
};

/// How often a key has each of its values.
using ValueCounts = std::map<std::string, std::size_t>;

/// What the job "checksums" writes about a key with these values.
std::string checksum(const ValueCounts& values);

/// Adds lines with a key and its values to a run of "checksums". Call it in the order of the keys.
void add_key(JobRun& run, const std::string& key, const ValueCounts& values);

/// Runs all map tasks, with all files in this folder. Returns the files of each partition.
std::vector<std::vector<std::string>> run_maps(const JobRun& run,
                                               const std::filesystem::path& folder);

/// Expects that this file has those lines of the output whose keys belong to this partition.
void expect_output(const JobRun& run, std::size_t partition, const std::filesystem::path& file);

/// Runs all tasks, and expects the right output for each partition.
void expect_correct_outputs(const JobRun& run);

/// Some text in quotes, for a message.
std::string quoted(const std::string& text);

}  // namespace octet::mapreduce::grader
