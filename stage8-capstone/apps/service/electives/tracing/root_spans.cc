#include "stage8-capstone/apps/service/electives/tracing/root_spans.h"

#include <chrono>

namespace octet::service::app {
namespace {

constexpr std::size_t max_open_roots = 100'000;

/// An attempt that times out is reported shortly after the deadline.
constexpr Clock::duration report_delay = std::chrono::seconds(1);

/// A first attempt can outlast the timeout while it streams a body. After this time, we assume
/// that the proxy has responded without making one.
constexpr Clock::duration max_first_attempt = std::chrono::minutes(1);

}  // namespace

void RootSpans::begin(const Span& span, Clock::time_point now) {
  if (open_.size() >= max_open_roots) return;
  open_.emplace(span.span_id, OpenRoot{.root = {.span = span, .begin = now}});
}

void RootSpans::add(const Attempt& attempt) {
  // Some proxies use the first span for an attempt, which is then recorded like any other.
  open_.erase(attempt.span.span_id);

  const auto found = open_.find(attempt.span.parent_id);
  if (found == open_.end()) return;

  auto& [root, has_attempt] = found->second;
  has_attempt = true;
  root.end = attempt.end;
  root.has_failed = attempt.outcome == Outcome::failure;
  if (attempt.outcome != Outcome::success) return;

  on_end_(root);
  open_.erase(found);
}

void RootSpans::expire(Clock::time_point now) {
  std::erase_if(open_, [&](const auto& entry) {
    const OpenRoot& open = entry.second;
    const Clock::duration age = now - open.root.begin;
    if (!open.has_attempt) return age >= max_first_attempt;
    if (age < response_timeout_ + report_delay) return false;

    on_end_(open.root);
    return true;
  });
}

}  // namespace octet::service::app
