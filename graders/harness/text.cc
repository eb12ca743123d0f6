#include "graders/harness/text.h"

#include <fmt/format.h>

#include <algorithm>
#include <regex>

#include "runtime/text/utf8.h"

namespace octet::grading {
namespace {

/// Moves the test's own explanation ahead of the C++ expressions that GoogleTest prints first.
std::string with_sentence_first(const std::string& message) {
  const auto is_comparison = [](std::string_view line) {
    return line.starts_with("Expected: ") || line.starts_with("Expected equality") ||
           line.starts_with("Value of: ");
  };
  if (!is_comparison(message)) return message;

  for (std::size_t end = message.find('\n'); end != std::string::npos;
       end = message.find('\n', end + 1)) {
    const std::string_view rest = std::string_view(message).substr(end + 1);
    const bool is_detail = rest.starts_with("With diff:") || rest.find_first_of(" @+-\n") == 0;
    if (is_comparison(rest) || is_detail) continue;
    return fmt::format("{}\n{}", rest, message.substr(0, message.find_last_not_of('\n', end) + 1));
  }
  return message;
}

/// Removes GoogleTest's extra quoting from descriptions such as `2 frames: "\x01" ""`.
std::string without_second_quotes(std::string_view value) {
  if (!value.starts_with('"') || !value.ends_with('"') || value.find("\\\"") == value.npos)
    return std::string(value);
  std::string text;
  for (std::size_t i = 1; i + 1 < value.size(); ++i) {
    if (value[i] == '\\' && (value[i + 1] == '\\' || value[i + 1] == '"')) ++i;
    text += value[i];
  }
  return text;
}

/// Converts GoogleTest's hex dumps of small unprintable types, such as ids and enums, to numbers.
std::string with_numbers_for_dumps(std::string message) {
  static const std::regex dump(
      R"([148]-byte object <(\w\w)(?:-(\w\w) (\w\w)-(\w\w)(?: 00-00 00-00)?)?>)");
  for (std::smatch found; std::regex_search(message, found, dump);) {
    const auto number = std::strtoul(found.format("$4$3$2$1").c_str(), nullptr, 16);
    message.replace(found.position(), found.length(), std::to_string(number));
  }
  return message;
}

}  // namespace

std::string_view first_lines(std::string_view text, std::size_t lines) {
  std::size_t end = 0;
  for (; lines > 0 && end < text.size(); --lines)
    end = std::min(text.find('\n', end), text.size()) + 1;
  text = text.substr(0, end);
  while (!text.empty() && text.back() == '\n') text.remove_suffix(1);
  return text;
}

std::string_view last_lines(std::string_view text, std::size_t lines) {
  while (!text.empty() && text.back() == '\n') text.remove_suffix(1);
  std::size_t begin = text.size();
  while (lines > 0 && begin != std::string_view::npos && begin > 0) {
    begin = text.rfind('\n', begin - 1);
    --lines;
  }
  if (begin == std::string_view::npos || begin == 0) return text;
  return text.substr(begin + 1);
}

std::string shortened(std::string_view text, std::size_t max) {
  if (text.size() <= max) return std::string(text);
  max = character_boundary(text, max);
  const std::string note = fmt::format("... ({} more)", count_of(text.size() - max, "byte"));
  const bool is_shorter = max + note.size() < text.size();
  return is_shorter ? std::string(text.substr(0, max)) + note : std::string(text);
}

std::string plain_message(std::string message) {
  constexpr std::string_view label = "Which is: ";
  constexpr std::string_view value_begins = ")' with value ";
  for (std::size_t at = message.find(label); at != std::string::npos;
       at = message.find(label, at)) {
    at += label.size();
    const std::size_t end = std::min(message.find('\n', at), message.size());
    const std::size_t value = message.find(value_begins, at);
    if (message.compare(at, 2, "('") != 0 || value >= end) {
      message.replace(at, end - at, without_second_quotes(message.substr(at, end - at)));
      continue;
    }
    message.erase(end - 1, 1);
    message.erase(at, value + value_begins.size() - at);
  }

  while (message.ends_with('\n')) message.pop_back();
  if (message.find("-byte object") != message.npos) message = with_numbers_for_dumps(message);
  static const std::regex address_of_literal("\"\n    Which is: 0x[0-9a-f]{1,16}");
  return with_sentence_first(std::regex_replace(message, address_of_literal, "\""));
}

void CappedText::append(std::string_view bytes) {
  total_ += bytes.size();
  const std::size_t room = std::min(half - head_.size(), bytes.size());
  head_ += bytes.substr(0, room);
  tail_ += bytes.substr(room);
  if (tail_.size() > 2 * half) tail_.erase(0, tail_.size() - half);
}

std::string CappedText::text() const {
  const std::size_t kept = head_.size() + tail_.size();
  if (kept == total_) return head_ + tail_;
  return fmt::format("{}\n... {} bytes left out ...\n{}", head_, total_ - kept, tail_);
}

}  // namespace octet::grading
