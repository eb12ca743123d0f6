#include "graders/stage7-crdt-bft/byzantine/schema.h"

#include <algorithm>

#include "runtime/random.h"

namespace octet::byzantine {
namespace {

void set_kind(Type& type) {
  using enum Type::Kind;
  if (type.parts.empty()) {  // a number, or an empty struct (encoded as one byte)
    type.kind = number;
    type.size = type.name == "NodeId" ? 4 : 1;
    if (type.name == "2" || type.name == "4" || type.name == "8") type.size = std::stoul(type.name);
  } else if (type.name == "list") {
    type.kind = type.parts[0].size == 1 ? text : list;
  } else if (type.name == "optional" || type.name == "variant") {
    type.kind = type.name == "optional" ? optional : variant;
  } else if (type.parts.size() == 1 && type.parts[0].kind == text) {
    type.kind = text;  // a struct that only wraps a string, such as a signature
  }
}

/// Parses one type from the front of a schema such as "view block Vote(8()list(1()))", tolerating
/// arbitrary input from a hostile solution.
Type take_type(std::string_view& text, int depth) {
  constexpr int max_depth = 32;
  const auto take_until = [](std::string_view& from, char end) {
    const std::string_view head = from.substr(0, from.find(end));
    from.remove_prefix(std::min(head.size() + 1, from.size()));
    return head;
  };

  const std::string_view whole = text;
  std::string_view names = take_until(text, '(');
  Type type{.name = std::string(names.substr(names.rfind(' ') + 1))};

  while (!text.empty() && text.front() != ')' && depth < max_depth) {
    Type& part = type.parts.emplace_back(take_type(text, depth + 1));
    const std::string_view field = take_until(names, ' ');
    if (part.size > 0 && part.name != "NodeId") part.key = mix(part.key, field);
  }

  take_until(text, ')');
  type.key = hash_of(whole.substr(0, whole.size() - text.size()));
  set_kind(type);
  return type;
}

/// Consumes one value from `bytes` and appends its fields, or returns false on a mismatch.
bool take_value(const Type& type, std::string_view& bytes, int depth, std::vector<Field>& fields) {
  using enum Type::Kind;
  const std::size_t index = fields.size();
  fields.push_back({&type, bytes, depth});

  std::uint64_t head = 0;  // the number that take() has consumed last
  const auto take = [&](std::size_t size) {
    if (size > bytes.size()) return false;
    head = number_in(bytes.substr(0, size));
    bytes.remove_prefix(size);
    return true;
  };
  const auto take_part = [&](const Type& part) {
    return take_value(part, bytes, depth + 1, fields);
  };

  constexpr std::size_t length_size = 4;  // the prefix of a string or a list
  constexpr std::size_t tag_size = 1;     // the prefix of an optional or a variant
  constexpr std::uint64_t absent = 1;     // the tag of an empty optional

  const auto& [kind, name, size, key, parts] = type;
  bool fits = false;
  if (kind == number) fits = take(size);
  if (kind == text) fits = take(length_size) && take(head);
  if (kind == optional) fits = take(tag_size) && (head == absent || take_part(parts[0]));
  if (kind == variant) fits = take(tag_size) && head < parts.size() && take_part(parts[head]);
  if (kind == record) fits = std::ranges::all_of(parts, take_part);
  if (kind == list) {
    for (fits = take(length_size); fits && head > 0; --head) fits = take_part(parts[0]);
  }

  fields[index].bytes.remove_suffix(bytes.size());
  return fits;
}

}  // namespace

Schema::Schema(const std::vector<std::string>& message_types) {
  for (std::string_view text : message_types) messages_.push_back(take_type(text, 0));
}

std::vector<Field> Schema::fields_of(std::string_view message) const {
  const std::uint64_t index = number_in(message.substr(0, 1));
  if (message.size() < 2 || index >= messages_.size()) return {};

  std::vector<Field> fields;
  std::string_view rest = message.substr(1);
  if (take_value(messages_[index], rest, 0, fields) && rest.empty()) return fields;

  static const Type unknown;
  return {{&unknown, message.substr(1), 0}};
}

std::uint64_t number_in(std::string_view bytes) {
  std::uint64_t number = 0;
  bytes.copy(reinterpret_cast<char*>(&number), sizeof(number));
  return number;
}

}  // namespace octet::byzantine
