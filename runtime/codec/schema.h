#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/names.h"

namespace octet::codec {

/// Compiler-independent description of a type, which two processes compare before exchanging
/// values. Classes with a custom serialize() are described by name alone.
struct Schema {
  using Describe = void (*)(Schema&);

  void add(std::string_view name, std::initializer_list<Describe> parts = {});
  void add(const Names& fields);
  void add_number(std::size_t bytes);

  std::string text;
  std::vector<Describe> open;  // stack of enclosing types, used to cut off recursion
};

template <class T>
void add_schema(Schema& schema);

template <template <class...> class List, class... T>
void add_list(Schema& schema, std::string_view name, const List<T...>*) {
  schema.add(name, {add_schema<std::remove_const_t<T>>...});
}

template <class T>
void add_schema(Schema& schema) {
  if constexpr (Number<T>) {
    schema.add_number(sizeof(T));
  } else if constexpr (EncodedByFields<T> && !SerializesItself<T, Writer>) {
    schema.add(field_names<T>());
    codec::add_list(schema, type_name<T>(), static_cast<const FieldTypes<T>*>(nullptr));
  } else if constexpr (Container<T> || is_a<T, std::priority_queue>) {
    schema.add("list", {add_schema<typename T::value_type>});
  } else if constexpr (Nullable<T>) {
    schema.add("optional", {add_schema<ContentOf<T>>});
  } else if constexpr (is_a<T, std::variant> || Tuple<T>) {
    codec::add_list(schema, Tuple<T> ? "tuple" : "variant", static_cast<const T*>(nullptr));
  } else if constexpr (Expected<T>) {
    schema.add("variant", {add_schema<ValueOf<T>>, add_schema<typename T::error_type>});
  } else if constexpr (HasStandIn<T>) {
    add_schema<StandIn<T>>(schema);
  } else if constexpr (std::is_array_v<T>) {
    schema.add("array", {add_schema<ElementOf<T>>});
  } else {
    schema.add(type_name<T>());
  }
}

std::vector<std::string> schemas_of(std::initializer_list<Schema::Describe> types);

/// Returns one schema per alternative of the variant.
template <class... T>
std::vector<std::string> schemas_of(std::type_identity<std::variant<T...>>) {
  return schemas_of({add_schema<T>...});
}

}  // namespace octet::codec
