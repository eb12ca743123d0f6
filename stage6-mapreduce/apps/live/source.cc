#include "stage6-mapreduce/apps/live/source.h"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "stage6-mapreduce/api/solution.h"

namespace octet::live {

Source::Source(const std::string& servers, Arrivals arrivals, double rate)
    : topic_(servers), arrivals_(std::move(arrivals)), rate_(rate), next_(arrivals_(rate)) {}

void Source::send_due() {
  constexpr std::size_t max_unacknowledged = 50'000;  // records
  topic_.receive();
  if (is_done()) return;

  const Instant before = newest_;
  const auto now = Clock::now();
  due_ += rate_ * std::chrono::duration<double>(now - std::exchange(polled_at_, now)).count();

  for (; next_ && due_ >= 1 && topic_.waiting() < max_unacknowledged; next_ = arrivals_(rate_)) {
    send(*next_);
    --due_;
  }

  // After the last line, a watermark far in the future closes all remaining windows.
  if (newest_ > before) send_to_all(to_string(streams::Watermark{newest_ - max_out_of_orderness}));
  if (is_done()) send_to_all(to_string(streams::Watermark{newest_ + std::chrono::days(1)}));
}

void Source::send(const Line& line) {
  const std::uint32_t number = topics::partition_of(line.place, partition_count);
  if (number >= partition_count) {
    throw std::runtime_error(
        fmt::format("partition_of(\"{}\", {}) must return less than {}, but it returns {} (6d.1)",
                    line.place, partition_count, partition_count, number));
  }

  const std::string text = to_string(line);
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
