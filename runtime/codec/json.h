#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

#include "runtime/codec/fields.h"
#include "runtime/codec/names.h"
#include "runtime/codec/traits.h"
#include "runtime/node.h"

/// Formats values as single-line JSON for messages and the trace viewer.
namespace octet::codec {

/// Appends a quoted string. Invalid UTF-8 is escaped as \u00XX, which ensures valid JSON whatever a
/// student's strings contain.
void write_json_string(std::string& out, std::string_view text);

/// Formats a duration in a readable unit, such as "150ms", "1.5s" or "20us".
std::string duration_text(Duration duration);

/// Formats small ids in decimal and large ids in hex ("0x1dbc7a41"), since the latter are positions
/// in a key space whose bits matter.
std::string id_text(NodeId id);

template <class T>
void write_json(std::string& out, const T& value);

namespace detail {

// Non-template helpers, which are compiled once instead of for every node class.
void write_number(std::string& out, std::int64_t number);
void write_number(std::string& out, std::uint64_t number);
void write_number(std::string& out, float number);
void write_number(std::string& out, double number);
void write_number(std::string& out, long double number);
void write_id(std::string& out, NodeId id);
void write(std::string& out, std::string_view text);

/// Also writes the separating comma, unless this is the object's first field.
void write_field_name(std::string& out, std::string_view name);

template <class T>
concept Text = std::convertible_to<const T&, std::string_view>;

template <class T>
concept Range = requires(const T& value) { value.begin(); };

/// Archive that we pass to serialize() to print a class's members as the elements of a JSON array.
class ArrayWriter {
 public:
  explicit ArrayWriter(std::string& out) : out_(out) {}

  template <class... T>
  void operator()(const T&... values) {
    (add(values), ...);
  }

 private:
  template <class T>
  void add(const T& value) {
    if (count_++ > 0) write(out_, ",");
    write_json(out_, value);
  }

  std::string& out_;
  int count_ = 0;
};

template <class T>
void write_fields(std::string& out, const T& value) {
  auto name = field_names<T>().begin();
  const auto write_field = [&](const auto& field) {
    write_field_name(out, *name++);
    write_json(out, field);
  };
  with_fields(value, [&](const auto&... fields) { (write_field(fields), ...); });
}

/// Writes a map as a JSON object, converting keys to strings where necessary.
template <class T>
void write_map(std::string& out, const T& map) {
  out += '{';
  bool first = true;
  for (const auto& [key, value] : map) {
    if (!first) out += ',';
    first = false;

    std::string name;
    write_json(name, key);
    if (name.starts_with('"')) {
      out += name;
    } else {
      write_json_string(out, name);
    }

    out += ':';
    write_json(out, value);
  }
  out += '}';
}

}  // namespace detail

template <class T>
void write_json(std::string& out, const T& value) {
  using namespace detail;
  if constexpr (std::is_same_v<T, bool>) {
    write(out, value ? "true" : "false");
  } else if constexpr (std::is_floating_point_v<T>) {
    write_number(out, value);
  } else if constexpr (std::is_integral_v<T>) {
    using Widest = std::conditional_t<std::is_signed_v<T>, std::int64_t, std::uint64_t>;
    write_number(out, static_cast<Widest>(value));
  } else if constexpr (std::is_enum_v<T>) {
    const std::string_view name = enumerator_name(value);
    if (name.empty()) {
      write_json(out,
                 +static_cast<std::underlying_type_t<T>>(value));  // + turns a bool into 0 or 1
    } else {
      write_json_string(out, name);
    }
  } else if constexpr (std::is_same_v<T, NodeId>) {
    write_id(out, value);
  } else if constexpr (PlainStruct<T> && !Range<T>) {
    write(out, "{");
    write_fields(out, value);
    write(out, "}");
  } else if constexpr (is_a<T, std::chrono::duration>) {
    write_json_string(out, duration_text(std::chrono::duration_cast<Duration>(value)));
  } else if constexpr (is_a<T, std::chrono::time_point>) {
    write_json(out, value.time_since_epoch());
  } else if constexpr (is_a<T, std::optional>) {
    if (value.has_value()) {
      write_json(out, *value);
    } else {
      write(out, "null");
    }
  } else if constexpr (is_a<T, std::variant>) {
    const auto write_content = [&]<class Content>(const Content& content) {
      write(out, "{");
      write_field_name(out, type_name<Content>());
      write_json(out, content);
      write(out, "}");
    };
    visit_one(value, write_content);
  } else if constexpr (Text<T>) {
    write_json_string(out, value);
  } else if constexpr (Map<T>) {
    write_map(out, value);
  } else if constexpr (Range<T>) {
    write(out, "[");
    ArrayWriter list(out);
    for (const auto& element : value) list(static_cast<const typename T::value_type&>(element));
    write(out, "]");
  } else if constexpr (Adapter<T>) {
    write_json(out, container_of(value));
  } else if constexpr (is_a<T, std::pair> || is_a<T, std::tuple>) {
    write(out, "[");
    std::apply(ArrayWriter(out), value);
    write(out, "]");
  } else {
    write(out, "[");
    ArrayWriter writer(out);
    const_cast<T&>(value).serialize(writer);
    write(out, "]");
  }
}

template <class T>
std::string to_json(const T& value) {
  std::string out;
  write_json(out, value);
  return out;
}

}  // namespace octet::codec
