#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/event_loop.h"
#include "graders/stage1-sockets/client/scripted_peer.h"
#include "stage1-sockets/api/solution.h"

namespace octet::sockets {

/// Printer for GoogleTest's failure messages. It must not clash with one that a solution defines.
inline std::ostream& operator<<(std::ostream& out, const Reply& reply) {
  if (reply.status == Reply::Status::timed_out) return out << "timed out";
  if (reply.status == Reply::Status::lost) return out << "lost";
  if (reply.body.size() > 40) return out << "ok, a body of " << reply.body.size() << " bytes";
  return out << "ok, \"" << reply.body << '"';
}

}  // namespace octet::sockets

namespace octet::sockets::grader {

using grading::log_step;
using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::nanoseconds;
using std::chrono::seconds;

inline const Reply lost = {Reply::Status::lost};
inline const Reply timed_out = {Reply::Status::timed_out};
inline Reply ok(std::string body) {
  return {Reply::Status::ok, std::move(body)};
}

inline constexpr std::uint32_t huge_payload = 64 << 20;

/// Runs the solution's client against a scripted server, using a clock that the test controls.
///
/// The fixture records every outcome, and fails the test if a handler runs twice or from inside a
/// client call, or if a request times out early or outlives its deadline.
class ClientFixture {
 public:
  explicit ClientFixture(ClientConfig config = {}, int backlog = 16);

  grading::EventLoop loop;
  ScriptedPeer peer;

  /// Makes a request and returns its index among all requests of this fixture. The handler records
  /// the outcome and then calls `then`.
  std::size_t request(std::string body, Clock::duration timeout, std::function<void()> then = {});

  /// Returns the request's outcome, or nullopt while it is outstanding.
  const std::optional<Reply>& outcome(std::size_t request) const { return outcomes_[request]; }
  bool has_ended(std::size_t request) const { return outcomes_[request].has_value(); }

  /// Stops the server from reading and makes a request too large for the socket buffers, leaving it
  /// partly sent. Requires `max_payload` to be `huge_payload`.
  std::size_t request_oversized(Clock::duration timeout);

  /// Queues a request behind a blocked write, calls `meanwhile`, and lets the server resume
  /// reading. Fails the test with `why` unless the request succeeds.
  void expect_next_request_succeeds(const Violation& why,
                                    const std::function<void()>& meanwhile = {});

  enum class End { close, destroy };
  void end(End how);

  Clock::duration max_backoff() const { return config_.backoff.cap; }

  /// Runs the client and the server until both are idle, without advancing the clock.
  void settle();
  void advance(Clock::duration by);

  /// Advances the clock in small steps until the server receives a request, failing the test if
  /// that takes longer than the backoff cap.
  ScriptedPeer::Request await_request();

  /// Replies to all incoming requests, advancing the clock as needed, until `requests` have
  /// completed.
  void answer_until_ended(const std::vector<std::size_t>& requests);

  /// Makes a request, replies to it, and fails the test unless the client reports that reply.
  void expect_round_trip(const std::string& body);

  /// Fails the test unless the event loop has no work left.
  void expect_no_work_left();

 private:
  /// Calls into the client while checking that no handler runs during the call.
  template <class Call>
  void call_client(Call call);
  void record(std::size_t request, Reply reply);

  ClientConfig config_;
  std::vector<std::optional<Reply>> outcomes_;
  std::vector<Clock::duration> time_left_;  // until the deadline of each request
  bool inside_client_ = false;
  std::unique_ptr<AnyClient> client_;
};

}  // namespace octet::sockets::grader
