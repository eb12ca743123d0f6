#include "graders/stage2-clocks-rpc/clocks/hybrid_process.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"

namespace octet::clocks::grader {
namespace {

using grading::fail;
using grading::log_step;

/// A clock is allowed to handle a full counter by advancing the time instead. We accept this only
/// once its own counter plus the received message's counter reaches this value.
constexpr std::int64_t min_counter_limit = 1000;

}  // namespace

std::int64_t base_time_us() {
  constexpr std::int64_t november_2023_s = 1'700'000'000;
  const auto offset_s = static_cast<std::int64_t>((grading::seed() - 1) % 100'000);
  return (november_2023_s + offset_s) * second_us;
}

std::string time_text(std::int64_t time_us) {
  const std::int64_t offset = time_us - base_time_us();
  if (offset == 0) return "base";
  if (std::abs(offset) > 1000 * hour_us) return fmt::format("{} us", time_us);
  const char* sign = offset < 0 ? "-" : "+";
  const std::int64_t distance = std::abs(offset);
  if (distance % hour_us == 0) return fmt::format("base {} {} h", sign, distance / hour_us);
  return fmt::format("base {} {} us", sign, distance);
}

std::string text(const HybridTimestamp& timestamp) {
  return fmt::format("({}, counter {})", time_text(timestamp.time_us), timestamp.counter);
}

HybridProcess::HybridProcess(HybridConfig config, HybridTimestamp last)
    : config_(config), last_(last), clock_(make_hybrid_clock(config, last)) {}

HybridTimestamp HybridProcess::tick(std::int64_t now_us) {
  const HybridTimestamp timestamp = clock_->tick(now_us);
  check("a step", nullptr, now_us, timestamp);
  return timestamp;
}

HybridTimestamp HybridProcess::receive(const HybridTimestamp& message, std::int64_t now_us) {
  const auto timestamp = clock_->receive(message, now_us);
  if (!timestamp) {
    fail(fmt::format("at physical time {}, a message with timestamp {} must be accepted, since it "
                     "is at most {} "
                     "us ahead, but it was refused",
                     time_text(now_us), text(message), config_.max_ahead_us) +
         cite("2a.9"));
  }
  check("receives", &message, now_us, *timestamp);
  return *timestamp;
}

void HybridProcess::expect_refused(const HybridTimestamp& message, std::int64_t now_us) {
  log_step(fmt::format("at physical time {}, a message with timestamp {} arrives",
                       time_text(now_us), text(message)));
  if (const auto timestamp = clock_->receive(message, now_us)) {
    fail(fmt::format("a message {} us ahead must be refused, since the limit is {} us, but the "
                     "clock returned {}",
                     message.time_us - now_us, config_.max_ahead_us, text(*timestamp)) +
         cite("2a.9"));
  }
}

void HybridProcess::restart() {
  log_step(fmt::format("the process restarts with its last timestamp {}", text(last_)));
  clock_ = make_hybrid_clock(config_, last_);
}

void HybridProcess::check(const char* what, const HybridTimestamp* message, std::int64_t now_us,
                          const HybridTimestamp& timestamp) {
  ++events_;
  const HybridTimestamp known = message == nullptr ? last_ : std::max(last_, *message);
  const int counted = last_.counter + (message == nullptr ? 0 : message->counter);
  const bool may_be_full = counted + 1 >= min_counter_limit;

  // A clock with a full counter may add one microsecond per thousand events (2a.8).
  const std::int64_t max_drift_us = may_be_full ? 1 + (events_ + counted) / min_counter_limit : 0;
  const std::int64_t max_time_us = std::max(now_us, known.time_us) + max_drift_us;

  const bool sound =
      known < timestamp && now_us <= timestamp.time_us && timestamp.time_us <= max_time_us;
  if (log_level_ == LogLevel::every_event || (log_level_ == LogLevel::failures && !sound)) {
    log_step(fmt::format("event {} at physical time {}, {}{}: {}", events_, time_text(now_us), what,
                         message == nullptr ? "" : " " + text(*message), text(timestamp)));
  }

  if (timestamp <= last_)
    fail(fmt::format("the timestamp must be above {}, the previous one, but it is {}", text(last_),
                     text(timestamp)) +
         cite("2a.8"));
  if (timestamp <= known)
    fail(fmt::format("the timestamp must be above {}, the one in the message, but it is {}",
                     text(known), text(timestamp)) +
         cite("2a.5"));

  if (timestamp.time_us < now_us)
    fail(fmt::format("the timestamp must not be below the physical time, {}, but it is {}",
                     time_text(now_us), text(timestamp)) +
         cite("2a.6"));
  if (timestamp.time_us > max_time_us)
    fail(fmt::format("given the physical time and the timestamps that the process has seen, the "
                     "time must be at most {}, but the timestamp is {}",
                     time_text(max_time_us), text(timestamp)) +
         cite("2a.6"));

  if (!may_be_full && now_us > known.time_us && timestamp != HybridTimestamp{.time_us = now_us})
    fail("the timestamp must be the physical time with counter 0" + cite("2a.7") + ", but it is " +
         text(timestamp));

  last_ = timestamp;
}

}  // namespace octet::clocks::grader
