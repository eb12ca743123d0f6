#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/codec/bytes.h"

namespace octet::sealed {

/// Owns the values to which a decoded std::string_view or std::span refers. In one process these
/// refer to the memory of a solution; another process gets copies.
class Arena {
 public:
  /// While it lives, decoding takes memory from this arena.
  class Scope {
   public:
    explicit Scope(Arena& arena) : before_(std::exchange(current_, &arena)) {}
    ~Scope() { current_ = before_; }
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;

   private:
    Arena* before_;
  };

  static Arena& current() { return *current_; }

  template <class T>
  T& allocate() {
    auto value = std::make_shared<T>();
    values_.push_back(value);
    return *value;
  }

  void clear() { values_.clear(); }

 private:
  static thread_local inline Arena* current_ = nullptr;
  std::vector<std::shared_ptr<void>> values_;
};

}  // namespace octet::sealed

/// cereal finds these when it encodes and decodes the two types.
namespace cereal {

inline void CEREAL_SAVE_FUNCTION_NAME(octet::codec::Writer& writer, const std::string_view& text) {
  writer.write_size(text.size());
  writer.write(text.data(), text.size());
}

inline void CEREAL_LOAD_FUNCTION_NAME(octet::codec::Reader& reader, std::string_view& text) {
  auto& owner = octet::sealed::Arena::current().allocate<std::string>();
  reader(owner);
  text = owner;
}

template <class T>
void CEREAL_SAVE_FUNCTION_NAME(octet::codec::Writer& writer, const std::span<const T>& values) {
  writer.write_size(values.size());
  for (const T& value : values) writer(value);
}

template <class T>
void CEREAL_LOAD_FUNCTION_NAME(octet::codec::Reader& reader, std::span<const T>& values) {
  auto& owner = octet::sealed::Arena::current().allocate<std::vector<T>>();
  reader(owner);
  values = owner;
}

}  // namespace cereal
