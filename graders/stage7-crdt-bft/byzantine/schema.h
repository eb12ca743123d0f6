#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace octet::byzantine {

/// The structure of a value in a solution's messages, parsed from its schema.
struct Type {
  enum class Kind : std::uint8_t { number, text, list, optional, variant, record };

  Kind kind = Kind::record;
  std::string name = {};
  std::size_t size = 0;   // width in bytes, for numbers
  std::uint64_t key = 0;  // hash of the schema and, for integers, the field name
  std::vector<Type> parts = {};
};

/// Location and type of a value within an encoded message.
struct Field {
  const Type* type;
  std::string_view bytes;
  int depth;
};

/// Locates the fields in a solution's messages using AnyNode::message_types().
class Schema {
 public:
  explicit Schema(const std::vector<std::string>& message_types);

  /// Returns the message types, indexed by a message's first byte.
  const std::vector<Type>& messages() const { return messages_; }

  /// Returns all fields in preorder, starting with the whole message. If the bytes don't match the
  /// schema, as with a custom serialize(), the whole message is the sole field.
  std::vector<Field> fields_of(std::string_view message) const;

 private:
  std::vector<Type> messages_;
};

/// Decodes an integer from the first eight bytes, or fewer if the input is shorter.
std::uint64_t number_in(std::string_view bytes);

}  // namespace octet::byzantine
