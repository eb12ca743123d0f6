#pragma once

#include <cereal/cereal.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

#include "runtime/codec/compile_error.h"
#include "runtime/codec/fields.h"
#include "runtime/codec/stand_ins.h"
#include "runtime/codec/traits.h"
#include "runtime/node.h"

/// Decides which types bytes.h can encode. Each field or member that it can't encode gets one
/// compile error, and compilation continues, so that a single build reports them all.
namespace octet::codec {

class Writer;
class Reader;

/// Types that are encoded by copying their in-memory representation.
template <class T>
concept Number = std::is_arithmetic_v<T> || std::is_enum_v<T> || is_a<T, std::chrono::duration> ||
                 is_a<T, std::chrono::time_point> || Date<T>;

template <class T, class Archive>
concept SerializesItself = requires(T& value, Archive& archive) { value.serialize(archive); };

/// Types with save() and load(), or with free functions for cereal.
template <class T>
concept EncodedByCereal =
    std::is_class_v<T> && (cereal::traits::is_output_serializable<T, Writer>::value ||
                           cereal::traits::is_input_serializable<T, Reader>::value);

template <class T>
concept EncodedByFields = PlainStruct<T> || (HasFields<T> && !Container<T> &&
                                             !SerializesItself<T, Writer> && !EncodedByCereal<T>);

template <class T>
constexpr auto find_obstacles();

template <class... A, class... B>
constexpr TypeList<A..., B...> operator+(TypeList<A...>, TypeList<B...>) {
  return {};
}

template <template <class...> class List, class... T>
constexpr auto find_obstacles_in(const List<T...>*) {
  return (TypeList<>() + ... + find_obstacles<std::remove_cvref_t<T>>());
}

/// Returns a TypeList of what keeps us from encoding T. We look into the standard library's types,
/// whereas a struct or a class is checked when its own encoder is compiled.
template <class T>
constexpr auto find_obstacles() {
  if constexpr (std::is_same_v<T, Never> || Number<T> || SerializesItself<T, Writer> ||
                EncodedByFields<T>) {
    return TypeList<>();
  } else if constexpr (Container<T> && !is_standard<T>) {
    return TypeList<>();  // it may contain itself
  } else if constexpr (Container<T> || Adapter<T>) {
    return find_obstacles<typename T::value_type>();
  } else if constexpr (is_array<T>) {
    return find_obstacles<ElementOf<T>>();
  } else if constexpr (Nullable<T>) {
    return find_obstacles<ContentOf<T>>();
  } else if constexpr (Tuple<T> || is_a<T, std::variant>) {
    return find_obstacles_in(static_cast<const T*>(nullptr));
  } else if constexpr (Expected<T>) {
    return find_obstacles<ValueOf<T>>() + find_obstacles<typename T::error_type>();
  } else if constexpr (HasStandIn<T> || EncodedByCereal<T>) {
    return TypeList<>();
  } else {
    return TypeList<T>();
  }
}

template <class T>
using Obstacles = decltype(find_obstacles<T>());

template <class T>
concept Encodable = std::is_same_v<Obstacles<T>, TypeList<>>;

/// Completes a sentence that begins with the name of an obstacle.
template <class T>
constexpr const char* remedy() {
  if constexpr (is_a<T, std::shared_ptr> || is_a<T, std::weak_ptr>) {
    return "would be shared by the copies of a node; store the value itself";
  } else if constexpr (is_a<T, std::unique_ptr>) {
    return "doesn't say what it points to; use a std::variant or a std::vector";
  } else if constexpr (std::is_pointer_v<T> || (is_standard<T> && Range<T>)) {
    return "refers to memory that it doesn't own; store a copy, such as a std::string";
  } else if constexpr (is_standard<T> || !std::is_class_v<T>) {
    return "has no portable representation; store the data that it is made from";
  } else if constexpr (Struct<T>) {
    return "has more than 32 fields; group some in a struct";
  } else {
    return "has members that are private, virtual or inherited; give it a public serialize()";
  }
}

/// `Place` has the name() of the field or member that contains the obstacle.
template <class Place, class Obstacle>
struct CannotBeEncoded {
  static constexpr std::string message() {
    return Place::template name<Obstacle>() + " cannot be encoded: " + written_type<Obstacle>() +
           ' ' + remedy<Obstacle>();
  }
};

template <class Class, std::size_t Position>
struct FieldOf {
  template <class Obstacle>
  static constexpr std::string name() {
    return written_type<Class>() + "::" + written_field<Class, Position>();
  }
};

template <class Class, class Member>
struct MemberOf {
  template <class Obstacle>
  static constexpr std::string name() {
    return written_type<Class>() + "::" + written_members<Class, Member>();
  }
};

struct WholeValue {
  template <class Obstacle>
  static constexpr std::string name() {
    return written_type<Obstacle>();
  }
};

template <class Place, class... Obstacle>
constexpr void report_all(TypeList<Obstacle...>) {
  (..., report<CannotBeEncoded<Place, Obstacle>>());
}

template <class T>
constexpr void check_encodable() {
  if constexpr (!Encodable<T>) report_all<WholeValue>(Obstacles<T>());
}

template <class Class, class Member>
constexpr void check_member() {
  if constexpr (!Encodable<Member>) report_all<MemberOf<Class, Member>>(Obstacles<Member>());
}

template <class Class, class... Field, std::size_t... Position>
constexpr void check_fields(TypeList<Field...>, std::index_sequence<Position...>) {
  if constexpr (!(Encodable<Field> && ...)) {
    (..., report_all<FieldOf<Class, Position>>(Obstacles<Field>()));
  }
}

template <class Class>
constexpr void check_fields() {
  check_fields<Class>(FieldTypes<Class>(), std::make_index_sequence<field_count<Class>()>());
}

/// Compiles serialize() with an archive that calls check_member(), but doesn't run it.
template <class Class, class Archive>
constexpr void check_members() {
  if constexpr (SerializesItself<Class, Archive>) {
    [[maybe_unused]] const auto check = [](Class& value, Archive& archive) {
      value.serialize(archive);
    };
  }
}

template <class T>
struct CannotBeDecoded {
  static constexpr std::string message() {
    return written_type<T>() + " cannot be decoded without a default constructor";
  }
};

/// Returns whether we can create a T to decode into, and reports an error otherwise.
template <class T>
consteval bool check_constructible() {
  // std::is_default_constructible may remember "false" from before an enclosing class was complete.
  constexpr bool is_constructible = requires { T(); };
  if constexpr (!is_constructible) report<CannotBeDecoded<T>>();
  return is_constructible;
}

}  // namespace octet::codec
