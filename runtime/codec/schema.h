#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/names.h"

namespace octet::codec {

/// Describes a type in the same words with every compiler. Two programs compare these texts before
/// they exchange values. Of a class with its own serialize(), the text has only the name.
struct Schema {
  using Describe = void (*)(Schema&);

  void add(std::string_view name, std::initializer_list<Describe> parts = {});
  void add(const Names& fields);
  void add_number(std::size_t bytes);

  std::string text;
  std::vector<Describe> open;  // the types that are being described; a type may contain itself
};

template <class T>
void add_schema(Schema& schema);

template <template <class...> class List, class... T>
void add_list(Schema& schema, std::string_view name, const List<T...>*) {
  schema.add(name, {add_schema<std::remove_const_t<T>>...});
}

struct TypesOfFields {
  template <class... T>
  const std::tuple<T...>* operator()(const T&...) const {
    return nullptr;
  }
};

template <class T>
void add_schema(Schema& schema) {
  if constexpr (Number<T>) {
    schema.add_number(sizeof(T));
  } else if constexpr (EncodedByFields<T> && !SerializesItself<T, Writer>) {
    using Fields = decltype(with_fields(std::declval<const T&>(), TypesOfFields()));
    schema.add(field_names<T>());
    codec::add_list(schema, type_name<T>(), Fields());
  } else if constexpr (Container<T> || is_a<T, std::optional>) {
    schema.add(Container<T> ? "list" : "optional", {add_schema<typename T::value_type>});
  } else if constexpr (is_a<T, std::variant> || is_a<T, std::pair> || is_a<T, std::tuple>) {
    codec::add_list(schema, is_a<T, std::variant> ? "variant" : "tuple",
                    static_cast<const T*>(nullptr));
  } else {
    schema.add(type_name<T>());
  }
}

std::vector<std::string> schemas_of(std::initializer_list<Schema::Describe> types);

/// The schema of each alternative.
template <class... T>
std::vector<std::string> schemas_of(std::type_identity<std::variant<T...>>) {
  return schemas_of({add_schema<T>...});
}

}  // namespace octet::codec
