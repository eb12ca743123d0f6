#include "tools/chaos/parse.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <sstream>

namespace octet::chaos {
namespace {

[[noreturn]] void bad(std::string_view text, std::string_view what, std::string_view examples) {
  throw BadValue(fmt::format("\"{}\" is not {}; write {}", text, what, examples));
}

/// A number of at least 0, times the factor of the unit after it. Nothing if either is missing.
std::optional<double> quantity(std::string_view text,
                               const std::map<std::string_view, double>& units) {
  const std::string digits(text.substr(0, text.find_first_not_of("0123456789.")));
  char* rest = nullptr;
  const double number = std::strtod(digits.c_str(), &rest);
  const auto unit = units.find(text.substr(digits.size()));
  if (digits.empty() || *rest != '\0' || unit == units.end()) return {};
  return number * unit->second;
}

/// "down,after=2s" as {"down", ""}, {"after", "2s"}. A parser takes the words that it knows, and
/// refuses a text of which some are left.
using Words = std::map<std::string, std::string>;

Words words_of(std::string_view text) {
  Words words;
  std::istringstream in{std::string(text)};
  for (std::string word; std::getline(in, word, ',');) {
    const std::size_t equals = word.find('=');
    words[word.substr(0, equals)] = equals == std::string::npos ? "" : word.substr(equals + 1);
  }
  return words;
}

template <class Value>
std::optional<Value> take(Words& words, const char* key, Value (*parse)(std::string_view)) {
  const auto word = words.extract(key);
  return word.empty() ? std::nullopt : std::optional(parse(word.mapped()));
}

std::optional<Direction> direction(std::string_view word) {
  if (word == "up") return Direction::up;
  if (word == "down") return Direction::down;
  return {};
}

Moment take_moment(Words& words) {
  Moment moment{.after = take(words, "after", parse_duration),
                .bytes = take(words, "bytes", parse_size)};
  for (const char* const name : {"up", "down"}) {
    if (moment.bytes && !moment.counted && words.erase(name) > 0) moment.counted = direction(name);
  }
  return moment;
}

}  // namespace

Clock::duration parse_duration(std::string_view text) {
  const auto nanoseconds =
      quantity(text, {{"us", 1e3}, {"ms", 1e6}, {"s", 1e9}, {"m", 60e9}, {"h", 3600e9}});
  constexpr double thirty_years = 1e18;
  if (!nanoseconds || *nanoseconds > thirty_years)
    bad(text, "a duration", "one like 50ms, 2s or 1m");
  return Clock::duration(static_cast<Clock::rep>(*nanoseconds));
}

double parse_share(std::string_view text) {
  const auto percent = quantity(text, {{"%", 1}});
  if (!percent || *percent > 100) bad(text, "a percentage", "one from 0% to 100%");
  return *percent / 100;
}

std::uint64_t parse_size(std::string_view text) {
  const auto bytes = quantity(
      text, {{"", 1}, {"B", 1}, {"KB", 1e3}, {"KiB", 1024}, {"MB", 1e6}, {"MiB", 1048576}});
  if (!bytes || *bytes < 1 || *bytes > 1e15) {
    bad(text, "a number of bytes", "one like 1, 512, 64KB or 1MiB");
  }
  return static_cast<std::uint64_t>(*bytes);
}

Moment parse_moment(std::string_view text) {
  Words words = words_of(text);
  const Moment moment = take_moment(words);
  if (!words.empty() || moment == Moment()) {
    bad(text, "a moment", "after=10s, bytes=100 or down,bytes=100");
  }
  return moment;
}

Faults::Coalesce parse_coalesce(std::string_view text) {
  Words words = words_of(text);
  const auto bytes = take(words, "bytes", parse_size);
  const auto quiet = take(words, "quiet", parse_duration);
  // Without a quiet time the last bytes would be held back forever.
  if (!words.empty() || !bytes || !quiet || quiet->count() == 0) {
    bad(text, "a way to hold bytes back", "bytes=4096,quiet=20ms");
  }
  return {*bytes, *quiet};
}

Faults::Stall parse_stall(std::string_view text) {
  Words words = words_of(text);
  const Moment from = take_moment(words);
  const auto lasts = take(words, "for", parse_duration);
  if (!words.empty() || from == Moment() || !lasts || lasts->count() == 0) {
    bad(text, "a stall", "after=1s,for=5s");
  }
  return {from, *lasts};
}

Faults::HalfOpen parse_half_open(std::string_view text) {
  const std::string_view first = text.substr(0, text.find(','));
  Words words = words_of(text.substr(std::min(text.size(), first.size() + 1)));
  const Moment from = take_moment(words);
  if (!words.empty() || !direction(first)) bad(text, "a direction", "up, down or up,after=2s");
  return {*direction(first), from == Moment() ? Moment{.after = Clock::duration(0)} : from};
}

}  // namespace octet::chaos
