#pragma once

#include <bit>
#include <cereal/cereal.hpp>
#include <cereal/types/array.hpp>
#include <cereal/types/tuple.hpp>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/codec/fields.h"
#include "runtime/codec/traits.h"
#include "runtime/node.h"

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

/// Types that are encoded by copying their in-memory representation.
template <class T>
concept Number = std::is_arithmetic_v<T> || std::is_enum_v<T> || is_a<T, std::chrono::duration> ||
                 is_a<T, std::chrono::time_point>;

/// Contiguous containers of numbers, including std::string, which we can copy in bulk. This
/// excludes std::vector<bool>, whose elements are not addressable.
template <class T>
concept Packed = Container<T> && Number<typename T::value_type> && requires(const T& value) {
  { *value.data() } -> std::same_as<const typename T::value_type&>;
};

template <class T, class Archive>
concept SerializesItself = requires(T& value, Archive& archive) { value.serialize(archive); };

template <class T>
concept EncodedByFields = PlainStruct<T> && !requires { std::tuple_size<T>::value; };

/// Output archive for cereal that appends to a byte string. The encoding is canonical: numbers are
/// fixed-width and little-endian, sizes take four bytes, and unordered containers are sorted.
///
/// We encode common types directly because cereal's traits are slow to compile, falling back on
/// cereal for others such as std::tuple and classes with save() and load().
class Writer : public cereal::OutputArchive<Writer, cereal::AllowEmptyClassElision> {
 public:
  explicit Writer(Bytes& out);
  ~Writer() override;

  template <class... T>
  Writer& operator()(const T&... values) {
    (encode_value(values), ...);
    return *this;
  }

  void write(const void* data, std::size_t size);
  void write_size(std::size_t size);

