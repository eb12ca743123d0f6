#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/client/client_fixture.h"

/// Tests of situations in which the client must not connect (1d.5).
namespace octet::sockets::grader {
namespace {

GRADED_TEST(Client, OneAttemptAtATime, 1,
            "the client makes one connection attempt at a time" + cite("1d.5")) {
  ClientFixture fixture({}, /*backlog=*/0);
  fixture.peer.fill_accept_queue();
  for (int i = 1; i <= 10; ++i) {
    fixture.request("waits " + std::to_string(i), seconds(i));
    fixture.settle();
    EXPECT_LE(fixture.peer.attempts_in_flight(), 1u)
        << "the client must make only one connection attempt at a time" << cite("1d.5");
  }
  EXPECT_EQ(fixture.peer.attempts_in_flight(), 1u)
      << "requests are waiting, so exactly one connection attempt must be in progress";

  for (int i = 1; i <= 10; ++i) {
    fixture.advance(seconds(1));
    EXPECT_LE(fixture.peer.attempts_in_flight(), 1u)
        << "after " << i
        << " s without a response, the client has several connection attempts in progress";
  }

  fixture.end(ClientFixture::End::close);
  fixture.expect_no_work_left();
  EXPECT_EQ(fixture.peer.attempts_in_flight(), 0u)
      << "close() must cancel the connection attempt in progress";
}

GRADED_TEST(Client, ConnectsOnlyToSend, 1,
            "the client connects only when it has a request to send" + cite("1d.5")) {
  ClientFixture fixture;
  fixture.advance(fixture.max_backoff());
  EXPECT_EQ(fixture.peer.accepted(), 0u) << "the client must not connect before the first request";
  fixture.expect_round_trip("the first");

  log_step("the connection ends, and the client has nothing to send");
  fixture.peer.close(fixture.peer.newest());
  for (int i = 0; i < 3; ++i) fixture.advance(fixture.max_backoff());
  EXPECT_EQ(fixture.peer.accepted(), 1u)
      << "the client must not reconnect if it has nothing to send";
  fixture.expect_round_trip("the second");

  fixture.request("lost", hours(1));
  fixture.await_request();
  const std::size_t accepted = fixture.peer.accepted();
  fixture.peer.reset(fixture.peer.newest());
  for (int i = 0; i < 3; ++i) fixture.advance(fixture.max_backoff());
  EXPECT_EQ(fixture.peer.accepted(), accepted)
      << "the client must not reconnect for a lost request";
}

GRADED_TEST(Client, NoAttemptAfterATimeout, 1,
            "the client does not reconnect if its only request times out during the pause" +
                cite("1d.5")) {
  log_step("the server refuses a connection, and the request times out during the pause");
  ClientFixture fixture;
  fixture.peer.stop_listening();
  const std::size_t request_id = fixture.request("in a hurry", nanoseconds(1));
  fixture.settle();
  fixture.advance(nanoseconds(1));
  EXPECT_EQ(fixture.outcome(request_id), timed_out)
      << "a request must end as timed_out at its deadline" << cite("1d.2");

  fixture.peer.resume_listening();
  for (int i = 0; i < 3; ++i) fixture.advance(fixture.max_backoff());
  EXPECT_EQ(fixture.peer.accepted(), 0u)
      << "the client must not reconnect if its only request has timed out";
  fixture.expect_round_trip("after that");
}

}  // namespace
}  // namespace octet::sockets::grader
