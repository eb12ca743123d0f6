// Checks that parsing doesn't depend on how the input is split, and that no head exceeds the limit.
#include "reader.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "runtime/support/fuzz.h"

namespace octet::http::fuzz {
namespace {

using octet::fuzz::require;

constexpr std::size_t max_head = 100;

struct Message {
  std::string head;
  std::string content = {};
  bool operator==(const Message&) const = default;
};

std::string to_string(const Head& head) {
  std::string text(head.method);
  text.append(" ").append(head.target).append(" ").append(std::to_string(head.status));
  text += head.keeps_alive ? " keeps alive" : "";
  text += head.ends_with_connection ? " ends with its connection" : "";

  std::size_t size = head.method.size() + head.target.size();
  for (const Header& header : head.headers) {
    text.append("\n").append(header.name).append(":").append(header.value);
    size += header.name.size() + header.value.size();
  }
  require(size <= max_head, "a head is longer than the limit");
  return text;
}

/// Returns the complete messages and whether invalid bytes follow. We feed the reader pieces of up
/// to `max_size` bytes, or the whole input if `max_size` is 0.
std::pair<std::vector<Message>, bool> read(Kind kind, std::string_view bytes,
                                           std::size_t max_size) {
  Reader reader(kind, max_head);
  std::vector<Message> messages;
  Message message;
  const auto take = [&](std::string_view piece) {
    while (!piece.empty() && !reader.is_broken()) {
      const bool had_head = reader.has_head();
      const std::string_view taken = piece.substr(0, reader.feed(piece, &message.content));
      piece.remove_prefix(taken.size());
      if (reader.is_broken()) return;
      require(!taken.empty(), "the reader made no progress");

      if (!had_head && reader.has_head()) message.head = to_string(reader.head());
      if (!reader.is_complete()) continue;
      messages.push_back(std::exchange(message, {}));
      reader.next();
    }
  };

  if (max_size == 0) {
    take(bytes);
  } else {
    octet::fuzz::feed_in_pieces(bytes, max_size, take);
  }
  return {messages, reader.is_broken()};
}

void check(Kind kind, std::string_view bytes) {
  const auto at_once = read(kind, bytes, 0);
  require(read(kind, bytes, 1) == at_once, "feeding single bytes changes the result");
  require(read(kind, bytes, 7) == at_once, "feeding small pieces changes the result");
}

}  // namespace
}  // namespace octet::http::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  octet::http::fuzz::check(octet::http::Kind::requests, bytes);
  octet::http::fuzz::check(octet::http::Kind::responses, bytes);
  return 0;
}
