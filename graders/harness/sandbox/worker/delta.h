#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "runtime/codec/bytes.h"

namespace octet::sealed {

/// The difference between two byte strings. We send views in this form because they can contain a
/// whole log, of which an event changes very little.
struct Delta {
  struct Patch {
    std::uint32_t offset = 0;
    Bytes bytes = {};
  };

  std::uint32_t size = 0;  // of the newer string
  std::vector<Patch> patches = {};
};

Delta delta_between(std::string_view older, std::string_view newer);

/// Turns the older string into the newer one, and returns whether they differ. Throws DecodeError
/// if the delta leaves any byte undefined.
bool apply_delta(const Delta& delta, Bytes& bytes);

}  // namespace octet::sealed
