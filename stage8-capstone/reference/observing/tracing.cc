#include "tracing.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "runtime/random.h"

namespace octet::service {
namespace {

constexpr std::string_view hexadecimal = "0123456789abcdef";

bool is_hexadecimal(std::string_view text) {
  return text.find_first_not_of(hexadecimal) == std::string_view::npos;
}

bool is_id(std::string_view text) {
  return is_hexadecimal(text) && text.find_first_not_of('0') != std::string_view::npos;
}

/// Parses "00-TRACE-PARENT-01", allowing versions after 00 to append more fields.
std::optional<Span> parse(std::string_view header) {
  constexpr std::size_t size = 55;
  if (header.size() < size || header[2] != '-' || header[35] != '-' || header[52] != '-') return {};

  const std::string_view version = header.substr(0, 2);
  const std::string_view trace = header.substr(3, 32);
  const std::string_view parent = header.substr(36, 16);
  const std::string_view flags = header.substr(53, 2);

  const bool has_valid_length = header.size() == size || (version != "00" && header[size] == '-');
  if (!has_valid_length || !is_hexadecimal(version) || version == "ff" || !is_id(trace) ||
      !is_id(parent) || !is_hexadecimal(flags)) {
    return {};
  }

  return Span{.trace_id = std::string(trace),
              .span_id = {},
              .parent_id = std::string(parent),
              .is_sampled = hexadecimal.find(flags[1]) % 2 == 1};
}

std::string new_id(std::uint64_t random) {
  return fmt::format("{:016x}", std::max<std::uint64_t>(random, 1));
}

}  // namespace

Span begin_span(const std::optional<std::string>& header, std::uint64_t random) {
  Span span = header ? parse(*header).value_or(Span{}) : Span{};
  if (span.trace_id.empty()) span.trace_id = new_id(mix(random)) + new_id(mix(mix(random)));
  span.span_id = new_id(mix(~random));
  return span;
}

std::string traceparent(const Span& span) {
  return fmt::format("00-{}-{}-{}", span.trace_id, span.span_id, span.is_sampled ? "01" : "00");
}

}  // namespace octet::service
