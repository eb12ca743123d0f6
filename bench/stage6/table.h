#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

namespace octet::bench {

/// Options for the benchmarks of `./lab bench 6`, whose programs come from the release build.
struct Stage6 {
  std::string wordcount;               // stage6-mapreduce/apps/wordcount/programs/wordcount.cc
  std::string broker;                  // stage6-mapreduce/apps/kafka/programs/kafka_node.cc
  std::string controller;              // stage6-mapreduce/apps/kafka/programs/kafka_controller.cc
  std::filesystem::path folder = ".";  // for temporary files
  std::uint64_t size = 1 << 30;        // size of the largest input in bytes
  int rounds = 3;
};

// These functions implement Table::measure (bench/tables.h) and are registered in main.cc.

/// Compares our word count with a tuned loop, with mawk and with sort | uniq.
std::string compare_word_counts(const Stage6& options);

/// Measures how word count scales with the input size, using one to eight workers.
std::string measure_scaling(const Stage6& options);

/// Simulates the coordinator with up to 10,000 workers, including stragglers.
std::string simulate_schedulers(const Stage6& options);

/// Measures write and read throughput using kcat against one and three brokers, with and without
/// batching and compression.
std::string measure_log(const Stage6& options);

}  // namespace octet::bench
