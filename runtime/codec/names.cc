#include "runtime/codec/names.h"

#include <algorithm>
#include <string>

namespace octet::codec::detail {
namespace {

std::string_view last_word(std::string_view spelling) {
  return spelling.substr(spelling.find_last_of(":. ") + 1);
}

}  // namespace

// GCC writes "{... (& sample<M>.Sample<M>::value.M::term))}, {...", and Clang
// "{&sample.value.term}, {...".
Names field_names_in(std::string_view spelling) {
  constexpr std::string_view before = "value.";
  Names names;
  auto start = spelling.find(before);
  while (start != std::string_view::npos) {
    spelling.remove_prefix(start + before.size());
    start = spelling.find(before);
    const std::string_view field = spelling.substr(0, start);
    const bool is_gcc = field.contains("))");
    names.push_back(last_word(field.substr(0, is_gcc ? field.find("))") : field.find('}'))));
  }
  return names;
}

Names numbered_fields(std::size_t count) {
  static const std::array<std::string, max_fields> numbers = [] {
    std::array<std::string, max_fields> all;
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = '#' + std::to_string(i + 1);
    return all;
  }();
  return {numbers.data(), numbers.data() + count};
}

// GCC writes "Values = {Role::leader, (Role)1}]", and Clang "Values = <Role::leader, (Role)1>]".
Names enumerator_names_in(std::string_view spelling) {
  constexpr std::string_view before = "Values = ";
  spelling.remove_prefix(spelling.find(before) + before.size());

  Names names;
  while (!spelling.empty()) {
    const auto end = std::min(spelling.find(", "), spelling.size() - 2);
    const auto word = last_word(spelling.substr(0, end));
    names.push_back(word.contains(')') ? std::string_view() : word);
    spelling.remove_prefix(end + 2);
  }
  return names;
}

std::string_view type_name_in(std::string_view spelling) {
  constexpr std::string_view before = "T = ";
  const auto type = spelling.substr(spelling.find(before) + before.size());
  return last_word(type.substr(0, type.find_first_of(";]<")));
}

}  // namespace octet::codec::detail
