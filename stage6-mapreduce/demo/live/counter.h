#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "runtime/erase/bytes.h"
#include "stage6-mapreduce/api/solution.h"
#include "stage6-mapreduce/demo/live/report.h"

namespace octet::live {

/// What a worker's task does with lines: your Windows (part 6e) count them, and your Sink (part 6f)
/// holds the results back until a checkpoint has them.
class Counter {
 public:
  static constexpr std::chrono::minutes window_size{1};

  /// Counts the lines of these partitions.
  explicit Counter(const std::vector<std::uint32_t>& partitions)
      : partitions_(partitions),
        windows_(streams::make_windows({.windows = streams::Sliding{window_size, window_size},
                                        .allowed_lateness = window_size,
                                        .inputs = partitions.size()})),
        sink_(streams::make_sink()) {}

  /// Takes a line or a watermark. `input` is an index of `partitions`.
  void process(std::size_t input, const std::string& text) {
    const streams::Item item = item_of(text);
    if (const auto* const event = std::get_if<streams::Event>(&item)) {
      ++progress_.minutes[minute_of(event->time)];
    } else if (const auto* const watermark = std::get_if<streams::Watermark>(&item)) {
      progress_.watermarks[partitions_.at(input)] = watermark->time;
    }
    for (const streams::Output& result : windows_->receive(input, item)) {
      sink_->write(encode(result));
    }
  }

  std::string save(std::uint64_t checkpoint) {
    sink_->barrier(checkpoint);
    return encode(State{windows_->save(), sink_->save(), progress_});
  }

  void restore(const std::string& bytes) {
    State state;
    decode(bytes, state);
    windows_->restore(state.windows);
    sink_->restore(state.sink);
    progress_ = state.progress;
  }

  /// The results that the outside may have now that this checkpoint is complete.
  std::vector<streams::Batch> completed(std::uint64_t checkpoint) {
    return sink_->completed(checkpoint);
  }

  Progress& progress() { return progress_; }

 private:
  struct State {
    std::string windows;
    std::string sink;
    Progress progress;
  };

  std::vector<std::uint32_t> partitions_;
  std::unique_ptr<streams::AnyWindows> windows_;
  std::unique_ptr<streams::AnySink> sink_;
  Progress progress_;
};

}  // namespace octet::live
