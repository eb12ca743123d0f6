#include "versions.h"

#include <algorithm>
#include <utility>

namespace octet::store {

bool VersionVector::covers(const Dot& dot) const {
  const auto position = up_to.find(dot.actor);
  return position != up_to.end() && dot.number <= position->second;
}

void VersionVector::merge(const VersionVector& other) {
  for (const auto& [actor, number] : other.up_to) {
    std::uint64_t& mine = up_to[actor];
    mine = std::max(mine, number);
  }
}

void Siblings::write(Actor actor, std::optional<std::string> value, const VersionVector& context) {
  // Marking the context's dots as seen makes replicas drop those versions, even ones we never held.
  std::erase_if(versions_, [&](const Version& version) { return context.covers(version.dot); });
  seen_.merge(context);

  const Dot dot{actor, ++seen_.up_to[actor]};
  versions_.push_back({dot, std::move(value)});
  std::ranges::sort(versions_, {}, &Version::dot);
}

void Siblings::merge(const Siblings& other) {
  // Keep our version unless the other side has seen it and no longer holds it.
  std::vector<Version> merged;
  for (const Version& mine : versions_) {
    if (other.holds(mine.dot) || !other.seen_.covers(mine.dot)) merged.push_back(mine);
  }

  // Add the versions that are new to us. We either hold the rest, or know that they were replaced.
  for (const Version& theirs : other.versions_) {
    if (!seen_.covers(theirs.dot)) merged.push_back(theirs);
  }

  std::ranges::sort(merged, {}, &Version::dot);
  versions_ = std::move(merged);
  seen_.merge(other.seen_);
}

std::vector<std::string> Siblings::values() const {
  std::vector<std::string> values;
  for (const Version& version : versions_) {
    if (version.value) values.push_back(*version.value);
  }
  std::ranges::sort(values);
  return values;
}

bool Siblings::holds(const Dot& dot) const {
  return std::ranges::binary_search(versions_, dot, {}, &Version::dot);
}

}  // namespace octet::store
