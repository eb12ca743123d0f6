#pragma once

#include <string>
#include <string_view>
#include <type_traits>

#include "runtime/codec/bytes.h"
#include "runtime/codec/json.h"
#include "runtime/codec/member_names.h"

/// Formats the members that a class lists in serialize() as JSON, under the names in its code:
///
///     {"term_":3,"followers_":{"[4]":{"next":2,"match":0}},"log_":{"entries_":[]}}
///
/// A map's keys are in brackets, and a member whose name is unknown gets its position, as in "#2".
/// Anything that encode() accepts works here too, if only as a size and a hash.
namespace octet::codec {

template <class T>
void write_member(std::string& out, const T& value);

namespace detail {

/// Replaces the end of a long text by its size and a hash.
void write_short_text(std::string& out, std::string_view text);
void write_opaque(std::string& out, std::string_view bytes);
void write_key(std::string& out, const std::string& key_json);
void separate_items(std::string& out);

/// The archive that we pass to serialize(). It offers the operators of cereal's archives.
class MemberWriter {
 public:
  using is_loading = std::false_type;
  using is_saving = std::true_type;

  MemberWriter(std::string& out, const void* object, const MemberNames& names)
      : out_(out), object_(object), names_(names) {}

  template <class... T>
  MemberWriter& operator()(const T&... members) {
    (add(members), ...);
    return *this;
  }

  template <class T>
  MemberWriter& operator&(const T& member) {
    return (*this)(member);
  }

  template <class T>
  MemberWriter& operator<<(const T& member) {
    return (*this)(member);
  }

 private:
  template <class T>
  void add(const T& member) {
    write_name(__builtin_addressof(member), std::is_class_v<T> && std::is_aggregate_v<T>);
    write_member(out_, member);
  }

  void write_name(const void* member, bool is_struct);

  std::string& out_;
  const void* object_;
  const MemberNames& names_;
  int position_ = 0;
};

template <class T>
concept Scalar = Number<T> || std::is_same_v<T, NodeId>;

template <class T>
void write_class(std::string& out, const T& object) {
  static const MemberNames names(object);
  MemberWriter writer(out, __builtin_addressof(object), names);
  write(out, "{");
  const_cast<T&>(object).serialize(writer);  // serialize() is non-const but only reads here
  write(out, "}");
}

template <class T>
void write_struct(std::string& out, const T& value) {
  auto name = field_names<T>().begin();
  write(out, "{");
  with_fields(value, [&](const auto&... fields) {
    ((write_field_name(out, *name++), write_member(out, fields)), ...);
  });
  write(out, "}");
}

/// Writes an object with one field.
template <class T>
void write_labeled_member(std::string& out, std::string_view label, const T& value) {
  write(out, "{");
  write_field_name(out, label);
  write_member(out, value);
  write(out, "}");
}

template <class T>
void write_entries(std::string& out, const T& map) {
  write(out, "{");
  for (const auto& [key, value] : map) {
    std::string name;
    write_member(name, key);
    write_key(out, name);
    write_member(out, value);
  }
  write(out, "}");
}

template <class T>
void write_item(std::string& out, const T& item) {
  separate_items(out);
  write_member(out, item);
}

}  // namespace detail

template <class T>
void write_member(std::string& out, const T& value) {
  using namespace detail;
  if constexpr (Scalar<T>) {
    write_json(out, value);
  } else if constexpr (std::is_same_v<T, std::string>) {
    write_short_text(out, value);
  } else if constexpr (Map<T> && !SerializesItself<T, MemberWriter>) {
    write_entries(out, value);
  } else if constexpr (SerializesItself<T, MemberWriter>) {
    write_class(out, value);
  } else if constexpr (EncodedByFields<T> && !SerializesItself<T, Writer>) {
    write_struct(out, value);
  } else if constexpr (Container<T> || is_array<T>) {
    write(out, "[");
    for (const auto& item : value) write_item<ElementOf<T>>(out, item);
    write(out, "]");
  } else if constexpr (Adapter<T>) {
    write_member(out, container_of(value));
  } else if constexpr (Tuple<T>) {
    write(out, "[");
    std::apply([&](const auto&... items) { (write_item(out, items), ...); }, value);
    write(out, "]");
  } else if constexpr (Nullable<T>) {
    value ? write_member(out, *value) : write(out, "null");
  } else if constexpr (is_a<T, std::variant>) {
    visit_one(value, [&]<class Content>(const Content& content) -> void {
      write_labeled_member(out, type_name<Content>(), content);
    });
  } else if constexpr (HasStandIn<T>) {
    write_member(out, codec::stand_in(value));
  } else if constexpr (Expected<T>) {
    if (value) {
      write_labeled_member(out, "value", value_of(value));
    } else {
      write_labeled_member(out, "error", value.error());
    }
  } else {
    Bytes bytes;
    Writer writer(bytes);
    writer(value);
    write_opaque(out, bytes);
  }
}

/// Returns "" for a class that doesn't list its members in a template serialize().
template <class Class>
std::string members_json(const Class& object) {
  std::string out;
  if constexpr (SerializesItself<Class, detail::MemberWriter>) detail::write_class(out, object);
  return out;
}

}  // namespace octet::codec
