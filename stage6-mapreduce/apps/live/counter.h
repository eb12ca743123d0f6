#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "runtime/codec/bytes.h"
#include "stage6-mapreduce/api/solution.h"
#include "stage6-mapreduce/apps/live/report.h"

namespace octet::live {

/// The state of one partition: your Windows (part 6e) count its lines, and your Sink (part 6f)
/// holds the results back until a checkpoint has them. Nobody else can split or merge what these
/// classes save. So each partition has its own, and moves to another worker as a whole.
class Counter {
 public:
  static constexpr std::chrono::minutes window_size{1};

  Counter()
      : windows_(streams::make_windows({.windows = streams::Sliding{window_size, window_size},
                                        .allowed_lateness = window_size})),
        sink_(streams::make_sink()) {}

  /// Takes a line or a watermark.
  void process(const std::string& text) {
    const streams::Item item = item_of(text);
    if (const auto* const event = std::get_if<streams::Event>(&item)) {
      ++progress_.minutes[minute_of(event->time)];
    } else if (const auto* const watermark = std::get_if<streams::Watermark>(&item)) {
      progress_.watermark = watermark->time;
    }
    for (const streams::Output& result : windows_->receive(0, item)) {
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

  /// The results that the external system may have now that this checkpoint is complete.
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

  std::unique_ptr<streams::AnyWindows> windows_;
  std::unique_ptr<streams::AnySink> sink_;
  Progress progress_;
};

}  // namespace octet::live
