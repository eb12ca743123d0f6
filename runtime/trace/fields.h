#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/trace/event.h"

/// Turns the JSON of messages and states into text for a small screen. Encoded bytes and random ids
/// become short hashes such as #1f9a.
namespace octet::trace {

/// Values in JSON. An abbreviated list or map still shows the items that have one of them.
using Focus = std::vector<std::string>;

/// Whether this JSON is a duration or a point in time, such as "150ms".
bool is_time(std::string_view json);

/// Names the fields other than flags that many events contain, always with the same value.
std::set<std::string> constant_fields(std::span<const Event> events);

/// Formats JSON as "term 9, entries [6 items], leader_commit 27". To fit in about `room`
/// characters, we omit the `constants` and other dull values, and then abbreviate the longest
/// values.
std::string fields_of(std::string_view json, std::size_t room, const Focus& focus = {},
                      const std::set<std::string>& constants = {});

/// Formats one value, abbreviating each string, list or map in it that is longer than `limit`.
std::string text_of(std::string_view json, std::size_t limit, const Focus& focus = {});

}  // namespace octet::trace
