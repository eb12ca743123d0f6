#pragma once

#include <chrono>
#include <cstdint>
#include <format>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

#include "runtime/codec/fields.h"
#include "runtime/codec/names.h"
#include "runtime/codec/stand_ins.h"
#include "runtime/codec/traits.h"

namespace octet {
struct NodeId;  // node.h, which includes this file
}

/// Formats values as single-line JSON for messages and the trace viewer. A value that we
/// can't look into, such as a std::function, appears as the name of its type.
namespace octet::codec {

/// Appends a quoted string. Invalid UTF-8 is escaped as \u00XX, which ensures valid JSON whatever a
/// student's strings contain.
void write_json_string(std::string& out, std::string_view text);

/// Formats a duration in a readable unit, such as "150ms", "1.5s" or "20us".
std::string duration_text(std::chrono::nanoseconds duration);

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

/// Archive that we pass to serialize() to print a class's members as the elements of a JSON array.
class ArrayWriter {
 public:
  using is_loading = std::false_type;
  using is_saving = std::true_type;

  explicit ArrayWriter(std::string& out) : out_(out) {}

  template <class... T>
  ArrayWriter& operator()(const T&... values) {
    (add(values), ...);
    return *this;
  }

  template <class T>
  ArrayWriter& operator&(const T& value) {
    return (*this)(value);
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
concept ListsMembers = requires(T& value, ArrayWriter& archive) { value.serialize(archive); };

template <class T>
void write_fields(std::string& out, const T& value) {
  auto name = field_names<T>().begin();
  const auto write_field = [&](const auto& field) {
    write_field_name(out, *name++);
    write_json(out, field);
  };

  write(out, "{");
  with_fields(value, [&](const auto&... fields) { (write_field(fields), ...); });
  write(out, "}");
}

/// Writes an object with one field.
template <class T>
void write_labeled(std::string& out, std::string_view label, const T& value) {
  write(out, "{");
  write_field_name(out, label);
  write_json(out, value);
  write(out, "}");
}

template <class T>
void write_elements(std::string& out, const T& range) {
  write(out, "[");
  ArrayWriter list(out);
  for (const ElementOf<T>& element : range) list(element);
  write(out, "]");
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
    write_fields(out, value);
  } else if constexpr (is_a<T, std::chrono::duration>) {
    write_json_string(out,
                      duration_text(std::chrono::duration_cast<std::chrono::nanoseconds>(value)));
  } else if constexpr (is_a<T, std::chrono::time_point>) {
    write_json(out, value.time_since_epoch());
  } else if constexpr (Nullable<T>) {
    if (value) {
      write_json(out, *value);
    } else {
      write(out, "null");
    }
  } else if constexpr (is_a<T, std::variant>) {
    visit_one(value, [&]<class Content>(const Content& content) -> void {
      write_labeled(out, type_name<Content>(), content);
    });
  } else if constexpr (Expected<T>) {
    if (value) {
      write_labeled(out, "value", value_of(value));
    } else {
      write_labeled(out, "error", value.error());
    }
  } else if constexpr (std::is_array_v<T> && Text<T>) {
    const std::string_view all(value, std::size(value));  // it may lack a terminating null
    write_json_string(out, all.substr(0, all.find('\0')));
  } else if constexpr (Text<T>) {
    write_json_string(out, value);
  } else if constexpr (HasStandIn<T>) {
    write_json(out, codec::stand_in(value));
  } else if constexpr (Date<T>) {
    write_json_string(out, std::format("{}", value));
  } else if constexpr (Map<T>) {
    write_map(out, value);
  } else if constexpr (Range<T> || is_array<T>) {
    write_elements(out, value);
  } else if constexpr (Adapter<T>) {
    write_json(out, container_of(value));
  } else if constexpr (Tuple<T>) {
    write(out, "[");
    std::apply(ArrayWriter(out), value);
    write(out, "]");
  } else if constexpr (ListsMembers<T>) {
    write(out, "[");
    ArrayWriter writer(out);
    const_cast<T&>(value).serialize(writer);
    write(out, "]");
  } else if constexpr (HasFields<T>) {
    write_fields(out, value);
  } else {
    write_json_string(out, type_name<T>());
  }
}

template <class T>
std::string to_json(const T& value) {
  std::string out;
  write_json(out, value);
  return out;
}

}  // namespace octet::codec
