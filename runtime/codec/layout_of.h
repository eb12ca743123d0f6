#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/layout.h"
#include "runtime/codec/member_names.h"
#include "runtime/codec/names.h"

namespace octet::codec {

/// Collects the layouts of a variant's alternatives. Each function describes the current part of a
/// type, and then visits the parts inside it.
class LayoutBuilder {
 public:
  using Describe = void (*)(LayoutBuilder&);
  using Parts = std::initializer_list<Describe>;

  static Layouts build(Describe variant);

  void add_number(std::string_view kind, std::size_t bytes);
  void add_enum(std::string_view name, std::size_t bytes, const Names& enumerators);
  void add_time(std::string_view name, std::intmax_t numerator, std::intmax_t denominator,
                Describe count);
  void add_struct(std::string_view name, const Names& fields, Parts parts);
  void add_variant(Parts alternatives);
  void add_tuple(Parts elements);
  /// `size` is that of an array, or 0 if it can vary.
  void add_container(std::string_view name, std::size_t size, Describe element);
  /// A class with a serialize(), whose members may have empty names.
  void add_class(std::string_view name, const Names& members, const std::vector<Describe>& parts);
  void add_opaque(std::string_view name);

 private:
  void state(std::string_view name, std::string description);
  void visit(const std::string& step, Describe part);

  Layouts layouts_;
  Bytes tag_;
  std::string path_;            // empty until we are inside an alternative
  std::vector<Describe> open_;  // the enclosing types, at which we cut off recursion
};

template <class T>
void add_layout(LayoutBuilder& builder);

namespace detail {

/// An archive that notes which members serialize() lists.
class MemberLister : public Writer {
 public:
  MemberLister(Bytes& unused, const void* object, const MemberNames& all_names)
      : Writer(unused), object_(object), all_names_(all_names) {}

  template <class... T>
  MemberLister& operator()(const T&... members) {
    (add(members), ...);
    return *this;
  }

  template <class T>
  MemberLister& operator&(const T& member) {
    return (*this)(member);
  }

  template <class T>
  MemberLister& operator<<(const T& member) {
    return (*this)(member);
  }

  Names names;
  std::vector<LayoutBuilder::Describe> parts;

 private:
  template <class T>
  void add(const T& member) {
    if constexpr (is_a<T, cereal::NameValuePair>) {
      add(member.value);
    } else {
      names.push_back(all_names_.find(object_, __builtin_addressof(member), PlainStruct<T>));
      parts.push_back(add_layout<T>);
    }
  }

  const void* object_;
  const MemberNames& all_names_;
};

template <class T>
void add_class_layout(LayoutBuilder& builder) {
  T sample = T();
  const MemberNames names(sample);
  Bytes unused;
  MemberLister members(unused, __builtin_addressof(sample), names);
  sample.serialize(members);
  builder.add_class(type_name<T>(), members.names, members.parts);
}

/// Names the values below `Count`, or as many of them as an enum without a fixed type can hold.
template <class T, std::size_t Count = 64>
Names enumerators_of() {
  if constexpr (requires { typename std::integral_constant<T, static_cast<T>(Count - 1)>; }) {
    return []<std::size_t... I>(std::index_sequence<I...>) {
      return enumerator_names_in(spelled<static_cast<T>(I)...>());
    }(std::make_index_sequence<Count>());
  } else {
    return enumerators_of<T, Count / 2>();
  }
}

template <class T>
constexpr const char* number_kind = std::is_same_v<T, bool>       ? "bool"
                                    : std::is_same_v<T, char>     ? "char"
                                    : std::is_floating_point_v<T> ? "float"
                                    : std::is_signed_v<T>         ? "int"
                                                                  : "uint";

template <class... T>
void add_struct_layout(LayoutBuilder& builder, std::string_view name, const Names& fields,
                       TypeList<T...>) {
  builder.add_struct(name, fields, {add_layout<T>...});
}

template <class... T>
void add_variant_layout(LayoutBuilder& builder, const std::variant<T...>*) {
  builder.add_variant({add_layout<T>...});
}

template <template <class...> class Tuple, class... T>
void add_tuple_layout(LayoutBuilder& builder, const Tuple<T...>*) {
  builder.add_tuple({add_layout<std::remove_cvref_t<T>>...});
}

}  // namespace detail

template <class T>
void add_layout([[maybe_unused]] LayoutBuilder& builder) {
  [[maybe_unused]] constexpr const T* type = nullptr;
  if constexpr (std::is_same_v<T, Never>) {
    // No value has this type, so any other may take its place.
  } else if constexpr (std::is_arithmetic_v<T>) {
    builder.add_number(detail::number_kind<T>, sizeof(T));
  } else if constexpr (std::is_enum_v<T>) {
    builder.add_enum(type_name<T>(), sizeof(T), detail::enumerators_of<T>());
  } else if constexpr (is_a<T, std::chrono::duration> || is_a<T, std::chrono::time_point>) {
    builder.add_time(type_name<T>(), T::period::num, T::period::den, add_layout<typename T::rep>);
  } else if constexpr (std::is_same_v<T, NodeId>) {
    builder.add_opaque("NodeId");
  } else if constexpr (SerializesItself<T, detail::MemberLister> &&
                       std::is_default_constructible_v<T>) {
    detail::add_class_layout<T>(builder);
  } else if constexpr (EncodedByFields<T> && !SerializesItself<T, Writer>) {
    detail::add_struct_layout(builder, type_name<T>(), field_names<T>(), FieldTypes<T>());
  } else if constexpr (is_a<T, std::variant>) {
    detail::add_variant_layout(builder, type);
  } else if constexpr (Tuple<T>) {
    detail::add_tuple_layout(builder, type);
  } else if constexpr (Container<T> || Adapter<T>) {
    constexpr bool is_list = Container<T> && !requires { typename T::key_type; };
    builder.add_container(is_list ? "list" : type_name<T>(), 0, add_layout<typename T::value_type>);
  } else if constexpr (is_array<T>) {
    builder.add_container("array", sizeof(T) / sizeof(ElementOf<T>), add_layout<ElementOf<T>>);
  } else if constexpr (Nullable<T>) {
    builder.add_container("optional", 0, add_layout<ContentOf<T>>);
  } else if constexpr (Expected<T>) {
    builder.add_struct("expected", {"value", "error"},
                       {add_layout<ValueOf<T>>, add_layout<typename T::error_type>});
  } else if constexpr (HasStandIn<T>) {
    builder.add_container(type_name<T>(), 0, add_layout<StandIn<T>>);
  } else {
    builder.add_opaque(type_name<T>());
  }
}

/// Returns one layout for each alternative of `Variant`, and of any variant that it lists directly.
template <class Variant>
Layouts layouts_of() {
  return LayoutBuilder::build(add_layout<Variant>);
}

}  // namespace octet::codec
