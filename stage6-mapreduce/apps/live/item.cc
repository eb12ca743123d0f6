#include "stage6-mapreduce/apps/live/item.h"

#include <fmt/format.h>

#include <chrono>
#include <format>
#include <stdexcept>
#include <string_view>

namespace octet::live {
namespace {

constexpr std::string_view watermark_prefix = "watermark ";
constexpr std::string_view barrier_prefix = "barrier ";

}  // namespace

std::string to_string(Instant time) {
  const auto since_1970 = std::chrono::floor<std::chrono::seconds>(time).time_since_epoch();
  return std::format("{:%Y-%m-%d %H:%M:%S}", std::chrono::sys_seconds(since_1970));
}

std::string to_string(const Line& line) {
  return to_string(line.time) + "," + line.place;
}

std::string to_string(const streams::Watermark& watermark) {
  return std::string(watermark_prefix) + to_string(watermark.time);
}

std::string to_string(const Barrier& barrier) {
  return std::string(barrier_prefix) + std::to_string(barrier.checkpoint);
}

std::optional<Instant> time_of(const std::string& text) {
  std::tm time{};
  const char* const end = strptime(text.c_str(), "%Y-%m-%d %H:%M:%S", &time);
  if (end == nullptr || *end != '\0') return std::nullopt;
  return Instant(std::chrono::seconds(timegm(&time)));
}

std::optional<Barrier> barrier_of(const std::string& text) {
  if (!text.starts_with(barrier_prefix)) return std::nullopt;
  return Barrier{std::stoull(text.substr(barrier_prefix.size()))};
}

streams::Item item_of(const std::string& text) {
  const bool is_watermark = text.starts_with(watermark_prefix);
  const std::size_t comma = text.find(',');
  const auto time =
      time_of(is_watermark ? text.substr(watermark_prefix.size()) : text.substr(0, comma));

  if (!time || (!is_watermark && comma == text.npos)) {
    throw std::runtime_error("unexpected record in the topic, probably from another producer: " +
                             text);
  }

  if (is_watermark) return streams::Watermark{*time};
  return streams::Event{text.substr(comma + 1), /*value=*/1, *time};
}

Instant minute_of(Instant time) {
  return std::chrono::floor<std::chrono::minutes>(time);
}

}  // namespace octet::live
