#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

namespace octet::bench {

/// What the tables of `./lab bench 6` can use. Programs are those of the release build.
struct Stage6 {
  std::string wordcount;               // stage6-mapreduce/apps/wordcount/programs/wordcount.cc
  std::string broker;                  // stage6-mapreduce/apps/kafka/programs/kafka_node.cc
  std::string controller;              // stage6-mapreduce/apps/kafka/programs/kafka_controller.cc
  std::filesystem::path folder = ".";  // for temporary files
  std::uint64_t size = 1 << 30;        // bytes of the longest text
  int rounds = 3;
};

// Each table has a line in main.cc. bench/tables.h says what its function does.

/// Word count with worker processes, beside a loop that nobody could make much faster, mawk, and
/// sort with uniq.
std::string compare_word_counts(const Stage6& options);

/// Word count of short and long texts with one to eight workers.
std::string measure_scaling(const Stage6& options);

/// The coordinator with up to 10,000 workers in the simulator, some of which are slow.
std::string simulate_schedulers(const Stage6& options);

/// kcat writes records to one broker and to three, with and without batches and compression, and
/// reads them again.
std::string measure_log(const Stage6& options);

}  // namespace octet::bench
