#include "graders/harness/net/wire.h"

#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <asio/steady_timer.hpp>
#include <ctime>

#include "graders/harness/net/tests/failure.h"
#include "graders/harness/net/tests/small_servers.h"

namespace octet::grading {
namespace {

/// Loads the machine with four spinning processes until destroyed.
class BusyMachine {
 public:
  BusyMachine() {
    for (pid_t& hog : hogs_) {
      hog = fork();
      if (hog != 0) continue;
      for (;;) getppid();
    }
  }
  ~BusyMachine() {
    for (const pid_t hog : hogs_) {
      kill(hog, SIGKILL);
      waitpid(hog, nullptr, 0);
    }
  }
  BusyMachine(const BusyMachine&) = delete;
  BusyMachine& operator=(const BusyMachine&) = delete;

 private:
  std::array<pid_t, 4> hogs_ = {};
};

void echo_after_a_sleep(Socket& socket, const std::string& bytes) {
  std::this_thread::sleep_for(std::chrono::milliseconds(5));
  asio::post(socket.get_executor(), [&socket, bytes] { echo(socket, bytes); });
}

void expect_conversation(const StartServer& start) {
  ServerProcess server(start);
  Wire wire(server);
  for (int i = 0; i < 5; ++i) {
    wire.send("hello");
    wire.expect("hello");
  }
}

TEST(Wire, SlowServersAreNotIdleOnABusyMachine) {
  const BusyMachine busy;
  expect_conversation(echoes());
  expect_conversation(in_threads(echo_after_a_sleep));
  expect_conversation(echoes_after<asio::steady_timer>(std::chrono::milliseconds(400)));
  expect_conversation(spins_and_echoes);
}

TEST(Wire, ASlowReaderIsNotMistakenForAnEndlessLoop) {
  static constexpr std::size_t size = 40'000;  // takes 4 s of CPU time to process
  ServerProcess server(with_behavior([](Socket& socket, const std::string& bytes) {
    const auto work = static_cast<std::clock_t>(4 * CLOCKS_PER_SEC * bytes.size() / size);
    for (const std::clock_t start = std::clock(); std::clock() - start < work;) continue;
    if (bytes.ends_with('!')) echo(socket, "done");
  }));

  Wire wire(server);
  wire.send(std::string(size, 'x') + '!');
  wire.expect("done");
}

TEST(Wire, AnEndlessLoopIsNoticed) {
  ServerProcess server(with_behavior([](Socket&, const std::string&) {
    for (;;) getppid();
  }));
  Wire wire(server);
  wire.send("hello");
  expect_contains(failure_of([&] { wire.expect("hello"); }), "endless loop");
}

TEST(Wire, MissingAnswerIsNoticed) {
  ServerProcess server(with_behavior([](Socket&, const std::string&) {}));
  Wire wire(server);
  wire.send("hello");
  const std::string failure = failure_of([&] { wire.expect("hello"); });
  expect_contains(failure, "client waited for \"hello\"; nothing came");
  expect_contains(failure, "the server is idle");
}

TEST(Wire, PartOfAnAnswerIsShown) {
  ServerProcess server(echoes());
  Wire wire(server);
  wire.send("hel");
  expect_contains(failure_of([&] { wire.expect("hello"); }), "3 bytes came: \"hel\"");
}

TEST(Wire, ShowsWhereAWrongResponseDiffers) {
  ServerProcess server(echoes());
  Wire wire(server);
  wire.send("help!");
  expect_contains(failure_of([&] { wire.expect("hello"); }),
                  "starting at byte 4, received \"p!\" but expected \"lo\"");
}

TEST(Wire, AGapIsAWrongResponseRatherThanAStall) {
  ServerProcess server(echoes());
  Wire wire(server);
  expect_contains(failure_of([&] { wire.send_and_expect("13", "123", "a reply is wrong"); }),
                  "a reply is wrong: starting at byte 2");
}

TEST(Wire, ExpectSilenceFailsIfBytesArrive) {
  ServerProcess server(in_threads(echo_after_a_sleep));
  Wire wire(server);
  wire.expect_silence();
  wire.send("hello");
  expect_contains(failure_of([&] { wire.expect_silence(); }), "5 bytes came: \"hello\"");
}

TEST(Wire, ClosingDiffersFromStayingOpen) {
  ServerProcess closes(with_behavior([](Socket& socket, const std::string&) { socket.close(); }));
  Wire wire(closes);
  wire.send("hello");
  wire.expect_close();

  Wire other(closes);
  other.send("hello");
  expect_contains(failure_of([&] { other.expect_silence(); }), "closed the connection");

  ServerProcess stays(echoes());
  Wire open(stays);
  open.send("hello");
  expect_contains(failure_of([&] { open.expect_close_after("hello"); }), "it stays open");
}

TEST(Wire, DetectsAServerThatStopsReading) {
  ServerProcess server(with_behavior({}));
  Wire wire(server);
  const std::string bytes(64 << 20, 'x');

  EXPECT_LT(wire.send_until_full(bytes), bytes.size());
  expect_contains(failure_of([&] { wire.send("more"); }), "has stopped reading");
  expect_contains(failure_of([&] { wire.wait_until_read(); }), "left unread");
}

TEST(Wire, EachPieceIsReadSeparately) {
  // Answers each read with a letter: 'a' for 1 byte, 'b' for 2, and so on.
  ServerProcess server(with_behavior([](Socket& socket, const std::string& bytes) {
    echo(socket, std::string(1, static_cast<char>('a' + bytes.size() - 1)));
  }));
  Wire wire(server);

  wire.send_in_pieces("123456789", 2);
  wire.expect("bbbba");

  wire.send_cut("123456789", {1, 4});
  wire.expect("ace");
}

TEST(Wire, WhatTheServerHasWrittenIsCounted) {
  ServerProcess server(echoes());
  Wire wire(server);
  wire.send("hello");
  server.settle();
  EXPECT_EQ(wire.written_by_server(), 5U);

  wire.expect("hello");
  EXPECT_EQ(wire.written_by_server(), 5U);
  EXPECT_EQ(wire.unread_by_server(), 0U);
}

}  // namespace
}  // namespace octet::grading
