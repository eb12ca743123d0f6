#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/operators.h"

/// Part 6a: programs for files that no single machine can handle (Dean and Ghemawat 2004). The
/// numbers in parentheses refer to the rules of lesson 6a.
namespace octet::mapreduce {

using operators::operator==, operators::operator<<;

/// Accepts a key-value pair, after which the caller is free to reuse the memory of both strings.
using Emit = std::function<void(std::string_view key, std::string_view value)>;

/// Returns a key's next value, which is valid until the next call, or nullopt after the last value.
using Values = std::function<std::optional<std::string_view>()>;

/// Receives a key and its values, but doesn't have to read every value.
using Reduce = std::function<void(std::string_view key, const Values& values, const Emit& emit)>;

/// The functions that a user of MapReduce provides.
struct Job {
  /// Turns whole lines into pairs, and can receive any number of lines per call.
  std::function<void(std::string_view lines, const Emit& emit)> map;
  /// Receives each key once, with all its values in any order, and emits the output lines.
  Reduce reduce;
  /// Replaces some of a key's values with others, usually fewer, and emits only this key (6a.7).
  /// A job without a combiner has an empty function here.
  Reduce combine = nullptr;
};

/// The input of a map task: the bytes from `begin` up to but not including `end`.
struct Split {
  std::string file;
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
};

struct MapOptions {
  /// Existing folder for all files of this attempt, not shared with other attempts.
  std::string folder;
  std::size_t partitions = 1;         // how many reduce tasks the job has
  std::size_t max_memory = 64 << 20;  // bytes of keys and values that the task may hold (6a.5)
};

// You write these functions, which throw an exception if a system call fails (6a.8).

/// Divides a file into splits of whole lines, each with about `split_bytes` bytes (6a.1).
std::vector<Split> make_splits(const std::string& file, std::uint64_t split_bytes);

/// Returns the reduce task that receives this key, from 0 to `partitions` - 1 (6a.2).
std::size_t partition_of(std::string_view key, std::size_t partitions);

/// Runs a map task and returns one file per partition, in a format that only run_reduce() has to
/// understand.
std::vector<std::string> run_map(const Job& job, const Split& split, const MapOptions& options);

/// Runs a reduce task, which reads one partition's files from all map tasks and writes the file
/// `output` (6a.3 to 6a.6).
void run_reduce(const Job& job, const std::vector<std::string>& files, const std::string& output);

/// Returns a job that counts the occurrences of each word (6a.9).
Job word_count();

}  // namespace octet::mapreduce
