#include "stage6-mapreduce/apps/wordcount/tuned_map.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <string>
#include <vector>

#include "runtime/check.h"

namespace octet::wordcount {
namespace {

/// Up to eight bytes of a word, padded with zeros.
struct Piece {
  std::uint64_t bytes = 0;
  std::size_t length = 0;
};

/// Reads up to the first blank, testing eight bytes in parallel instead of branching on each.
Piece first_piece(std::string_view text) {
  static_assert(std::endian::native == std::endian::little, "the first byte must be the lowest");
  std::uint64_t bytes = 0;  // unfilled bytes stay zero and thus count as blanks
  if (text.size() >= sizeof bytes) {
    std::memcpy(&bytes, text.data(), sizeof bytes);
  } else {
    std::memcpy(&bytes, text.data(), text.size());
  }

  // In `blanks`, the lowest set bit lies in the first byte whose value is below 33.
  constexpr std::uint64_t each_byte = 0x0101010101010101;
  const std::uint64_t blanks = (bytes - 33 * each_byte) & ~bytes & (128 * each_byte);

  const auto length = static_cast<std::size_t>(std::countr_zero(blanks)) / 8;
  if (length < sizeof bytes) bytes &= (std::uint64_t{1} << (8 * length)) - 1;
  return {bytes, length};
}

/// Stores a word of up to 15 bytes inline, so that comparisons don't need to follow a pointer.
struct ShortWord {
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
  bool operator==(const ShortWord&) const = default;
};

/// Open-addressing hash table that aggregates short words to avoid emitting every occurrence.
class WordTable {
 public:
  WordTable(std::size_t text_size, const mapreduce::Emit& emit)
      : emit_(emit), slots_(std::clamp<std::size_t>(std::bit_ceil(text_size), 256, 1 << 19)) {}

  /// Since most slots aren't in the CPU cache, we hide memory latency by prefetching the slots for
  /// a whole batch of words before updating any.
  void add(const ShortWord& word) {
    const std::size_t slot = slot_of(word);
    __builtin_prefetch(&slots_[slot]);
    waiting_[waiting_count_++] = {word, slot};
    if (waiting_count_ == waiting_.size()) count_waiting();
    if (used_ > slots_.size() / 2) emit_counts();
  }

  void finish() {
    count_waiting();
    emit_counts();
  }

 private:
  struct Slot {
    ShortWord word;
    std::uint64_t count = 0;
  };
  struct Waiting {
    ShortWord word;
    std::size_t slot = 0;
  };

  std::size_t slot_of(const ShortWord& word) const {
    const std::uint64_t hash = (word.begin ^ word.end * 0x9e3779b97f4a7c15) * 0xff51afd7ed558ccd;
    return (hash ^ hash >> 32) & (slots_.size() - 1);
  }

  void count_waiting() {
    OCTET_CHECK(used_ + waiting_count_ < slots_.size(), "linear probing needs a free slot");
    for (std::size_t i = 0; i < waiting_count_; ++i) count(waiting_[i].word, waiting_[i].slot);
    waiting_count_ = 0;
  }

  /// Increments the word's count, using linear probing from slot `at`.
  void count(const ShortWord& word, std::size_t at) {
    while (slots_[at].count > 0 && slots_[at].word != word) at = (at + 1) & (slots_.size() - 1);
    if (slots_[at].count == 0) ++used_;
    slots_[at] = {word, slots_[at].count + 1};
  }

  void emit_counts() {
    for (Slot& slot : slots_) {
      if (slot.count == 0) continue;
      std::array<char, sizeof(ShortWord)> characters;
      std::memcpy(characters.data(), &slot.word, characters.size());
      emit_(characters.data(), std::to_string(slot.count));  // the padding null-terminates the word
      slot = {};
    }
    used_ = 0;
  }

  const mapreduce::Emit& emit_;
  std::vector<Slot> slots_;
  std::size_t used_ = 0;
  std::array<Waiting, 64> waiting_;
  std::size_t waiting_count_ = 0;
};

}  // namespace

void tuned_map(std::string_view lines, const mapreduce::Emit& emit) {
  WordTable table(lines.size(), emit);
  while (!lines.empty()) {
    const Piece begin = first_piece(lines);
    const Piece end = begin.length < 8 ? Piece() : first_piece(lines.substr(8));
    std::size_t length = begin.length + end.length;
    if (length == sizeof(ShortWord)) {
      while (length < lines.size() && static_cast<unsigned char>(lines[length]) > 32) ++length;
      emit(lines.substr(0, length), "1");
    } else if (length > 0) {
      table.add({begin.bytes, end.bytes});
    }

    lines.remove_prefix(std::min(length + 1, lines.size()));
  }
  table.finish();
}

}  // namespace octet::wordcount
