#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>

#include "runtime/clock.h"
#include "stage8-capstone/api/proxy.h"

namespace octet::service::app {

/// Times the spans with which a proxy starts traces. Such a root is the parent of a request's
/// attempts, and it ends with the last of them.
class RootSpans {
 public:
  struct Root {
    Span span;
    Clock::time_point begin;
    Clock::time_point end = {};
    bool has_failed = false;
  };

  /// All attempts of a request start within `response_timeout`. `on_end` receives each root that
  /// has at least one attempt.
  RootSpans(Clock::duration response_timeout, std::function<void(const Root&)> on_end)
      : response_timeout_(response_timeout), on_end_(std::move(on_end)) {}

  void begin(const Span& span, Clock::time_point now);

  /// A successful attempt ends its root at once, whereas any other might be followed by a retry.
  void add(const Attempt& attempt);

  /// Ends the roots that can't get another attempt. Call this periodically.
  void expire(Clock::time_point now);

 private:
  struct OpenRoot {
    Root root;
    bool has_attempt = false;
  };

  Clock::duration response_timeout_;
  std::function<void(const Root&)> on_end_;
  std::map<std::string, OpenRoot> open_;  // by span id
};

}  // namespace octet::service::app
