#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "stage6-mapreduce/api/windows.h"

/// What the topic holds, as text that people can read with kcat:
///
///     2026-05-04 08:03:12,harbour      a line
///     watermark 2026-05-04 08:03:07    the next lines should not be older than this
///     barrier 7                        ends what checkpoint 7 has of this partition
namespace octet::live {

using streams::Instant;

/// When something happened, and where.
struct Line {
  Instant time{};
  std::string place;
};

struct Barrier {
  std::uint64_t checkpoint = 0;
};

std::string to_string(Instant time);
std::string to_string(const Line& line);
std::string to_string(const streams::Watermark& watermark);
std::string to_string(const Barrier& barrier);

/// Nothing if the text is no time.
std::optional<Instant> time_of(const std::string& text);

/// Nothing if the text is no barrier.
std::optional<Barrier> barrier_of(const std::string& text);

/// What your Windows take: a watermark, or a line as an event. Throws std::runtime_error if the
/// text is neither.
streams::Item item_of(const std::string& text);

/// The beginning of the minute that has this time.
Instant minute_of(Instant time);

}  // namespace octet::live
