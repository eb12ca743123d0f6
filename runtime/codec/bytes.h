#pragma once

#include <algorithm>
#include <cereal/cereal.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/codec/encodable.h"
#include "runtime/codec/fields.h"
#include "runtime/codec/stand_ins.h"
#include "runtime/codec/traits.h"
#include "runtime/codec/writer.h"
#include "runtime/node.h"

namespace octet {
namespace codec {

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

  Reader& operator&(auto&& value) { return (*this)(value); }
  Reader& operator>>(auto&& value) { return (*this)(value); }

  void read(void* data, std::size_t size);
  bool read_bool();

  /// Rejects a size larger than the remaining input, since every element takes at least one byte.
  std::size_t read_size();

  std::size_t left() const { return remaining_.size(); }

 private:
  /// See Writer::write_fixed().
  template <std::size_t size>
  void read_fixed(void* data);

  template <class T>
  void decode_value(T& value) {
    if constexpr (std::is_same_v<T, bool>) {
      value = read_bool();
    } else if constexpr (Number<T> && std::has_single_bit(sizeof value)) {
      read_fixed<sizeof value>(&value);
    } else if constexpr (Number<T>) {
      read(&value, sizeof value);
    } else if constexpr (SerializesItself<T, Reader>) {
      value.serialize(*this);
    } else if constexpr (EncodedByFields<T>) {
      check_fields<T>();
      with_fields(value, [this](auto&... fields) { this->decode_fields(fields...); });
    } else if constexpr (Packed<T>) {
      value.resize(read_size());
      read(value.data(), value.size() * sizeof(typename T::value_type));
    } else if constexpr (Container<T>) {
      decode_elements(value);
    } else if constexpr (Adapter<T>) {
      decode_adapter(value);
    } else if constexpr (is_array<T>) {
      for (auto& element : value) decode_value(element);
    } else if constexpr (is_a<T, std::pair>) {
      decode_value(value.first);
      decode_value(value.second);
    } else if constexpr (is_a<T, std::tuple>) {
      std::apply(*this, value);
    } else if constexpr (is_a<T, std::optional>) {
      value.reset();
      if (!read_bool()) value.emplace(decoded<ContentOf<T>>());
    } else if constexpr (Box<T>) {
      value = read_bool() ? nullptr : std::make_unique<ContentOf<T>>(decoded<ContentOf<T>>());
    } else if constexpr (is_a<T, std::variant>) {
      decode_variant(value);
    } else if constexpr (Expected<T>) {
      decode_expected(value);
    } else if constexpr (HasStandIn<T>) {
      if (!codec::restore(decoded<StandIn<T>>(), value)) throw DecodeError("malformed value");
    } else if constexpr (EncodedByCereal<T>) {
      InputArchive::operator()(value);
    } else {
      reject_value();
    }
  }

  template <class T>
  T decoded() {
    if constexpr (check_constructible<T>()) {
      T value = T();
      decode_value(value);
      return value;
    } else {
      std::unreachable();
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
        auto key = decoded<typename T::key_type>();
        container.emplace_hint(container.end(), std::move(key), decoded<typename T::mapped_type>());
      } else if constexpr (ForwardList<T>) {
        container.push_front(decoded<typename T::value_type>());
      } else {
        container.insert(container.end(), decoded<typename T::value_type>());
      }
    }
    if constexpr (ForwardList<T>) container.reverse();
  }

  template <class T>
  void decode_adapter(T& adapter) {
    auto& container = adapter.*AdapterMembers<T>::container();
    decode_value(container);

    if constexpr (is_a<T, std::priority_queue>) {
      const auto& comparison = adapter.*AdapterMembers<T>::comparison();
      if (!std::is_heap(container.begin(), container.end(), comparison)) {
        throw DecodeError("a priority queue is out of order");
      }
    }
  }

  template <class T>
  void decode_expected(T& expected) {
    if (read_bool()) {
      expected = typename T::unexpected_type(decoded<typename T::error_type>());
    } else if constexpr (std::is_void_v<typename T::value_type>) {
      decoded<std::monostate>();
      expected.emplace();
    } else {
      expected = T(std::in_place, decoded<typename T::value_type>());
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
      value.template emplace<I>(decoded<T>());
      return true;
    }
  }

  std::string_view remaining_;
};

template <class Archive>
concept OurArchive = std::same_as<Archive, Writer> || std::same_as<Archive, Reader>;

template <class T>
void append_encoded(const T& value, Bytes& out) {
  check_encodable<T>();

  Writer writer(out);
  writer(value);
}

}  // namespace codec

template <class T>
Bytes encode(const T& value) {
  Bytes bytes;
  codec::append_encoded(value, bytes);
  return bytes;
}

/// Throws DecodeError.
template <class T>
void decode(std::string_view bytes, T& into) {
  codec::check_encodable<T>();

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
