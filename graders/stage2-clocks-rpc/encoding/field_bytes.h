#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "stage2-clocks-rpc/api/fields.h"
#include "testing/random.h"

/// Sample fields with handwritten encodings in the format of api/fields.h.
namespace octet::grading {

/// Formats bytes as hex, such as "AC 02", truncating long strings.
std::string hex(std::string_view bytes);
/// Parses pairs of hex digits that are separated by single spaces.
std::string from_hex(std::string_view text);

/// One decoded field. Kind::number uses a single entry of `numbers`, and Kind::bytes a single entry
/// of `blocks`.
struct Field {
  fields::Tag tag = 0;
  fields::Kind kind = fields::Kind::number;
  std::vector<std::uint64_t> numbers = {};
  std::vector<std::string> blocks = {};
  bool operator==(const Field&) const = default;
};
using Fields = std::vector<Field>;

/// Formats fields for failure messages, for example "tag 5 number 300".
std::string text(const Field& field);
std::string text(const Fields& fields);

/// Pairs a field with its encoding. To form a message, concatenate encodings in tag order and
/// append a zero byte.
struct EncodedField {
  Field field;
  std::string bytes;
};
/// Returns samples of every kind in tag order, leaving tag 8 free for tests to use.
std::vector<EncodedField> sample_fields();
/// Returns a random subset of sample_fields(), still in tag order.
std::vector<EncodedField> random_samples(Random& random);

Fields fields_of(const std::vector<EncodedField>& samples);
std::string bytes_of(const std::vector<EncodedField>& samples);  // without the end marker

}  // namespace octet::grading
