#include <string>

#include "graders/dsl/graded_test.h"
#include "graders/stage1-sockets/client/client_rig.h"

/// When the client must not connect (1d.5).
namespace octet::sockets::trial {
namespace {

void expect_no_connection_without_a_request() {
  ClientRig rig;
  rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), 0u) << "the client must not connect before the first request";
  rig.expect_that_it_still_works("the first");
  tell("the connection ends, and the client has nothing to send");
  rig.peer.close(rig.peer.newest());
  for (int i = 0; i < 3; ++i) rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), 1u)
      << "the client must not connect again if it has nothing to send";
  rig.expect_that_it_still_works("the second");
  rig.request("lost", hours(1));
  rig.await_request();
  const std::size_t accepted = rig.peer.accepted();
  rig.peer.reset(rig.peer.newest());
  for (int i = 0; i < 3; ++i) rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), accepted)
      << "the client must not connect again for a lost request";
}

/// The first attempt fails, and the only request times out before the second one is due.
void expect_no_connection_for_an_ended_request() {
  tell("the server refuses a connection, and the request times out during the pause");
  ClientRig rig;
  rig.peer.stop_listening();
  const std::size_t place = rig.request("in a hurry", nanoseconds(1));
  rig.settle();
  rig.advance(nanoseconds(1));
  EXPECT_EQ(rig.outcome(place), timed_out);
  rig.peer.listen_again();
  for (int i = 0; i < 3; ++i) rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), 0u)
      << "the client must not connect again if its only request has timed out";
  rig.expect_that_it_still_works("after that");
}

GRADED_TEST(Client, OneAttemptAtATime, 1,
            "the client connects only to send, and makes one attempt at a time (1d.5)") {
  expect_no_connection_without_a_request();
  expect_no_connection_for_an_ended_request();
  ClientRig rig({}, 0);
  rig.peer.ignore_attempts();
  for (int i = 1; i <= 10; ++i) {
    rig.request("waits " + std::to_string(i), seconds(i));
    rig.settle();
    EXPECT_LE(rig.peer.attempts_under_way(), 1u);
  }
  EXPECT_EQ(rig.peer.attempts_under_way(), 1u)
      << "requests wait, so the client must make an attempt";
  for (int i = 1; i <= 10; ++i) {
    rig.advance(seconds(1));
    EXPECT_LE(rig.peer.attempts_under_way(), 1u)
        << "after " << i << " s without an answer to the attempt";
  }
  rig.end(ClientRig::End::close);
  rig.expect_no_work_left();
  EXPECT_EQ(rig.peer.attempts_under_way(), 0u) << "a closed client must end its attempt";
}

}  // namespace
}  // namespace octet::sockets::trial
