#include "graders/stage3-partitioning/placement/placement_cases.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <set>

namespace octet::grading::placing {
Kind modulo() {
  return {"ModuloPlacement", &placement::make_modulo};
}

Kind hash_ring(std::uint32_t tokens) {
  return {"HashRing", [tokens](HashKind hash) { return placement::make_hash_ring(hash, tokens); }};
}

Kind rendezvous() {
  return {"Rendezvous", &placement::make_rendezvous};
}

std::vector<std::string> edge_case_keys(Random& random) {
  std::vector<std::string> keys = {
      "",  std::string(1, '\0'),   std::string(3, '\0'),    "\xff", "\x7f", "\x80",
      "a", std::string("a\0b", 3), std::string(1'000, 'x'), "ключ"};

  for (int i = 0; i < 6; ++i) {
    std::string bytes;
    for (int byte = 0; byte < 12; ++byte) bytes += static_cast<char>(random.below(256));
    keys.push_back(bytes);
  }

  for (const std::string& key : user_keys(random, 16)) keys.push_back(key);
  return keys;
}

std::vector<std::string> user_keys(Random& random, std::size_t count) {
  const std::uint64_t first = random.below(1'000'000'000);
  std::vector<std::string> keys;
  keys.reserve(count);
  for (std::size_t i = 0; i < count; ++i) {
    const std::string zeros(i % 8 == 7 ? 300 : i % 2, '\0');
    keys.push_back(std::string(user) + zeros + std::to_string(first + i));
  }
  return keys;
}

std::vector<NodeId> random_ids(Random& random, std::size_t count) {
  const auto first = static_cast<std::uint32_t>(1 + random.below(100));
  std::set<NodeId> ids = {first, first + (1U << 16), first + (1U << 24)};
  while (ids.size() < count) {
    const bool is_large = random.below(4) == 0;
    ids.insert(static_cast<std::uint32_t>(is_large ? UINT32_MAX - 1 - random.below(1'000)
                                                   : 1 + random.below(8 * count)));
  }

  std::vector<NodeId> shuffled(ids.begin(), ids.end());
  shuffle(shuffled, random);
  shuffled.resize(count);
  return shuffled;
}

std::vector<Member> random_members(Random& random, std::size_t count) {
  std::vector<Member> members;
  for (const NodeId id : random_ids(random, count)) {
    members.push_back({id, static_cast<std::uint32_t>(1 + random.below(4))});
  }
  return members;
}

std::string to_text(NodeId id) {
  return fmt::format("node {}", id.value);
}

std::string to_text(const std::vector<NodeId>& ids) {
  constexpr std::size_t max_listed = 8;
  std::string all;
  for (std::size_t i = 0; i < std::min(ids.size(), max_listed); ++i) {
    all += (all.empty() ? "" : ", ") + to_text(ids[i]);
  }

  if (ids.size() > max_listed) all += fmt::format(" and {} more", ids.size() - max_listed);
  return ids.empty() ? "nobody" : all;
}

std::string quote_key(std::string_view key) {
  constexpr std::size_t max_shown = 20;
  std::string text;
  for (const char byte : key.substr(0, max_shown)) {
    const auto value = static_cast<unsigned char>(byte);
    text += std::isprint(value) != 0 ? std::string(1, byte) : fmt::format("\\x{:02x}", value);
  }
  return fmt::format("\"{}\"{}", text, key.size() > max_shown ? "..." : "");
}

}  // namespace octet::grading::placing
