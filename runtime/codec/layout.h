#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "runtime/codec/bytes.h"

namespace octet::codec {

/// What the bytes of one alternative of a variant mean. A log stores the layouts of its records, so
/// that edited code can't misread them. Unlike a message's schema (schema.h), which two running
/// programs must share, a layout consists of separate facts, to which later code may add.
struct Layout {
  Bytes tag;         // the variant indexes with which each encoded value begins
  std::string name;  // such as "LogFrom"
  /// Describes every part of the type, as in {"LogFrom.entries[].command", "list"}. An empty
  /// description means that this compiler can't tell.
  std::map<std::string, std::string> facts;

  bool operator==(const Layout&) const = default;
};

using Layouts = std::vector<Layout>;

/// Adds types whose values a record carries as opaque bytes. As we can't tell which of them a log
/// contains, their tags become facts, and they count for every record.
void embed(Layouts& into, const Layouts& inner);

/// Explains how `current` would misread any of the `records` that were written with `stored`, or
/// returns nullopt if all of them keep their meaning. Code may add alternatives and enumerators
/// after the existing ones, and may change any type that no record has.
std::optional<std::string> find_change(const Layouts& stored, const Layouts& current,
                                       std::span<const Bytes> records);

}  // namespace octet::codec
