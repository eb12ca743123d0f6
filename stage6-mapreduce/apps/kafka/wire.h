#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/fields.h"
#include "runtime/codec/traits.h"

/// How Kafka encodes its messages: plain structs, field by field, with the most significant byte
/// first. The C++ type of a field says which type of the protocol it has:
///
///     std::int8_t ... std::int64_t, enums    INT8 ... INT64
///     std::string, Blob                      STRING, BYTES
///     std::optional                          NULLABLE_STRING, and an array that can be null
///     std::vector                            ARRAY
///     Since<7, T>                            a field that older versions of the message lack
///     Version                                the version itself, which takes no bytes
namespace octet::kafka {

struct Blob {
  std::string bytes;
};

template <int version, class T>
struct Since {
  static constexpr int since = version;
  T value = {};
};

struct Version {
  int number = 0;
};

template <class T>
concept IsNumber = std::is_integral_v<T> || std::is_enum_v<T>;

template <class T>
concept IsVersioned = requires { T::since; };

/// Type of the length that precedes a string or an array, where -1 denotes null.
template <class T>
using LengthPrefix = std::conditional_t<std::is_same_v<T, std::string>, std::int16_t, std::int32_t>;

/// Appends the encoding of `value` in the given protocol version to `out`.
template <class T>
void write_to(std::string& out, const T& value, int version) {
  [[maybe_unused]] const auto add = [&](const auto&... parts) -> void {
    (write_to(out, parts, version), ...);
  };
  if constexpr (IsNumber<T>) {
    for (std::size_t remaining = sizeof(T); remaining-- > 0;) {
      out += static_cast<char>(static_cast<std::uint64_t>(value) >> (8 * remaining));
    }
  } else if constexpr (std::is_same_v<T, std::string>) {
    add(static_cast<std::int16_t>(value.size()));
    out += value;
  } else if constexpr (std::is_same_v<T, Blob>) {
    add(static_cast<std::int32_t>(value.bytes.size()));
    out += value.bytes;
  } else if constexpr (IsVersioned<T>) {
    if (version >= T::since) add(value.value);
  } else if constexpr (codec::is_a<T, std::optional>) {
    if (value) {
      add(*value);
    } else {
      add(LengthPrefix<typename T::value_type>(-1));
    }
  } else if constexpr (codec::is_a<T, std::vector>) {
    add(static_cast<std::int32_t>(value.size()));
    for (const auto& element : value) add(element);
  } else if constexpr (!std::is_same_v<T, Version>) {
    codec::with_fields(value, add);
  }
}

/// Decodes a message without reading out of bounds, throwing DecodeError on malformed input.
class Reader {
 public:
  static constexpr std::int32_t max_elements = 10'000;  // per array

  Reader(std::string_view in, int version) : remaining_(in), version_(version) {}

  template <class T>
  void read(T& value) {
    if constexpr (IsNumber<T>) {
      std::uint64_t number = 0;
      for (const char byte : take(sizeof(T))) {
        number = number << 8 | static_cast<unsigned char>(byte);
      }
      value = static_cast<T>(number);
    } else if constexpr (std::is_same_v<T, std::string>) {
      value = take(size<std::int16_t>().value_or(0));
    } else if constexpr (std::is_same_v<T, Blob>) {
      value.bytes = take(size<std::int32_t>().value_or(0));
    } else if constexpr (IsVersioned<T>) {
      if (version_ >= T::since) read(value.value);
    } else if constexpr (std::is_same_v<T, Version>) {
      value.number = version_;
    } else if constexpr (codec::is_a<T, std::optional>) {
      read_optional(value);
    } else if constexpr (codec::is_a<T, std::vector>) {
      read_elements(value, size<std::int32_t>().value_or(0));
    } else {
      codec::with_fields(value, [&](auto&... fields) { (read(fields), ...); });
    }
  }

  std::string_view remaining() const { return remaining_; }

 private:
  /// Reads a length prefix, returning nullopt for a null value.
  template <class Size>
  std::optional<std::size_t> size() {
    Size size = 0;
    read(size);
    if (size < -1) throw DecodeError("a size is negative");
    if (size == -1) return std::nullopt;
    return static_cast<std::size_t>(size);
  }

  template <class T>
  void read_optional(std::optional<T>& value) {
    const auto size = this->size<LengthPrefix<T>>();
    value.reset();
    if (!size) return;
    if constexpr (std::is_same_v<T, std::string>) {
      value = take(*size);
    } else {
      read_elements(value.emplace(), *size);
    }
  }

  template <class T>
  void read_elements(std::vector<T>& elements, std::size_t count) {
    if (count > max_elements) {
      throw DecodeError("an array exceeds the limit of " + std::to_string(max_elements) +
                        " elements");
    }
    elements.clear();
    for (; count > 0; --count) read(elements.emplace_back());
  }

  std::string_view take(std::size_t size) {
    if (size > remaining_.size()) throw DecodeError("the message is truncated");
    const std::string_view taken = remaining_.substr(0, size);
    remaining_.remove_prefix(size);
    return taken;
  }

  std::string_view remaining_;
  int version_;
};

template <class T>
std::string write(const T& value, int version = 0) {
  std::string out;
  write_to(out, value, version);
  return out;
}

/// Ignores trailing bytes, because newer versions of some structs only append fields.
template <class T>
T read(std::string_view bytes, int version = 0) {
  T value;
  Reader(bytes, version).read(value);
  return value;
}

}  // namespace octet::kafka
