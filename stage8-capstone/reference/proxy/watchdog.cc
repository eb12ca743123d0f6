#include "watchdog.h"

#include <algorithm>
#include <chrono>

#include "exchange.h"

namespace octet::service {

/// We reuse a timer left running by an earlier request, unless it would fire after the new
/// deadline.
void Watchdog::begin(const RequestContext& context) {
  context_ = &context;
  const Clock::time_point next = timer_.expiry();
  if (next <= Clock::now() || next > context.attempt.deadline) wait();
}

void Watchdog::wait() {
  const Clock::time_point next = Clock::now() + std::chrono::seconds(1);
  timer_.expires_at(context_->has_response ? next : std::min(next, context_->attempt.deadline));
  timer_.async_wait([watchdog = weak_from_this()](asio::error_code cancelled) {
    const auto self = watchdog.lock();
    if (self && !cancelled) self->check();
  });
}

void Watchdog::check() {
  if (context_ == nullptr) return;
  const bool is_late = !context_->has_response && Clock::now() >= context_->attempt.deadline;
  if (!is_late && !is_gone(context_->client)) {
    wait();
  } else {
    upstream_.abort();
  }
}

}  // namespace octet::service
