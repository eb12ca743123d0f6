#pragma once

#include <cstdint>
#include <stdexcept>

namespace octet::sim {

/// Where a run is. The grader's supervisor reads it when a handler hangs or crashes the process.
struct Progress {
  bool in_handler = false;
  std::uint32_t node = 0;
  std::int64_t now_ns = 0;     // -1: in the model checker, which has no time
  std::uint64_t seed = 0;      // of the run
  std::uint64_t handlers = 0;  // how many handlers the process has begun

  /// This handler has ended an equal process. It throws DoesNotReturn instead of running, so that
  /// the run can be reported. 0: none.
  std::uint64_t fatal = 0;
};

struct DoesNotReturn : std::runtime_error {
  DoesNotReturn() : std::runtime_error("it does not return") {}
};

/// Notes the place while a handler runs. `progress` may be null.
class InHandler {
 public:
  InHandler(Progress* progress, std::uint32_t node, std::int64_t now_ns, std::uint64_t seed)
      : progress_(progress) {
    if (progress_ == nullptr) return;
    const std::uint64_t number = progress_->handlers + 1;
    if (number == progress_->fatal) {
      progress_->handlers = number;
      throw DoesNotReturn();
    }
    *progress_ = {.in_handler = true,
                  .node = node,
                  .now_ns = now_ns,
                  .seed = seed,
                  .handlers = number,
                  .fatal = progress_->fatal};
  }
  ~InHandler() {
    if (progress_ != nullptr) progress_->in_handler = false;
  }
  InHandler(const InHandler&) = delete;
  InHandler& operator=(const InHandler&) = delete;

 private:
  Progress* progress_;
};

}  // namespace octet::sim
