#pragma once

// Precompiled header for our unoptimized code.
#include <nlohmann/json.hpp>
#include <regex>
#include <thread>

#include "cmake/headers/optimized.h"
#include "cmake/headers/sockets.h"

#ifdef __clang__  // GCC would compile all this again for every object
#include <CLI/CLI.hpp>

/// These functions are never called. They exist to instantiate common templates once in the
/// precompiled header rather than in every translation unit.
namespace octet::precompiled {

template <class Json>
std::string use_json(const std::string& text, std::istream& in) {
  Json value = Json::parse(text);
  value["a"] = Json::parse(in);
  value[text].push_back({{"b", 1}, {"c", text}, {"d", 1.0}, {"e", true}, {"f", text.size()}});
  for (const auto& item : value.items()) value.erase(item.key());
  if (value == value.at(0)) return value.at("c").template get<std::string>();
  return value.dump(value.value("b", 0));
}

template <class Value>
void use_value(Value value, CLI::App& options) {
  std::vector<Value> values{value};
  values.push_back(value);
  options.add_option("a", value)->check(CLI::Range(1, 2));
  EXPECT_EQ(value, value) << value;
  EXPECT_EQ(values, values) << fmt::format("{} {}", value, fmt::join(values, ""));
}

inline std::string use_regex(const std::string& text) {
  const std::regex pattern(text);
  std::smatch match;
  if (std::regex_search(text, match, pattern) || std::regex_match(text, match, pattern)) return {};
  return std::regex_replace(text, pattern, "");
}

inline void use_libraries(std::vector<std::string> words, std::istream& in, CLI::App& options) {
  const std::string text = words.front();
  bool flag = false;
  options.add_flag("--a", flag);
  options.add_option("b", words);
  use_value(0, options);
  use_value(0.0, options);
  use_value(text.size(), options);
  use_value(text, options);
  use_json<nlohmann::json>(text, in);
  use_json<nlohmann::ordered_json>(text, in);
  std::map<std::string, std::string>{}[text] = *std::set<std::string>{text}.begin();
}

}  // namespace octet::precompiled
#endif
