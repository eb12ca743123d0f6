#include <fcntl.h>
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <thread>
#include <unordered_map>
#include <utility>
#include <vector>
#ifdef __AVX2__
#include <immintrin.h>
#endif

#include "bench/stage6/text.h"
#include "runtime/descriptor.h"

namespace octet::bench {
namespace {

constexpr std::size_t block = 32;  // bytes scanned in parallel

/// Returns a mask in which bit i is set if byte i of the block belongs to a word.
std::uint32_t word_mask(const char* bytes) {
#ifdef __AVX2__
  const __m256i blank = _mm256_set1_epi8(' ');
  const __m256i text = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(bytes));
  const __m256i is_blank = _mm256_cmpeq_epi8(_mm256_max_epu8(text, blank), blank);
  return ~static_cast<std::uint32_t>(_mm256_movemask_epi8(is_blank));
#else
  std::uint32_t bits = 0;
  for (std::size_t i = 0; i < block; ++i) {
    bits |= std::uint32_t{static_cast<unsigned char>(bytes[i]) > ' '} << i;
  }
  return bits;
#endif
}

/// A word of up to 16 bytes.
struct Key {
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
  bool operator==(const Key&) const = default;
};

constexpr std::uint64_t low_bytes_mask(std::size_t count) {
  return count >= 8 ? ~std::uint64_t{0} : (std::uint64_t{1} << 8 * count) - 1;
}

/// Always reads 16 bytes, even if the word is shorter.
Key key_of(const char* word, std::size_t length) {
  Key key;
  std::memcpy(&key, word, sizeof key);
  key.begin &= low_bytes_mask(length);
  key.end &= length > 8 ? low_bytes_mask(length - 8) : 0;
  return key;
}

/// Per-thread hash table, aligned to avoid false sharing.
class alignas(128) Counts {
 public:
  Counts() : slots_(make_slots(initial_size)) {}

  /// Prefetches the word's slot and defers the update until the batch is full.
  void add(const char* word, std::size_t length) {
    ++words_;
    if (length > sizeof(Key)) {
      ++long_words_[std::string(word, length)];
      return;
    }
    batch_[batch_size_] = key_of(word, length);
    __builtin_prefetch(&slots_[index_of(batch_[batch_size_])], 1);
    if (++batch_size_ == batch_.size()) flush_batch();
  }

  void flush_batch() {
    for (std::size_t i = 0; i < batch_size_; ++i) add(batch_[i], 1);
    batch_size_ = 0;
  }

  void merge(const Counts& other) {
    words_ += other.words_;
    for (std::size_t i = 0; i < other.size_; ++i) {
      if (other.slots_[i].count > 0) add(other.slots_[i].key, other.slots_[i].count);
    }
    for (const auto& [word, count] : other.long_words_) long_words_[word] += count;
  }

  WordTotals totals() const { return {words_, used_ + long_words_.size()}; }

 private:
  struct alignas(32) Slot {
    Key key;
    std::uint64_t count = 0;
  };
  struct Free {
    void operator()(Slot* slots) const { std::free(slots); }
  };
  using Slots = std::unique_ptr<Slot[], Free>;

  /// We request huge pages to reduce TLB misses.
  static Slots make_slots(std::size_t size) {
    constexpr std::size_t large_page = 2 << 20;
    const std::size_t bytes = std::max(size * sizeof(Slot), large_page);
    void* const memory = std::aligned_alloc(large_page, bytes);
    if (memory == nullptr) throw std::bad_alloc();
    madvise(memory, bytes, MADV_HUGEPAGE);
    std::memset(memory, 0, bytes);
    return Slots(static_cast<Slot*>(memory));
  }

  std::size_t index_of(const Key& key) const {
    const std::uint64_t hash = (key.begin ^ key.end * 0x9e3779b97f4a7c15) * 0xff51afd7ed558ccd;
    return (hash ^ hash >> 32) & (size_ - 1);
  }

  void add(const Key& key, std::uint64_t count) {
    std::size_t at = index_of(key);
    while (slots_[at].count > 0 && slots_[at].key != key) at = (at + 1) & (size_ - 1);
    const bool is_new = slots_[at].count == 0;
    slots_[at].key = key;
    slots_[at].count += count;
    if (is_new && ++used_ > size_ / 2) grow();
  }

  void grow() {
    const Slots old = std::exchange(slots_, make_slots(2 * size_));
    const std::size_t old_size = std::exchange(size_, 2 * size_);
    used_ = 0;
    for (std::size_t i = 0; i < old_size; ++i) {
      if (old[i].count > 0) add(old[i].key, old[i].count);
    }
  }

  static constexpr std::size_t initial_size = 1 << 17;  // a power of two, as index_of() requires

  std::size_t size_ = initial_size;
  std::size_t used_ = 0;
  Slots slots_;
  std::uint64_t words_ = 0;
  std::unordered_map<std::string, std::uint64_t> long_words_;
  std::array<Key, 64> batch_;
  std::size_t batch_size_ = 0;
};

/// Requires that `text` isn't cut off in the middle of a word.
void count(std::string_view text, Counts& counts) {
  const char* const end = text.data() + text.size();
  const char* word = nullptr;  // start of the current word
  std::uint32_t before = 0;    // 1 if the previous block's last byte belongs to a word
  for (const char* at = text.data(); at < end; at += block) {
    std::uint32_t bits = word_mask(at);
    if (at + block > end) bits &= (std::uint32_t{1} << (end - at)) - 1;
    // An edge is a byte at which a word begins or has just ended.
    for (std::uint32_t edges = bits ^ (bits << 1 | before); edges != 0; edges &= edges - 1) {
      const char* const edge = at + std::countr_zero(edges);
      if (word == nullptr) {
        word = edge;
      } else {
        counts.add(word, static_cast<std::size_t>(edge - word));
        word = nullptr;
      }
    }
    before = bits >> (block - 1);
  }

  if (word != nullptr) counts.add(word, static_cast<std::size_t>(end - word));
  counts.flush_batch();
}

/// Maps the file with zero padding, which allows reading a whole block at the end.
std::string_view map_file(const std::filesystem::path& path) {
  const std::size_t size = std::filesystem::file_size(path);
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));

  void* const zeros =
      mmap(nullptr, size + block, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  void* const text =
      zeros == MAP_FAILED || size == 0
          ? zeros
          : mmap(zeros, size, PROT_READ, MAP_PRIVATE | MAP_FIXED | MAP_POPULATE, file.number(), 0);

  if (text == MAP_FAILED) {
    throw std::system_error(errno, std::generic_category(), "read " + path.string());
  }
  return {static_cast<const char*>(text), size};
}

}  // namespace

WordTotals count_words_baseline(const std::filesystem::path& file) {
  const std::string_view text = map_file(file);
  std::vector<Counts> counts(std::max(1U, std::thread::hardware_concurrency()));

  std::vector<std::thread> threads;
  std::size_t begin = 0;
  for (std::size_t i = 0; i < counts.size(); ++i) {
    std::size_t end = text.size() * (i + 1) / counts.size();
    while (end < text.size() && static_cast<unsigned char>(text[end]) > ' ') ++end;
    threads.emplace_back(
        [&, part = text.substr(begin, end - begin), i] { count(part, counts[i]); });
    begin = end;
  }

  for (std::thread& thread : threads) thread.join();
  for (std::size_t i = 1; i < counts.size(); ++i) counts[0].merge(counts[i]);
  munmap(const_cast<char*>(text.data()), text.size() + block);
  return counts[0].totals();
}

}  // namespace octet::bench
