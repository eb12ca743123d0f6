#include "graders/harness/sandbox/worker/delta.h"

#include <algorithm>
#include <cstddef>

namespace octet::sealed {

Delta delta_between(std::string_view older, std::string_view newer) {
  constexpr std::size_t block_size = 256;
  Delta delta{.size = static_cast<std::uint32_t>(newer.size())};
  bool continues_patch = false;

  for (std::size_t offset = 0; offset < newer.size(); offset += block_size) {
    const std::string_view block = newer.substr(offset, block_size);
    const bool has_changed = !older.substr(std::min(offset, older.size())).starts_with(block);
    if (has_changed) {
      if (!continues_patch) delta.patches.push_back({.offset = static_cast<std::uint32_t>(offset)});
      delta.patches.back().bytes += block;
    }
    continues_patch = has_changed;
  }
  return delta;
}

bool apply_delta(const Delta& delta, Bytes& bytes) {
  const bool has_changed = !delta.patches.empty() || delta.size != bytes.size();
  for (const Delta::Patch& patch : delta.patches) {
    if (patch.offset > bytes.size()) throw DecodeError("a patch begins after the end of the view");
    bytes.replace(patch.offset, patch.bytes.size(), patch.bytes);
  }

  if (delta.size > bytes.size()) throw DecodeError("the patches end before the end of the view");
  bytes.resize(delta.size);
  return has_changed;
}

}  // namespace octet::sealed
