#include "runtime/codec/members.h"

#include <format>

#include "runtime/random.h"
#include "runtime/text/utf8.h"

namespace octet::codec::detail {
namespace {

std::string size_and_hash(std::string_view bytes) {
  return std::format("({} bytes, #{:08x})", bytes.size(), hash_of(bytes) & 0xffff'ffff);
}

}  // namespace

void write_short_text(std::string& out, std::string_view text) {
  constexpr std::size_t max_whole = 200;
  constexpr std::size_t kept = 20;
  if (text.size() <= max_whole) {
    write_json_string(out, text);
    return;
  }

  const std::string_view begin = text.substr(0, character_boundary(text, kept));
  write_json_string(out, std::format("{}... {}", begin, size_and_hash(text)));
}

void write_opaque(std::string& out, std::string_view bytes) {
  write_json_string(out, size_and_hash(bytes));
}

void write_key(std::string& out, const std::string& key_json) {
  write_field_name(out, '[' + key_json + ']');
}

void separate_items(std::string& out) {
  if (out.back() != '[') out += ',';
}

void MemberWriter::write_name(const void* member, bool is_struct) {
  ++position_;
  const std::string_view name = names_.find(object_, member, is_struct);
  if (name.empty()) {
    write_field_name(out_, '#' + std::to_string(position_));
  } else {
    write_field_name(out_, name);
  }
}

}  // namespace octet::codec::detail
