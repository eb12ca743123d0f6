#include "graders/stage2-clocks-rpc/encoding/field_bytes.h"

#include <fmt/format.h>

#include <array>

#include "graders/harness/graded_test.h"

namespace octet::grading {

using fields::Kind;

std::string hex(std::string_view bytes) {
  constexpr std::size_t max_shown_bytes = 40;
  std::string text;
  for (const char byte : bytes.substr(0, max_shown_bytes)) {
    text += fmt::format("{}{:02X}", text.empty() ? "" : " ", static_cast<unsigned char>(byte));
  }
  return bytes.size() <= max_shown_bytes ? text
                                         : fmt::format("{} ... ({} bytes)", text, bytes.size());
}

std::string from_hex(std::string_view text) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < text.size(); i += 3) {
    bytes += static_cast<char>(std::stoi(std::string(text.substr(i, 2)), nullptr, 16));
  }
  return bytes;
}

std::string text(const Field& field) {
  static constexpr std::array names = {"number", "bytes", "numbers", "blocks"};
  std::string shown =
      fmt::format("tag {} {}", field.tag, names[static_cast<std::size_t>(field.kind)]);
  const std::size_t count = field.numbers.size() + field.blocks.size();
  constexpr std::size_t max_shown_items = 20;
  if (count > max_shown_items) return fmt::format("{} ({} of them)", shown, count);

  for (const std::uint64_t number : field.numbers) shown += fmt::format(" {}", number);
  for (const std::string& block : field.blocks) shown += fmt::format(" \"{}\"", hex(block));
  return shown;
}

std::string text(const Fields& fields) {
  std::string shown;
  for (const Field& field : fields) shown += (shown.empty() ? "" : ", ") + text(field);
  return "[" + shown + "]";
}

std::vector<EncodedField> sample_fields() {
  const std::string digits = fmt::format("{:04}", seed() % 10'000);

  // Each encoding begins with a key, the varint of 4 * tag + kind. Next comes the number itself, or
  // a length or count followed by the contents.
  return {{{1, Kind::number, {0}}, from_hex("04 00")},
          {{2, Kind::bytes, {}, {"hi"}}, from_hex("09 02 68 69")},
          {{3, Kind::numbers, {1, 300}}, from_hex("0E 02 01 AC 02")},
          {{4, Kind::blocks, {}, {"", "x"}}, from_hex("13 02 00 01 78")},
          {{5, Kind::number, {300}}, from_hex("14 AC 02")},
          {{6, Kind::bytes, {}, {""}}, from_hex("19 00")},
          {{7, Kind::numbers}, from_hex("1E 00")},
          {{9, Kind::blocks}, from_hex("27 00")},
          {{10, Kind::number, {UINT64_MAX}}, from_hex("28 FF FF FF FF FF FF FF FF FF 01")},
          {{31, Kind::number, {1}}, from_hex("7C 01")},
          {{32, Kind::number, {2}}, from_hex("80 01 02")},
          {{33, Kind::bytes, {}, {digits}}, from_hex("85 01 04") + digits},
          {{fields::max_tag, Kind::number, {9}}, from_hex("FC FF FF FF 0F 09")}};
}

std::vector<EncodedField> random_samples(Random& random) {
  std::vector<EncodedField> some = sample_fields();
  std::erase_if(some, [&](const EncodedField&) { return random.below(2) == 0; });
  return some;
}

Fields fields_of(const std::vector<EncodedField>& samples) {
  Fields fields;
  for (const EncodedField& sample : samples) fields.push_back(sample.field);
  return fields;
}

std::string bytes_of(const std::vector<EncodedField>& samples) {
  std::string bytes;
  for (const EncodedField& sample : samples) bytes += sample.bytes;
  return bytes;
}

}  // namespace octet::grading