 private:
  template <class T>
  void encode_value(const T& value) {
    if constexpr (Number<T>) {
      write(&value, sizeof(value));
    } else if constexpr (SerializesItself<T, Writer>) {
      const_cast<T&>(value).serialize(*this);  // serialize() is non-const but only reads here
    } else if constexpr (EncodedByFields<T>) {
      with_fields(value, [this](const auto&... fields) { this->encode_fields(fields...); });
    } else if constexpr (Packed<T>) {
      write_size(value.size());
      write(value.data(), value.size() * sizeof(typename T::value_type));
    } else if constexpr (Unordered<T>) {
      encode_unordered(value);
    } else if constexpr (Adapter<T>) {
      encode_value(container_of(value));
    } else if constexpr (Container<T>) {
      write_size(value.size());
      for (const auto& element : value) encode_value<typename T::value_type>(element);
    } else if constexpr (is_a<T, std::pair>) {
      encode_value(value.first);
      encode_value(value.second);
    } else if constexpr (is_a<T, std::optional>) {
      encode_value(!value.has_value());
      if (value.has_value()) encode_value(*value);
    } else if constexpr (is_a<T, std::variant>) {
      encode_value(static_cast<std::uint8_t>(value.index()));
      visit_one(value, [this](const auto& content) { this->encode_value(content); });
    } else {
      OutputArchive::operator()(value);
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

/// Input archive matching Writer. Reads are bounds-checked, and container sizes are validated
/// against the remaining input before allocating memory.
class Reader : public cereal::InputArchive<Reader, cereal::AllowEmptyClassElision> {
 public:
  explicit Reader(std::string_view in);
  ~Reader() override;

  template <class... T>
  Reader& operator()(T&&... values) {
    (decode_value(values), ...);
    return *this;
  }

  void read(void* data, std::size_t size);
  bool read_bool();

  /// Rejects a size larger than the remaining input, since every element takes at least one byte.
  std::size_t read_size();

  std::size_t left() const { return remaining_.size(); }

 private:
  template <class T>
  void decode_value(T& value) {
    if constexpr (std::is_same_v<T, bool>) {
      value = read_bool();
    } else if constexpr (Number<T>) {
      read(&value, sizeof(value));
    } else if constexpr (SerializesItself<T, Reader>) {
      value.serialize(*this);
    } else if constexpr (EncodedByFields<T>) {
      with_fields(value, [this](auto&... fields) { this->decode_fields(fields...); });
    } else if constexpr (Packed<T>) {
      value.resize(read_size());
      read(value.data(), value.size() * sizeof(typename T::value_type));
    } else if constexpr (Container<T>) {
      decode_elements(value);
    } else if constexpr (Adapter<T>) {
      decode_value(const_cast<typename T::container_type&>(container_of(value)));
    } else if constexpr (is_a<T, std::pair>) {
      decode_value(value.first);
      decode_value(value.second);
    } else if constexpr (is_a<T, std::optional>) {
      value.reset();
      if (!read_bool()) decode_value(value.emplace());
    } else if constexpr (is_a<T, std::variant>) {
      decode_variant(value);
    } else {
      InputArchive::operator()(value);
    }
  }

  template <class... T>
  void decode_fields(T&... fields) {
    (decode_value(fields), ...);
  }
  void decode_fields() {
    char nothing = 0;
    decode_value(nothing);
  }

  template <class T>
  void decode_elements(T& container) {
    container.clear();
    for (std::size_t left = read_size(); left > 0; --left) {
      if constexpr (Map<T>) {
        typename T::key_type key;
        typename T::mapped_type mapped;
        decode_value(key);
        decode_value(mapped);
        container.emplace_hint(container.end(), std::move(key), std::move(mapped));
      } else {
        typename T::value_type element;
        decode_value(element);
        container.insert(container.end(), std::move(element));
      }
    }
  }

  template <class... Alternatives>
  void decode_variant(std::variant<Alternatives...>& value) {
    std::uint8_t index = 0;
    decode_value(index);
    const auto try_each = [&]<std::size_t... I>(std::index_sequence<I...>) {
      return ((index == I && decode_alternative<I>(value)) || ...);
    };
    if (!try_each(std::index_sequence_for<Alternatives...>())) {
      throw DecodeError("variant index out of range");
    }
  }

  template <std::size_t I, class Variant>
  bool decode_alternative(Variant& value) {
    using T = std::variant_alternative_t<I, Variant>;
    if constexpr (std::is_same_v<T, Never>) {
      throw DecodeError("the protocol declares no type of this kind");
    } else {
      static_assert(std::is_default_constructible_v<T>,
                    "messages, timers, inputs, outputs and records must be default-constructible");
      decode_value(value.template emplace<I>());
      return true;
    }
  }

  std::string_view remaining_;
};

template <class Archive>
concept OurArchive = std::same_as<Archive, Writer> || std::same_as<Archive, Reader>;

}  // namespace codec

template <class T>
Bytes encode(const T& value) {
  Bytes bytes;
  codec::Writer writer(bytes);
  writer(value);
  return bytes;
}

/// Throws DecodeError.
template <class T>
void decode(std::string_view bytes, T& into) {
  try {
    codec::Reader reader(bytes);
    reader(into);
    if (reader.left() > 0) throw DecodeError("trailing bytes after the value");
  } catch (const cereal::Exception& error) {
    throw DecodeError(error.what());
  }
}

namespace codec {

/// Like decode(), but returns false instead of throwing.
template <class T>
bool try_decode(std::string_view bytes, T& into) try {
  octet::decode(bytes, into);
  return true;
} catch (const DecodeError&) {
  return false;
}

}  // namespace codec

}  // namespace octet

/// Hooks that cereal requires in order to use our archives for the remaining types.
namespace cereal {

template <class T>
  requires std::is_arithmetic_v<T>
void CEREAL_SAVE_FUNCTION_NAME(octet::codec::Writer& writer, const T& number) {
  writer(number);
}

template <class T>
  requires std::is_arithmetic_v<T>
void CEREAL_LOAD_FUNCTION_NAME(octet::codec::Reader& reader, T& number) {
  reader(number);
}

template <octet::codec::OurArchive Archive, class T>
void CEREAL_SERIALIZE_FUNCTION_NAME(Archive& archive, NameValuePair<T>& pair) {
  archive(pair.value);
}

template <class T>
void CEREAL_SAVE_FUNCTION_NAME(octet::codec::Writer& writer, const SizeTag<T>& tag) {
  writer.write_size(tag.size);
}

template <class T>
void CEREAL_LOAD_FUNCTION_NAME(octet::codec::Reader& reader, SizeTag<T>& tag) {
  tag.size = reader.read_size();
}

template <class T>
void CEREAL_SAVE_FUNCTION_NAME(octet::codec::Writer& writer, const BinaryData<T>& data) {
  writer.write(data.data, static_cast<std::size_t>(data.size));
}

template <class T>
void CEREAL_LOAD_FUNCTION_NAME(octet::codec::Reader& reader, BinaryData<T>& data) {
  reader.read(data.data, static_cast<std::size_t>(data.size));
}

}  // namespace cereal

CEREAL_SETUP_ARCHIVE_TRAITS(octet::codec::Reader, octet::codec::Writer)
