#include "bench/stage6/text.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <fstream>
#include <random>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace octet::bench {
namespace {

constexpr std::size_t word_count = 200'000;
constexpr std::size_t words_in_line = 12;

/// Returns a unique word for each rank, with shorter words for the frequent ranks.
std::string word(std::size_t number) {
  constexpr std::string_view consonants = "tnrslhdcmfpgwbvkjxqz";
  constexpr std::string_view vowels = "eaoiu";
  constexpr std::array<std::string_view, 7> endings = {"", "s", "", "ed", "", "ing", "ation"};
  std::string text;
  // Each digit in base 100 becomes a syllable, with one of 20 consonants and one of 5 vowels.
  for (std::size_t rest = number + 1; rest > 0; rest /= 100) {
    text += consonants[rest % 20];
    text += vowels[rest / 20 % 5];
  }
  return text.append(endings[number % endings.size()]);
}

std::vector<std::string> all_words() {
  std::vector<std::string> words;
  for (std::size_t number = 0; number < word_count; ++number) words.push_back(word(number));
  return words;
}

}  // namespace

void write_text(const std::filesystem::path& path, std::uint64_t bytes) {
  const std::vector<std::string> words = all_words();
  std::ofstream file(path, std::ios::binary);
  std::mt19937_64 random(1);  // NOLINT(bugprone-random-generator-seed): always the same text

  std::string piece;
  std::size_t in_line = 0;
  for (std::uint64_t left = bytes; left > 0 && file; left -= piece.size(), piece.clear()) {
    while (piece.size() < std::min<std::uint64_t>(left, 1 << 20)) {
      // A log-uniform rank approximates Zipf's law.
      const double share = static_cast<double>(random() >> 11) * 0x1p-53;  // 53 bits, in [0, 1)
      const double rank = std::exp(share * std::log(static_cast<double>(word_count + 1)));
      piece += words[std::min(static_cast<std::size_t>(rank), word_count) - 1];
      piece += ++in_line % words_in_line == 0 ? '\n' : ' ';
    }
    piece.resize(std::min<std::uint64_t>(piece.size(), left));
    file.write(piece.data(), static_cast<std::streamsize>(piece.size()));
  }

  if (!file.flush()) throw std::runtime_error("cannot write " + path.string());
}

}  // namespace octet::bench
