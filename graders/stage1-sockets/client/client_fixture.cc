#include "graders/stage1-sockets/client/client_fixture.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "graders/harness/graded_test.h"

namespace octet::sockets::grader {
namespace {

using grading::fail;

// Maximum number of handlers to run between polls of the server.
constexpr int handlers_per_poll = 1000;

// await_request() advances the clock by the backoff cap in this many steps.
constexpr int steps_per_backoff = 20;

constexpr std::size_t max_echoed_bytes = 100;  // how much of a request its reply repeats

}  // namespace

ClientFixture::ClientFixture(ClientConfig config, int backlog) : peer(backlog), config_(config) {
  client_ = make_client(loop.io(), peer.endpoint(), config);
}

template <class Call>
void ClientFixture::call_client(Call call) {
  const bool outer = std::exchange(inside_client_, true);
  call();
  inside_client_ = outer;
}

std::size_t ClientFixture::request(std::string body, Clock::duration timeout,
                                   std::function<void()> then) {
  const std::size_t request_id = outcomes_.size();
  outcomes_.emplace_back();
  time_left_.push_back(timeout);
  log_step(fmt::format("the test makes request {} with a timeout of {} ms", request_id,
                       std::chrono::duration<double, std::milli>(timeout).count()));
  peer.expect(body);

  call_client([&] {
    client_->request(std::move(body), timeout,
                     [this, request_id, then = std::move(then)](Reply reply) {
                       record(request_id, std::move(reply));
                       if (then) then();
                     });
  });
  return request_id;
}

void ClientFixture::record(std::size_t request, Reply reply) {
  const std::string what = "request " + std::to_string(request);
  log_step(what + " ends: " + testing::PrintToString(reply));
  EXPECT_FALSE(inside_client_) << "the handler of " << what
                               << " must not run inside a call of the client";
  EXPECT_FALSE(outcomes_[request])
      << what << " must end once; it has ended a second time: " << reply;
  EXPECT_FALSE(reply == timed_out && time_left_[request] > Clock::duration::zero())
      << what << " must not time out before its deadline" << cite("1d.2");
  outcomes_[request] = std::move(reply);
}

std::size_t ClientFixture::request_oversized(Clock::duration timeout) {
  peer.stop_reading();
  return request(std::string(oversized_body_bytes(), 'x'), timeout);
}

void ClientFixture::expect_next_request_succeeds(const Violation& why,
                                                 const std::function<void()>& meanwhile) {
  const std::size_t next = request("the next", std::chrono::hours(1));
  settle();
  if (meanwhile) meanwhile();
  peer.resume_reading();
  answer_until_ended({next});
  EXPECT_EQ(outcome(next), ok("answer to the next")) << why;
}

void ClientFixture::end(End how) {
  log_step(how == End::close ? "the test closes the client" : "the test destroys the client");
  if (how == End::close) call_client([&] { client_->close(); });
  if (how == End::destroy) call_client([&] { client_.reset(); });
}

void ClientFixture::settle() {
  do {
    // Run the ready handlers directly first, which is cheaper than calling loop.settle().
    for (int turn = 0;
         turn < handlers_per_poll && (loop.run_ready(handlers_per_poll) || peer.pump()); ++turn) {
      continue;
    }
    loop.settle();
  } while (peer.pump());
  peer.expect_one_connection();
}

void ClientFixture::advance(Clock::duration by) {
  for (Clock::duration& left : time_left_) left -= by;
  loop.advance(by);
  if (peer.pump()) settle();

  for (std::size_t request_id = 0; request_id < outcomes_.size(); ++request_id) {
    if (has_ended(request_id) || time_left_[request_id] > Clock::duration::zero()) continue;
    fail("expected request " + std::to_string(request_id) +
         " to end at its deadline; it is still outstanding" + cite("1d.2"));
  }
}

ScriptedPeer::Request ClientFixture::await_request() {
  settle();
  for (int step = 0; step <= steps_per_backoff; ++step) {
    auto requests = peer.take_requests();
    if (requests.size() > 1) fail("expected one request; the server has received more");
    if (requests.size() == 1) return requests.front();
    advance(config_.backoff.cap / steps_per_backoff);
  }
  fail(
      "expected the server to receive the request within the maximum backoff delay, but nothing "
      "arrived");
}

void ClientFixture::answer_until_ended(const std::vector<std::size_t>& requests) {
  const auto all_ended = [&] {
    return std::ranges::all_of(requests,
                               [&](std::size_t request_id) { return has_ended(request_id); });
  };

  // We give up silently after 25 s, since the callers check the outcomes.
  constexpr int max_steps = 100;
  constexpr milliseconds step_time{250};
  for (int step = 0; step < max_steps && !all_ended(); ++step) {
    for (const ScriptedPeer::Request& received : peer.take_requests()) {
      peer.reply(received, "answer to " + received.body.substr(0, max_echoed_bytes));
    }
    settle();
    if (!all_ended()) advance(step_time);
  }
}

void ClientFixture::expect_round_trip(const std::string& body) {
  log_step("does the client still work?");
  const std::size_t probe = request(body, 10 * config_.backoff.cap);
  const auto received = await_request();
  EXPECT_EQ(received.body, body) << "the client must send the new request, and no earlier one"
                                 << cite("1d.6");
  peer.reply(received, "answer to " + body);
  settle();
  EXPECT_EQ(outcome(probe), ok("answer to " + body))
      << "a request must end with its own reply" << cite("1d.1");
}

void ClientFixture::expect_no_work_left() {
  settle();
  EXPECT_FALSE(loop.has_work()) << "the client must leave no work on the event loop; a timer, a "
                                   "socket or a retry is still waiting";
}

}  // namespace octet::sockets::grader
