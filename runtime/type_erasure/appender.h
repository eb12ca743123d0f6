#pragma once

#include <utility>
#include <variant>
#include <vector>

namespace octet::type_erasure {

template <class Variant>
class Appender;

/// Appends to a vector of variants through function pointers. The code that grows such a vector
/// takes about as long to compile as a file of handlers. This way, only the file that constructs
/// the Appender compiles it, rather than every file that calls append().
template <class... Kinds>
class Appender<std::variant<Kinds...>> {
 public:
  using Vector = std::vector<std::variant<Kinds...>>;

  Appender() : table_{Entry<Kinds>{&push<Kinds>}...} {}

  template <class Kind>
  void append(Vector& vector, Kind value) const {
    static_cast<const Entry<Kind>&>(table_).push(vector, std::move(value));
  }

 private:
  template <class Kind>
  struct Entry {
    void (*push)(Vector&, Kind&&);
  };
  struct Table : Entry<Kinds>... {};

  /// Unlike with emplace_back(), all kinds share one copy of the code that reallocates.
  template <class Kind>
  static void push(Vector& vector, Kind&& value) {
    vector.push_back(std::variant<Kinds...>(std::in_place_type<Kind>, std::move(value)));
  }

  Table table_;
};

}  // namespace octet::type_erasure
