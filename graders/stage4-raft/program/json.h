#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

namespace octet::raft::program {

/// Zero-copy view of a JSON value. We avoid nlohmann::json because copying every value takes twice
/// as long as simulating and checking the event.
struct Json {
  std::string_view name = {};  // key, if this is an object's field
  std::string_view text = "null";
  std::vector<Json> members = {};  // object fields or array elements

  bool is_null() const { return text == "null"; }
};

/// Parser for JSON without whitespace, which validates everything except the contents of strings.
struct JsonSplitter {
  std::string_view rest;
  bool is_valid = false;  // input was validated elsewhere, so accept signs and fractions

  /// Each take function consumes a prefix of `rest`, and returns false if the input doesn't match.
  bool take(char expected) {
    if (!rest.starts_with(expected)) return false;
    rest.remove_prefix(1);
    return true;
  }

  bool take_value(Json& value, int depth_left = 100) {
    const std::string_view all = rest;
    if (take('"')) {
      while (rest.size() > 1 && rest[0] != '"') rest.remove_prefix(rest[0] == '\\' ? 2 : 1);
      if (!take('"')) return false;
    } else if (take('{') || take('[')) {
      if (depth_left == 0 || !take_members(value.members, all[0] == '{', depth_left)) return false;
    } else if (rest.starts_with("null") || rest.starts_with("true") || rest.starts_with("false")) {
      rest.remove_prefix(rest[0] == 'f' ? 5 : 4);
    } else if (!take('0') || is_valid) {
      const std::string_view digits = is_valid ? "0123456789+-.e" : "0123456789";
      rest.remove_prefix(std::min(rest.size(), rest.find_first_not_of(digits)));
    }
    value.text = all.substr(0, all.size() - rest.size());
    return !value.text.empty();
  }

  bool take_members(std::vector<Json>& members, bool have_names, int depth_left) {
    members.reserve(8);  // enough for most objects
    while (!take(have_names ? '}' : ']')) {
      if (!members.empty() && !take(',')) return false;
      Json& member = members.emplace_back();
      if (have_names && !(rest.starts_with('"') && take_value(member) && take(':'))) return false;
      if (have_names) member.name = member.text.substr(1, member.text.size() - 2);
      if (!take_value(member, depth_left - 1)) return false;
    }
    return true;
  }
};

}  // namespace octet::raft::program
