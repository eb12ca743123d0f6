#include "runtime/codec/layout.h"

#include <algorithm>
#include <cstdint>
#include <format>

namespace octet::codec {
namespace {

/// Returns the first fact about `old` that no longer holds.
std::optional<std::string> changed_fact(const Layout& old, const Layout& current) {
  for (const auto& [path, before] : old.facts) {
    const auto found = current.facts.find(path);
    if (found == current.facts.end()) return std::format("{} was {} and is now gone", path, before);

    const std::string& now = found->second;
    if (now == before || now.empty() || before.empty()) continue;
    return std::format("{} was {} and is now {}", path, before, now);
  }
  return std::nullopt;
}

std::optional<std::string> find_change(const Layout& old, const Layouts& current) {
  std::optional<std::string> change;
  for (const Layout& candidate : current) {
    if (candidate.name != old.name || candidate.tag != old.tag) continue;

    // Embedded types can share a name, so it is enough that one of them still fits.
    change = changed_fact(old, candidate);
    if (!change) return std::nullopt;
  }

  if (change) return change;
  if (std::ranges::contains(current, old.name, &Layout::name)) {
    return old.name + " has moved to another place in its variant";
  }
  return old.name + " has been renamed or removed";
}

}  // namespace

void embed(Layouts& into, const Layouts& inner) {
  for (Layout layout : inner) {
    std::string indexes;
    for (const char index : layout.tag)
      indexes += (indexes.empty() ? "" : ".") + std::to_string(static_cast<std::uint8_t>(index));
    layout.facts[layout.name + "'s place"] = "alternative " + indexes;
    layout.tag.clear();
    into.push_back(std::move(layout));
  }
}

std::optional<std::string> find_change(const Layouts& stored, const Layouts& current,
                                       std::span<const Bytes> records) {
  for (const Layout& old : stored) {
    const auto has_type = [&](const Bytes& record) { return record.starts_with(old.tag); };
    if (std::ranges::none_of(records, has_type)) continue;
    if (auto change = find_change(old, current)) return change;
  }
  return std::nullopt;
}

}  // namespace octet::codec
