#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"

namespace octet::lab {

/// Validating wrapper for a value in a handwritten YAML file. If the value isn't of the requested
/// form, the accessors throw lab::Failure with the file, the line and an explanation.
class YamlValue {
 public:
  /// Throws Failure if the file is invalid, or exceeds `max_bytes` either as it is or with its
  /// aliases expanded.
  static YamlValue load(const std::filesystem::path& file, std::size_t max_bytes = 2'000'000);

  /// Returns the value's location, such as "course.yaml:12".
  std::string where() const { return fmt::format("{}:{}", file_, line_ + 1); }

  [[noreturn]] void fail(const std::string& problem) const {
    throw Failure(where() + ": " + problem);
  }

  [[noreturn]] void must_be(const std::string& what) const { fail(key_ + " must be " + what); }

  std::string text() const {
    if (!node_.IsScalar() || node_.Scalar().empty()) must_be("a non-empty string");
    return node_.Scalar();
  }

  bool flag() const {
    bool value = false;
    if (!YAML::convert<bool>::decode(node_, value)) must_be("true or false");
    return value;
  }

  template <typename Number>
  Number number(Number max) const {
    Number value = 0;
    if (YAML::convert<Number>::decode(node_, value) && value >= 0 && value <= max) return value;
    must_be(fmt::format("a {}number from 0 to {}", std::integral<Number> ? "whole " : "", max));
  }

  std::vector<YamlValue> list() const {
    if (!node_.IsSequence() && !node_.IsNull()) must_be("a list in brackets, such as [a, b]");
    std::vector<YamlValue> items;
    for (const YAML::Node& item : node_) {
      items.push_back({item, file_, "each item of " + key_, item.Mark().line});
    }
    return items;
  }

  /// Returns the entries of a map, rejecting any key not in `known` unless that list is empty.
  std::map<std::string, YamlValue> entries(const std::vector<std::string>& known = {}) const {
    if (!node_.IsMap() && !node_.IsNull()) must_be("written as key: value");
    std::map<std::string, YamlValue> all;
    for (const auto& entry : node_) {
      const std::string key = entry.first.Scalar();
      const YamlValue value(entry.second, file_, key, entry.first.Mark().line);
      if (!known.empty() && !std::ranges::contains(known, key)) {
        value.fail(
            fmt::format("there is no key \"{}\" here, only {}", key, fmt::join(known, ", ")));
      }
      if (!all.emplace(key, value).second) value.fail(key + " appears twice; keep one");
    }
    return all;
  }

  std::optional<YamlValue> find(const std::string& key) const {
    const auto all = entries();
    return all.contains(key) ? std::optional(all.at(key)) : std::nullopt;
  }

  YamlValue at(const std::string& key) const {
    if (const auto value = find(key)) return *value;
    fail(fmt::format("{} needs the key \"{}\"", key_, key));
  }

  /// Like at(), but treats a missing key as an empty list or map.
  YamlValue or_empty(const std::string& key) const {
    return find(key).value_or(YamlValue(YAML::Node(YAML::NodeType::Null), file_, key, line_));
  }

 private:
  YamlValue(const YAML::Node& node, std::string file, std::string key, int line)
      : node_(node), file_(std::move(file)), key_(std::move(key)), line_(line) {}

  const YAML::Node node_;  // const, since assignment would modify the document
  std::string file_;
  std::string key_;
  int line_;  // from 0
};

}  // namespace octet::lab
