#pragma once

#include <cstdint>
#include <filesystem>

/// The text whose words are counted, and the fastest way to count them.
namespace octet::bench {

/// Writes a text of this size, the same at each call. It has 200,000 different words, and their
/// frequencies follow Zipf's law, as in natural languages: the tenth word is ten times as rare as
/// the first one.
void write_text(const std::filesystem::path& file, std::uint64_t bytes);

struct WordTotals {
  std::uint64_t words = 0;
  std::uint64_t distinct = 0;
  bool operator==(const WordTotals&) const = default;
};

/// Counts how often each word occurs, with a thread on each CPU, and keeps the counts in
/// memory. This is the yardstick: one program for one task, tuned by hand.
WordTotals count_words_baseline(const std::filesystem::path& file);

}  // namespace octet::bench
