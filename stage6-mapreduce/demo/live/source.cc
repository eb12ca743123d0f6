#include "stage6-mapreduce/demo/live/source.h"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "stage6-mapreduce/api/solution.h"

namespace octet::live {
namespace {

constexpr std::size_t most_waiting = 50'000;  // records

}  // namespace

Source::Source(const std::string& servers, Arrivals arrivals, double lines_per_second)
    : topic_(servers),
      arrivals_(std::move(arrivals)),
      interval_(1 / lines_per_second),
      next_(arrivals_()) {}

void Source::send_due() {
  topic_.hear();
  if (is_done()) return;
  const Instant before = newest_;
  const auto due = static_cast<std::uint64_t>((Clock::now() - begin_) / interval_);
  for (; next_ && sent_ < due && topic_.waiting() < most_waiting; next_ = arrivals_()) {
    send(*next_);
    ++sent_;
  }
  if (newest_ > before) send_to_all(text_of(streams::Watermark{newest_ - disorder}));
  if (is_done()) send_to_all(text_of(streams::Watermark{newest_ + std::chrono::days(1)}));
}

void Source::send(const Line& line) {
  const std::uint32_t number = topics::partition_of(line.place, partition_count);
  if (number >= partition_count) {
    throw std::runtime_error(
        fmt::format("partition_of(\"{}\", {}) must return less than {}, but it returns {} (6d.1)",
                    line.place, partition_count, partition_count, number));
  }
  const std::string text = text_of(line);
  topic_.send(number, line.place, text);
  Partition& partition = partitions_.at(number);
  ++partition.lines;
  partition.last = text;
  ++minutes_[minute_of(line.time)];
  newest_ = std::max(newest_, line.time);
}

void Source::send_to_all(const std::string& text) {
  for (std::uint32_t partition = 0; partition < partition_count; ++partition) {
    topic_.send(partition, "", text);
  }
}

}  // namespace octet::live
