#pragma once

#include <string>
#include <string_view>
#include <vector>

/// Turns the JSON of messages and states into text for a small screen. Encoded bytes and random ids
/// become short hashes such as #1f9a.
namespace octet::trace {

/// Values in JSON. An abbreviated list or map still shows the items that have one of them.
using Focus = std::vector<std::string>;

/// Formats JSON as "term 9, entries [6 items], leader_commit 27", abbreviating the longest values
/// to fit in about `room` characters so that later fields survive.
std::string fields_of(std::string_view json, std::size_t room, const Focus& focus = {});

/// Formats one value, abbreviating each string, list or map in it that is longer than `limit`.
std::string text_of(std::string_view json, std::size_t limit, const Focus& focus = {});

}  // namespace octet::trace
