#include "stage8-capstone/apps/postgres/wire.h"

#include <algorithm>
#include <stdexcept>

namespace octet::service::app::postgres {
namespace {

constexpr std::size_t head_size = 5;  // the type and the length

/// Parse, Bind, Describe, Execute and Close.
constexpr std::string_view step_types = "PBDEC";
/// ParseComplete, BindComplete, CloseComplete, RowDescription, NoData, CommandComplete,
/// EmptyQueryResponse and PortalSuspended. Exactly one of them ends the reply to each step.
constexpr std::string_view reply_types = "123TnCIs";

std::string encode_uint32(std::size_t number) {
  std::string bytes;
  for (const int shift : {24, 16, 8, 0}) bytes += static_cast<char>(number >> shift);
  return bytes;
}

/// Returns the total size of the first message, whose type and length must be present.
std::size_t size_of_message(std::string_view bytes) {
  const std::size_t length = read_uint32(bytes.substr(1));
  if (length < 4) throw std::runtime_error("invalid length in a PostgreSQL message");
  return 1 + length;
}

}  // namespace

std::uint32_t read_uint32(std::string_view bytes) {
  std::uint32_t number = 0;
  for (const char byte : bytes.substr(0, 4)) {
    number = number << 8 | static_cast<unsigned char>(byte);
  }
  return number;
}

std::uint32_t startup_code(std::string_view startup) {
  return read_uint32(startup.substr(4));
}

std::string with_setting(std::string_view startup, std::string_view name, std::string_view value) {
  std::string content(startup.substr(4, startup.size() - 5));  // drops the list's terminator
  content.append(name).append(1, '\0').append(value).append(2, '\0');
  return encode_uint32(content.size() + 4) + content;
}

std::string message(char type, std::string_view content) {
  return std::string(1, type).append(encode_uint32(content.size() + 4)).append(content);
}

std::string cancel_message(std::string_view key) {
  return encode_uint32(key.size() + 8).append(encode_uint32(cancel_request)).append(key);
}

Batch complete_messages(std::string_view bytes, std::string_view ends) {
  Batch batch;
  std::size_t end = 0;
  while (!ends.contains(batch.last) && bytes.size() - end >= head_size) {
    const std::size_t size = size_of_message(bytes.substr(end));
    if (size > bytes.size() - end) break;
    batch.last = bytes[end];
    if (batch.last == 'Q' || batch.last == 'B') ++batch.statements;
    if (step_types.contains(batch.last)) ++batch.steps;
    end += size;
  }
  batch.bytes = bytes.substr(0, end);
  return batch;
}

std::string_view first_message(std::string_view messages) {
  return messages.substr(0, size_of_message(messages));
}

std::string_view payload_of(std::string_view message) {
  return message.substr(head_size);
}

std::string_view read_cstring(std::string_view content) {
  return content.substr(0, content.find('\0'));
}

std::string_view sql_text(std::string_view messages) {
  const std::string_view content = payload_of(first_message(messages));
  if (messages.starts_with('Q')) return read_cstring(content);
  if (!messages.starts_with('P')) return {};
  return read_cstring(
      content.substr(read_cstring(content).size() + 1));  // after the statement's name
}

/// Each field consists of a type letter and a string: the severity (S and V), the code (C) and the
/// message (M).
std::string error_message(std::string_view code, std::string_view text, std::string_view severity) {
  std::string fields;
  const auto add = [&](char type, std::string_view value) {
    fields.append(1, type).append(value).append(1, '\0');
  };

  add('S', severity);
  add('V', severity);
  add('C', code);
  add('M', text);
  fields += '\0';
  return message('E', fields);
}

std::string_view error_field(std::string_view error, char field) {
  std::string_view fields = payload_of(error);
  while (!fields.empty() && !fields.starts_with(field)) {
    fields.remove_prefix(std::min(read_cstring(fields).size() + 1, fields.size()));
  }
  return read_cstring(fields.substr(std::min<std::size_t>(1, fields.size())));
}

std::string ready_message() {
  return message('Z', "I");
}

void ResponseParser::feed(std::string_view bytes) {
  while (!bytes.empty()) {
    // Collect the type and the length, which may arrive in pieces. The length includes its own four
    // bytes.
    if (head_size_ < head_.size()) {
      const std::string_view head = bytes.substr(0, head_.size() - head_size_);
      std::ranges::copy(head, head_.begin() + static_cast<std::ptrdiff_t>(head_size_));
      head_size_ += head.size();
      bytes.remove_prefix(head.size());
      if (head_size_ < head_.size()) return;
      left_ = read_uint32({head_.data() + 1, 4}) - 4;
      has_error_ = has_error_ || type() == 'E';
      if (is_flushed_ && reply_types.contains(type())) ++replies_;
    }

    const std::string_view content = bytes.substr(0, left_);
    if (type() == 'Z' && !content.empty()) state_ = content.front();
    left_ -= content.size();
    bytes.remove_prefix(content.size());
    if (left_ == 0) head_size_ = 0;
  }
}

}  // namespace octet::service::app::postgres
