#include "graders/stage2-clocks-rpc/clocks/hybrid_process.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"

namespace octet::clocks::grader {
namespace {

using grading::fail;
using grading::log_step;

/// A clock may advance the time by itself when its counter is full. Its counter must reach at least
/// this value, counting its own events and the counters of messages.
constexpr std::int64_t min_counter_limit = 1000;

std::string time_text(std::int64_t time_us) {
  const std::int64_t after_noon = time_us - noon_us;
  if (after_noon == 0) return "noon";
  if (std::abs(after_noon) > 1000 * hour_us) return fmt::format("{} us", time_us);
  const char* sign = after_noon < 0 ? "-" : "+";
  const std::int64_t distance = std::abs(after_noon);
  if (distance % hour_us == 0) return fmt::format("noon {} {} h", sign, distance / hour_us);
  return fmt::format("noon {} {} us", sign, distance);
}

}  // namespace

std::string text(const HybridStamp& stamp) {
  return fmt::format("({}, counter {})", time_text(stamp.time_us), stamp.counter);
}

HybridProcess::HybridProcess(HybridConfig config, HybridStamp last)
    : config_(config), last_(last), clock_(make_hybrid_clock(config, last)) {}

HybridStamp HybridProcess::tick(std::int64_t now_us) {
  const HybridStamp stamp = clock_->tick(now_us);
  check("a step", nullptr, now_us, stamp);
  return stamp;
}

HybridStamp HybridProcess::receive(const HybridStamp& message, std::int64_t now_us) {
  const auto stamp = clock_->receive(message, now_us);
  if (!stamp) {
    fail(
        fmt::format("at {} a message of {} must be accepted, since it is at most {} us ahead, but "
                    "it was refused",
                    time_text(now_us), text(message), config_.max_ahead_us));
  }
  check("receives", &message, now_us, *stamp);
  return *stamp;
}

void HybridProcess::expect_refused(const HybridStamp& message, std::int64_t now_us) {
  log_step(fmt::format("at {}: a message of {} arrives", time_text(now_us), text(message)));
  if (const auto stamp = clock_->receive(message, now_us)) {
    fail(
        fmt::format("a message {} us ahead must be refused, since the limit is {} us, but the "
                    "clock returned {}",
                    message.time_us - now_us, config_.max_ahead_us, text(*stamp)));
  }
}

void HybridProcess::restart() {
  log_step(fmt::format("the process restarts with its last stamp {}", text(last_)));
  clock_ = make_hybrid_clock(config_, last_);
}

void HybridProcess::check(const char* what, const HybridStamp* message, std::int64_t now_us,
                          const HybridStamp& stamp) {
  ++events_;
  const HybridStamp known = message == nullptr ? last_ : std::max(last_, *message);
  const int counted = last_.counter + (message == nullptr ? 0 : message->counter);
  const bool may_be_full = counted + 1 >= min_counter_limit;
  const std::int64_t max_time_us = std::max(now_us, known.time_us) +
                                   (may_be_full ? 1 + (events_ + counted) / min_counter_limit : 0);
  const bool sound = known < stamp && now_us <= stamp.time_us && stamp.time_us <= max_time_us;
  if (log_level_ == LogLevel::every_event || (log_level_ == LogLevel::failures && !sound)) {
    log_step(fmt::format("event {} at {}, {}{}: {}", events_, time_text(now_us), what,
                         message == nullptr ? "" : " " + text(*message), text(stamp)));
  }
  if (stamp <= last_)
    fail(fmt::format("the stamp must be above {}, the previous one, but it is {}", text(last_),
                     text(stamp)));
  if (stamp <= known)
    fail(fmt::format("the stamp must be above {}, the one in the message, but it is {}",
                     text(known), text(stamp)));
  if (stamp.time_us < now_us)
    fail("the time of a stamp must not be below the physical time, but it is");
  if (stamp.time_us > max_time_us)
    fail(
        "the time of the stamp must not be ahead of every clock and stamp that the process knows, "
        "but it is");
  if (!may_be_full && now_us > known.time_us && stamp != HybridStamp{.time_us = now_us})
    fail("the stamp must be the physical time with counter 0 (2a.7), but it is " + text(stamp));
  last_ = stamp;
}

}  // namespace octet::clocks::grader
