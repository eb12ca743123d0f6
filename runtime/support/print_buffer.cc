#include "runtime/support/print_buffer.h"

#include <algorithm>

namespace octet {

// We don't lock, since a race can at worst garble the text. Locking would hide a solution's races
// from ThreadSanitizer, and a process could be killed while holding the lock.
[[gnu::no_sanitize_thread]] void PrintBuffer::write(std::string_view bytes) {
  std::size_t at = size_.fetch_add(bytes.size(), std::memory_order_relaxed);
  for (const char byte : bytes) bytes_[at++ % capacity] = byte;
}

[[gnu::no_sanitize_thread]] void PrintBuffer::append(std::string_view text,
                                                     std::string_view writer) {
  if (writer.empty()) {
    write(text);
    return;
  }

  while (!text.empty()) {
    const std::size_t size = size_.load(std::memory_order_relaxed);
    if (size == 0 || bytes_[(size - 1) % capacity] == '\n') {
      write(writer);
      write(": ");
    }
    const std::size_t length = std::min(text.find('\n'), text.size() - 1) + 1;
    write(text.substr(0, length));
    text.remove_prefix(length);
  }
}

void PrintBuffer::move_to(PrintBuffer& other, std::string_view writer) {
  if (size_.load(std::memory_order_relaxed) == 0) return;
  other.append(text(), writer);
  clear();
}

std::string PrintBuffer::text(std::size_t max) const {
  const std::size_t size = size_.load(std::memory_order_relaxed);
  const std::size_t length = std::min({size, max, capacity});
  const std::string_view all(bytes_.data(), capacity);
  std::string end(all.substr((size - length) % capacity, length));
  end += all.substr(0, length - end.size());

  if (length == size) return end;
  const std::size_t cut_line = end.find('\n') + 1;
  return "...\n" + end.substr(cut_line < end.size() ? cut_line : 0);
}

}  // namespace octet
