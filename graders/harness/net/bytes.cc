#include "graders/harness/net/bytes.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/text/count_of.h"

namespace octet::grading {
namespace {

std::string escaped(char c) {
  constexpr std::string_view special = "\r\n\t\"\\";
  constexpr std::string_view letters = "rnt\"\\";
  if (const auto position = special.find(c); position != special.npos)
    return {'\\', letters[position]};
  if (c >= ' ' && c <= '~') return std::string(1, c);
  return fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
}

}  // namespace

std::string show(std::string_view bytes, std::size_t max) {
  std::string text = "\"";
  for (const char c : bytes.substr(0, max)) text += escaped(c);
  text += '"';
  if (bytes.size() > max) text += fmt::format("... ({} bytes)", bytes.size());
  return text;
}

std::string difference(std::string_view actual, std::string_view expected) {
  if (actual == expected) return {};

  const auto at = std::ranges::mismatch(actual, expected).in1;
  const auto same = static_cast<std::size_t>(at - actual.begin());
  if (same == actual.size()) return fmt::format("only {} of {} bytes came", same, expected.size());
  if (same == expected.size()) {
    return fmt::format("received the expected {}, followed by an extra {}", count_of(same, "byte"),
                       show(actual.substr(same)));
  }
  return fmt::format("starting at byte {}, received {} but expected {}", same + 1,
                     show(actual.substr(same)), show(expected.substr(same)));
}

}  // namespace octet::grading
