#pragma once

#include <bit>
#include <cereal/cereal.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/codec/encodable.h"
#include "runtime/codec/fields.h"
#include "runtime/codec/stand_ins.h"
#include "runtime/codec/traits.h"
#include "runtime/node.h"

// The encoding half of bytes.h, which is the header to include.
namespace octet {

/// Encoded message, timer, input, output, record or state. We use std::string so that short values
/// avoid a heap allocation.
using Bytes = std::string;

/// Thrown by decode() if the bytes are not a valid encoding of the requested type.
struct DecodeError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

namespace codec {

static_assert(std::endian::native == std::endian::little, "the encoding is little-endian");

/// Contiguous containers of numbers, including std::string, which we can copy in bulk. This
/// excludes std::vector<bool>, whose elements are not addressable.
template <class T>
concept Packed = Container<T> && Number<typename T::value_type> && requires(const T& value) {
  { *value.data() } -> std::same_as<const typename T::value_type&>;
};

/// Stands for a type that check_encodable() has already rejected, or that only cereal has seen.
[[gnu::error("a value that cannot be encoded was passed to an archive")]] void reject_value();

template <class Class>
class MemberCheck;

/// Output archive for cereal that appends to a byte string. The encoding is canonical: numbers are
/// fixed-width and little-endian, sizes take four bytes, and unordered containers are sorted.
///
/// We encode common types directly because cereal's traits are slow to compile, falling back on
/// cereal for others such as classes with save() and load().
class Writer : public cereal::OutputArchive<Writer, cereal::AllowEmptyClassElision> {
 public:
  explicit Writer(Bytes& out);
  ~Writer() override;

  template <class... T>
  Writer& operator()(const T&... values) {
    (encode_value(values), ...);
    return *this;
  }

  Writer& operator&(const auto& value) { return (*this)(value); }
  Writer& operator<<(const auto& value) { return (*this)(value); }

  void write(const void* data, std::size_t size);
  void write_size(std::size_t size);

 private:
  /// Like write(), but without a call to memcpy(). bytes.cc defines it for powers of two.
  template <std::size_t size>
  void write_fixed(const void* data);
  void grow(std::size_t more);

  template <class T>
  void encode_value(const T& value) {
    if constexpr (Number<T> && std::has_single_bit(sizeof value)) {
      write_fixed<sizeof value>(&value);
    } else if constexpr (Number<T>) {
      write(&value, sizeof value);
    } else if constexpr (SerializesItself<T, Writer>) {
      check_members<T, MemberCheck<T>>();
      const_cast<T&>(value).serialize(*this);  // serialize() is non-const but only reads here
    } else if constexpr (EncodedByFields<T>) {
      check_fields<T>();
      with_fields(value, [this](const auto&... fields) { this->encode_fields(fields...); });
    } else if constexpr (Packed<T>) {
      write_size(value.size());
      write(value.data(), value.size() * sizeof(typename T::value_type));
    } else if constexpr (Unordered<T>) {
      encode_unordered(value);
    } else if constexpr (Adapter<T>) {
      encode_value(container_of(value));
    } else if constexpr (Container<T>) {
      write_size(static_cast<std::size_t>(std::ranges::distance(value)));
      for (const auto& element : value) encode_element<T>(element);
    } else if constexpr (is_array<T>) {
      for (const auto& element : value) encode_value(element);
    } else if constexpr (is_a<T, std::pair>) {
      encode_value(value.first);
      encode_value(value.second);
    } else if constexpr (is_a<T, std::tuple>) {
      std::apply(*this, value);
    } else if constexpr (Nullable<T>) {
      encode_value(!value);
      if (value) encode_value(*value);
    } else if constexpr (is_a<T, std::variant>) {
      encode_value(static_cast<std::uint8_t>(value.index()));
      visit_one(value, [this](const auto& content) { this->encode_value(content); });
    } else if constexpr (Expected<T>) {
      encode_expected(value);
    } else if constexpr (HasStandIn<T>) {
      encode_value(codec::stand_in(value));
    } else if constexpr (EncodedByCereal<T>) {
      OutputArchive::operator()(value);
    } else {
      reject_value();
    }
  }

  /// The elements of a std::flat_map and a std::vector<bool> are proxies.
  template <class T>
  void encode_element(const auto& element) {
    if constexpr (Map<T>) {
      encode_value(element.first);
      encode_value(element.second);
    } else {
      encode_value<typename T::value_type>(element);
    }
  }

  /// Uses the same bytes as a variant of the value and the error.
  template <class T>
  void encode_expected(const T& expected) {
    encode_value(!expected.has_value());
    if (expected.has_value()) {
      encode_value(value_of(expected));
    } else {
      encode_value(expected.error());
    }
  }

  template <class T>
  void encode_unordered(const T& container) {
    std::vector<Bytes> elements;
    for (const auto& element : container) {
      Writer(elements.emplace_back()).encode_value(element);
    }
    write_sorted(std::move(elements));
  }
  void write_sorted(std::vector<Bytes> elements);

  template <class... T>
  void encode_fields(const T&... fields) {
    (encode_value(fields), ...);
  }
  /// An empty struct takes one byte, because read_size() assumes that no element is smaller.
  void encode_fields() { encode_value('\0'); }

  void encode_value(const Never&) {}

  Bytes& out_;
};

/// An archive that is only compiled, in order to report the members that can't be encoded.
template <class Class>
class MemberCheck : public Writer {
 public:
  template <class... T>
  MemberCheck& operator()(const T&...) {
    (..., check_member<Class, T>());
    return *this;
  }
};

}  // namespace codec
}  // namespace octet
