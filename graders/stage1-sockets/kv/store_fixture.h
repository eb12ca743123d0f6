#pragma once

#include <chrono>
#include <memory>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/kv/resp_text.h"
#include "runtime/clock.h"
#include "stage1-sockets/api/solution.h"

namespace octet::grading {

/// Runs the solution's commands directly against a keyspace, using a fake clock and no sockets.
class StoreFixture {
 public:
  /// Runs a command and logs it with its reply.
  RespValue run(const Words& command) {
    RespValue reply = store_->execute(command, now_);
    log_step(shown(command) + " -> " + shown(reply));
    return reply;
  }

  /// Fails the test unless this is exactly the reply.
  void expect(const Words& command, const RespValue& expected) {
    const RespValue reply = run(command);
    if (reply == expected) return;
    fail_claim("expected " + shown(expected) + "; " + shown(command) + " replies " + shown(reply));
  }

  /// Fails the test unless the reply is an error that starts with ERR.
  void expect_error(const Words& command) {
    const RespValue reply = run(command);
    if (is_error(reply)) return;
    fail_claim("expected an error that starts with ERR; " + shown(command) + " replies " +
               shown(reply));
  }

  /// Advances the clock without running any code, which prevents a keyspace from relying on timers.
  void advance(std::chrono::microseconds time) {
    now_ += time;
    const bool is_whole = time.count() % 1000 == 0;
    log_step(is_whole ? std::to_string(time.count() / 1000) + " ms pass"
                      : std::to_string(time.count()) + " microseconds pass");
  }

 private:
  std::unique_ptr<sockets::AnyStore> store_ = sockets::make_store();
  Clock::time_point now_{std::chrono::hours(1)};
};

}  // namespace octet::grading
