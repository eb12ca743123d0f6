#include "graders/stage1-sockets/kv/resp_text.h"

#include <fmt/format.h>

#include <sstream>

#include "graders/harness/net/bytes.h"

namespace octet::grading {
namespace {

constexpr std::size_t max_shown_bytes = 120;  // beyond this, the middle is elided
constexpr std::size_t max_shown_items = 12;

using Kind = RespValue::Kind;

std::string joined(const std::vector<RespValue>& values) {
  std::string text;
  for (std::size_t i = 0; i < values.size() && i < max_shown_items; ++i) {
    text += (i == 0 ? "" : ", ") + shown(values[i]);
  }
  if (values.size() > max_shown_items) text += fmt::format(", ... {} in all", values.size());
  return text;
}

}  // namespace

Words::Words(const char* text) {
  std::istringstream words(text);
  for (std::string word; words >> word;) push_back(word);
}

RespValue ok() {
  return RespValue::make_simple("OK");
}

RespValue bulk(std::string text) {
  return RespValue::make_bulk(std::move(text));
}

RespValue null() {
  return RespValue::make_null_bulk();
}

RespValue integer(std::int64_t value) {
  return RespValue::make_integer(value);
}

RespValue list(std::vector<RespValue> items) {
  return RespValue::make_array(std::move(items));
}

std::string encode_command(const Words& command) {
  std::string bytes = fmt::format("*{}\r\n", command.size());
  for (const std::string& word : command) bytes += encode_bulk(word);
  return bytes;
}

std::string encode_bulk(std::string_view text) {
  return fmt::format("${}\r\n{}\r\n", text.size(), text);
}

std::string repeated(std::string_view text, std::size_t times) {
  std::string all;
  for (std::size_t i = 0; i < times; ++i) all += text;
  return all;
}

std::string escaped(std::string_view bytes) {
  if (bytes.size() <= max_shown_bytes) return show(bytes, max_shown_bytes);
  const std::size_t half = max_shown_bytes / 2;
  return fmt::format("{}...{} ({} bytes)", show(bytes.substr(0, half), half),
                     show(bytes.substr(bytes.size() - half), half), bytes.size());
}

std::string shown(const RespValue& value) {
  switch (value.kind) {
    case Kind::simple:
      return "simple string " + escaped(value.text);
    case Kind::error:
      return "error " + escaped(value.text);
    case Kind::integer:
      return fmt::format("integer {}", value.integer);
    case Kind::bulk:
      return "bulk " + escaped(value.text);
    case Kind::null_bulk:
      return "null bulk";
    case Kind::null_array:
      return "null array";
    case Kind::array:
      break;
  }
  return "array [" + joined(value.items) + "]";
}

std::string shown(const std::vector<RespValue>& values) {
  return values.empty() ? "nothing" : joined(values);
}

std::string shown(const Words& command) {
  std::string text;
  for (const std::string& word : command) {
    const std::string quoted = escaped(word);
    const bool plain = !word.empty() && quoted == '"' + word + '"' && word.find(' ') == word.npos;
    text += (text.empty() ? "" : " ") + (plain ? word : quoted);
  }
  return text;
}

bool is_error(const RespValue& value) {
  return value.kind == Kind::error && (value.text == "ERR" || value.text.starts_with("ERR "));
}

}  // namespace octet::grading
