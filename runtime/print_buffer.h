#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <string>
#include <string_view>

namespace octet {

/// A ring buffer with the end of what a solution has printed. A grader keeps it in shared memory.
/// So printing takes no system call and never waits, and a crash loses nothing. Any bytes are a
/// valid buffer, and zeros are an empty one.
class PrintBuffer {
 public:
  static constexpr std::size_t capacity = 32 << 10;

  /// Each new line begins with the name of its writer, if it has one. Threads and processes may
  /// call this at the same time.
  void append(std::string_view text, std::string_view writer = {});

  /// Appends everything to another buffer, and clears this one.
  void move_to(PrintBuffer& other, std::string_view writer);

  void clear() { size_.store(0, std::memory_order_relaxed); }

  /// At most the last `max` bytes, after a line "..." if there were more.
  std::string text(std::size_t max = capacity) const;

 private:
  void write(std::string_view bytes);

  std::atomic<std::size_t> size_ = 0;  // counts overwritten bytes, too
  std::array<char, capacity> bytes_;
};

/// The buffer that gets this process's stdout and stderr. Null outside of graded tests.
inline PrintBuffer* captured_prints = nullptr;

/// Takes what a handler prints while this object lives. Drops it if `into` is null.
class HandlerPrints {
 public:
  static constexpr std::size_t max_bytes = 2'000;

  explicit HandlerPrints(std::string* into) : into_(into) {
    if (captured_prints != nullptr) captured_prints->clear();
  }
  ~HandlerPrints() {
    if (captured_prints == nullptr) return;
    if (into_ != nullptr) *into_ = captured_prints->text(max_bytes);
    captured_prints->clear();
  }
  HandlerPrints(const HandlerPrints&) = delete;
  HandlerPrints& operator=(const HandlerPrints&) = delete;

 private:
  std::string* into_;
};

}  // namespace octet
