#pragma once

#include <cstdint>
#include <filesystem>

/// Input generator and baseline for the word count benchmark.
namespace octet::bench {

/// Writes deterministic input of this size from a vocabulary of 200,000 words. As in natural
/// language, frequencies follow Zipf's law, meaning that they are roughly inversely proportional to
/// rank.
void write_text(const std::filesystem::path& file, std::uint64_t bytes);

struct WordTotals {
  std::uint64_t words = 0;
  std::uint64_t distinct = 0;
  bool operator==(const WordTotals&) const = default;
};

/// Our baseline, a tuned loop that counts words in memory using one thread per CPU.
WordTotals count_words_baseline(const std::filesystem::path& file);

}  // namespace octet::bench
