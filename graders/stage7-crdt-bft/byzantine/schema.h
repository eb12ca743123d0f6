#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace octet::byzantine {

struct Type {
  enum class Kind : std::uint8_t { number, text, list, optional, variant, record };

  Kind kind = Kind::record;
  std::string name = {};
  std::size_t size = 0;   // of a number, in bytes
  std::uint64_t key = 0;  // the hash of its schema; for an integer, also of its field's name
  std::vector<Type> parts = {};
};

/// A value inside a message.
struct Field {
  const Type* type;
  std::string_view bytes;
  int depth;
};

/// Finds the fields in the messages of a solution, with the help of AnyNode::message_types().
class Schema {
 public:
  explicit Schema(const std::vector<std::string>& message_types);

  /// The first byte of a message is an index of these.
  const std::vector<Type>& messages() const { return messages_; }

  /// All fields, each before its parts. The first one is the message's struct. It is the only one
  /// if the schema does not explain the bytes, as for a class with its own serialize().
  std::vector<Field> fields_of(std::string_view message) const;

 private:
  std::vector<Type> messages_;
};

/// The value of up to eight encoded bytes.
std::uint64_t number_in(std::string_view bytes);

}  // namespace octet::byzantine
