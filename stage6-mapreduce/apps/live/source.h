#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "stage6-mapreduce/apps/live/arrivals.h"
#include "stage6-mapreduce/apps/live/topic.h"

namespace octet::live {

/// Sends lines to the topic, with watermarks and barriers between them. It also counts the lines of
/// each minute in the plainest way, so that everybody sees what the workers should find.
class Source {
 public:
  /// A watermark is this much older than the newest line.
  static constexpr std::chrono::seconds max_out_of_orderness{5};

  struct Partition {
    std::uint64_t lines = 0;
    std::string last;  // the text of the last one
  };

  Source(const std::string& servers, Arrivals arrivals, double rate);

  /// Lets the first line leave now.
  void begin() { polled_at_ = Clock::now(); }

  /// Lines per second.
  double rate() const { return rate_; }
  void set_rate(double rate) { rate_ = rate; }

  /// Sends the lines that are due.
  void send_due();
  void send(const Barrier& barrier) { send_to_all(to_string(barrier)); }

  /// Whether all lines have left, and a watermark behind them that ends all windows.
  bool is_done() const { return !next_; }

  const std::map<Instant, std::uint64_t>& minutes() const { return minutes_; }
  const Partition& partition(std::uint32_t number) const { return partitions_.at(number); }
  const TopicWriter& topic() const { return topic_; }

 private:
  using Clock = std::chrono::steady_clock;

  void send(const Line& line);
  void send_to_all(const std::string& text);

  TopicWriter topic_;
  Arrivals arrivals_;
  double rate_;
  Clock::time_point polled_at_;
  double due_ = 0;  // lines that should have left by then, and have not
  std::optional<Line> next_;
  Instant newest_ = Instant::min();
  std::map<Instant, std::uint64_t> minutes_;  // the number of lines
  std::array<Partition, partition_count> partitions_;
};

}  // namespace octet::live
