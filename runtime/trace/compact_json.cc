#include "runtime/trace/compact_json.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>

#include "runtime/text/json_limits.h"
#include "runtime/trace/exact_number.h"

namespace octet::trace {
namespace {

constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";

/// Copies JSON without its whitespace. Each function returns whether its part is valid.
class Compactor {
 public:
  explicit Compactor(std::string_view json) : rest_(json) { copy_.reserve(json.size()); }

  bool copy_all() {
    if (rest_.starts_with(byte_order_mark)) rest_.remove_prefix(byte_order_mark.size());

    if (!copy_value(/*depth=*/0)) return false;
    skip_whitespace();
    return rest_.empty();
  }

  std::string take() { return std::move(copy_); }

 private:
  bool copy_value(std::size_t depth) {
    if (copy_symbol('{')) return copy_items('}', depth + 1);
    if (copy_symbol('[')) return copy_items(']', depth + 1);
    return rest_.starts_with('"') ? copy_string() : copy_number_or_word();
  }

  bool copy_items(char closing, std::size_t depth) {
    if (depth > max_json_depth) return false;
    if (copy_symbol(closing)) return true;

    std::size_t fields = 0;
    do {
      if (closing == '}') {
        if (++fields > max_json_fields || !copy_string() || !copy_symbol(':')) return false;
      }
      if (!copy_value(depth)) return false;
    } while (copy_symbol(','));
    return copy_symbol(closing);
  }

  bool copy_symbol(char symbol) {
    skip_whitespace();
    if (!rest_.starts_with(symbol)) return false;
    copy_ += symbol;
    rest_.remove_prefix(1);
    return true;
  }

  bool copy_string() {
    skip_whitespace();
    if (!rest_.starts_with('"')) return false;

    bool is_plain = true;
    for (std::size_t i = 1; i < rest_.size(); ++i) {
      const auto byte = static_cast<unsigned char>(rest_[i]);
      if (byte == '"') return copy_token(i + 1, is_plain);
      if (byte == '\\') ++i;
      if (byte == '\\' || byte < ' ' || byte > '~') is_plain = false;
    }
    return false;
  }

  bool copy_number_or_word() {
    constexpr std::size_t max_digits = 19;  // a longer number may not fit into 64 bits
    const auto is_end = [](char c) { return c == ',' || c == ']' || c == '}' || is_whitespace(c); };
    const auto is_digit = [](char c) { return '0' <= c && c <= '9'; };

    const std::string_view token(rest_.begin(), std::ranges::find_if(rest_, is_end));
    if (token.empty()) return false;

    const bool is_integer =
        token.size() <= max_digits && token[0] != '0' && std::ranges::all_of(token, is_digit);
    const bool is_word = token == "0" || token == "true" || token == "false" || token == "null";
    return copy_token(token.size(), is_integer || is_word);
  }

  /// A plain token has only one spelling. We leave the others, such as 1e3, to the library.
  bool copy_token(std::size_t length, bool is_plain) {
    const std::string_view token = rest_.substr(0, length);
    rest_.remove_prefix(length);
    if (is_plain) {
      copy_ += token;
      return true;
    }

    // The library would skip a byte order mark, and stop at a NUL.
    if (token.starts_with(byte_order_mark) || token.contains('\0')) return false;
    const auto value = nlohmann::ordered_json::parse(token, nullptr, /*allow_exceptions=*/false);
    if (value.is_discarded()) return false;

    const std::string respelled = value.dump();
    const bool is_rounded =
        value.is_number_float() && exact_number(respelled) != exact_number(token);
    copy_ += is_rounded ? token : respelled;
    return true;
  }

  static bool is_whitespace(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

  void skip_whitespace() {
    while (!rest_.empty() && is_whitespace(rest_.front())) rest_.remove_prefix(1);
  }

  std::string_view rest_;
  std::string copy_;
};

}  // namespace

std::optional<std::string> compact_json(std::string_view json) {
  if (json.size() > max_json_line_megabytes * 1'000'000) return std::nullopt;

  Compactor compactor(json);
  if (!compactor.copy_all()) return std::nullopt;
  return compactor.take();
}

std::string json_syntax_problem(std::string_view json) {
  std::size_t column = json.find('\0') + 1;  // which the library takes for the end
  try {
    std::ignore = nlohmann::ordered_json::parse(json);
  } catch (const nlohmann::ordered_json::parse_error& error) {
    column = error.byte;
  } catch (const nlohmann::ordered_json::out_of_range&) {
    return "a number is too large; put it in quotes";
  }

  if (column == 0) return "this is not valid JSON";
  const std::size_t length = json.find_last_not_of(" \t\r") + 1;
  if (column > length) return "the JSON is incomplete; was the file cut off?";

  constexpr std::size_t context = 12;
  const std::size_t begin = column - std::min(column, context);
  return fmt::format("invalid JSON at column {}, in {:?}", column, json.substr(begin, 2 * context));
}

}  // namespace octet::trace
