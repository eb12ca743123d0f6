#pragma once

#include <sstream>
#include <string>
#include <utility>

#include "runtime/codec/traits.h"

/// Standard types that we encode, describe and display by converting them to a simpler value, their
/// stand-in. restore() converts it back, and returns false if no value has this stand-in.
namespace octet::codec {

template <class T>
concept Bitset = requires(const T& bits) { bits.to_ullong(); } && is_standard<T>;

template <Bitset T>
std::string stand_in(const T& bits) {
  return bits.to_string();
}

template <Bitset T>
bool restore(const std::string& digits, T& bits) {
  if (digits.size() != bits.size() || digits.find_first_not_of("01") != digits.npos) return false;
  bits = T(digits);
  return true;
}

template <class T>
concept Complex = requires(const T& number) { number.imag(); } && is_standard<T>;

template <Complex T>
auto stand_in(const T& number) {
  return std::pair(number.real(), number.imag());
}

template <Complex T>
bool restore(const auto& parts, T& number) {
  number = T(parts.first, parts.second);
  return true;
}

template <class T>
concept Path = requires(const T& path) { path.lexically_normal(); } && is_standard<T>;

template <Path T>
std::string stand_in(const T& path) {
  return path.string();
}

template <Path T>
bool restore(const std::string& text, T& path) {
  path = text;
  return true;
}

template <class T>
concept RandomEngine = requires(T& engine) { engine.discard(1); } && is_standard<T>;

template <RandomEngine T>
std::string stand_in(const T& engine) {
  std::ostringstream text;
  text << engine;
  return text.str();
}

template <RandomEngine T>
bool restore(const std::string& state, T& engine) {
  std::istringstream text(state);
  return !(text >> engine).fail();
}

template <class T>
concept HasStandIn = Bitset<T> || Complex<T> || Path<T> || RandomEngine<T>;

template <HasStandIn T>
using StandIn = decltype(codec::stand_in(std::declval<const T&>()));

}  // namespace octet::codec
