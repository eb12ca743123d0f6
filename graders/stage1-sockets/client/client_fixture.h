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

/// Prints a reply for GoogleTest. A solution may have the same operator.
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

/// The outcomes of a request.
inline const Reply lost = {Reply::Status::lost};
inline const Reply timed_out = {Reply::Status::timed_out};
inline Reply ok(std::string body) {
  return {Reply::Status::ok, std::move(body)};
}

inline constexpr std::uint32_t huge_payload = 64 << 20;

/// A solution's client, its server, and the clock. The test controls all of them.
///
/// It records every outcome. A handler that runs twice, or inside a call of the client, fails the
/// test. So does a request that times out before its deadline, or that is still open after it.
class ClientFixture {
 public:
  explicit ClientFixture(ClientConfig config = {}, int backlog = 16);

  grading::EventLoop loop;
  ScriptedPeer peer;

  /// Makes a request and returns its index among all requests of this fixture. The handler records
  /// the outcome and then calls `then`.
  std::size_t request(std::string body, Clock::duration timeout, std::function<void()> then = {});

  /// How the request ended, or nothing if it has not ended.
  const std::optional<Reply>& outcome(std::size_t request) const { return outcomes_[request]; }
  bool has_ended(std::size_t request) const { return outcomes_[request].has_value(); }

  /// Stops the server's reading, and makes a request of which the client can send only a part.
  /// `max_payload` must be `huge_payload`.
  std::size_t request_oversized(Clock::duration timeout);

  /// Makes a request that has to wait, and lets the server read again. Fails the test with `why`
  /// unless the request gets its reply. `meanwhile` happens while it waits.
  void expect_next_request_succeeds(const std::string& why,
                                    const std::function<void()>& meanwhile = {});

  enum class End { close, destroy };
  void end(End how);

  Clock::duration max_backoff() const { return config_.backoff.cap; }

  /// Waits until the client and the server have nothing more to do. The clock does not move.
  void settle();
  void advance(Clock::duration by);

  /// Moves the clock in small steps until the server has received a request. Fails the test if none
  /// has come within the cap of the client's delays.
  ScriptedPeer::Request await_request();

  /// Replies to every request that comes, until these requests have ended. Moves the clock if
  /// needed.
  void answer_until_ended(const std::vector<std::size_t>& requests);

  /// Makes a request, replies to it, and fails the test unless the client reports that reply.
  void expect_round_trip(const std::string& body);

  /// Fails the test unless the event loop has no work left.
  void expect_no_work_left();

 private:
  /// Calls the client. No handler may run during the call.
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
