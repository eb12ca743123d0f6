#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/chat/chat_client.h"
#include "graders/stage1-sockets/chat/chat_flood.h"
#include "graders/stage1-sockets/servers.h"

namespace octet::sockets::grader {
namespace {

/// Enough to overflow any valid queue at the default limit. We allow twice the limit plus a few
/// lines, because a solution doesn't have to count the write in flight.
constexpr std::size_t overflow_bytes = 2 * ChatConfig().max_queued_bytes + (32 << 10);

/// A large queue, and a backlog that stays well within it even if the last round overshoots.
constexpr std::size_t large_queue_bytes = 1 << 20;
constexpr std::size_t tolerated_backlog = large_queue_bytes * 6 / 10;

/// Reads and returns the backlog of `slow`, failing the test if the server itself had queued too
/// much. `members` is the expected membership of "den".
std::string catch_up(ServerProcess& server, ChatClient& slow, const std::string& members) {
  server.settle();
  const std::size_t kernel_bytes = slow.wire().unreceived();

  // Leave a margin unread, because the kernel can count bytes in flight twice.
  constexpr std::size_t unread_margin = 16 << 10;
  std::string received;
  for (;;) {
    server.settle();
    const std::size_t readable = slow.wire().unreceived();
    if (readable <= unread_margin) break;
    received += slow.wire().receive(readable - unread_margin);
  }

  for (const std::string& line : slow.receive_pending("den", members)) received += line + '\n';
  EXPECT_LT(received.size(), kernel_bytes + overflow_bytes)
      << "bytes pending for " << slow.name() << "; the system holds " << kernel_bytes
      << " of them, and the server must not queue more than max_queued_bytes" << cite("1c.3");
  return received;
}

void expect_whole_flood(const Flood& flood, ChatClient& user) {
  user.wire().expect(flood.text(), user.name() + " expected all " + std::to_string(flood.lines()) +
                                       " lines whole and in order; some are lost or damaged" +
                                       cite("1c.3", "1c.8"));
}

/// Checks the lines that a slow member received before being reset, allowing the last to be
/// truncated.
void expect_prefix(const Flood& flood, ChatClient& user) {
  std::string received = user.wire().receive_all();
  // After a reset, the client can read only its own receive buffer (at most 8 KB), whereas a
  // graceful close would also deliver the server's send buffer (over 16 KB).
  constexpr std::size_t min_send_buffer = 16 << 10;
  EXPECT_LT(received.size(), min_send_buffer)
      << "the server must reset the connection of " << user.name()
      << "; it closed the connection gracefully instead" << cite("1c.3");

  received.erase(received.rfind('\n') + 1);
  flood.numbers_of(user, received);  // called for its checks
}

/// Checks that the lines a slow member missed are consistent with the declared policy.
void expect_drops_match_policy(const Flood& flood, ChatClient& slow, std::string_view received) {
  const std::vector<int> numbers = flood.numbers_of(slow, received);
  log_step(slow.name() + " receives " + std::to_string(numbers.size()) + " of " +
           std::to_string(flood.lines()) + " lines");

  // The first lines arrive under either drop policy, because the kernel buffers them. We therefore
  // count how many of the last ten arrived. Ten lines fit in half a queue, so drop_oldest keeps
  // them all, whereas drop_newest has no room left for them all.
  constexpr int last = 10;
  const auto newest =
      std::ranges::count_if(numbers, [&](int number) { return number >= flood.lines() - last; });
  if (chat_slow_consumer_policy() == SlowConsumer::drop_oldest) {
    EXPECT_EQ(newest, last) << "with drop_oldest " << slow.name() << " must get the last " << last
                            << " lines" << cite("1c.3");
  } else {
    EXPECT_LT(newest, last) << "with drop_newest a full queue takes no new lines, but "
                            << slow.name() << " got all of the last " << last << cite("1c.3");
  }
}

/// Uses lines so long that a single broadcast overflows several members' queues.
void expect_several_to_be_disconnected_at_once() {
  ServerProcess server(chat_server({.max_line = 250'000}), {.name = "a server for long lines"});
  ChatClients users;
  ChatClient& ann = add_member(users, server, "ann");
  for (const char* name : {"bob", "cat", "dan"}) {
    add_member(users, server, name, {.receive_buffer = 4096});
  }

  const std::string text(200'000, 'x');
  std::vector<std::string> leaves;
  for (int line = 0; line < 300 && leaves.size() < 3; ++line) {
    ann.send_line("SAY den " + text);
    for (std::string received = ann.receive(); received != "MSG den ann " + text;
         received = ann.receive()) {
      leaves.push_back(received.substr(0, 40));
    }
    server.settle();  // lets the server empty ann's queue
  }

  std::ranges::sort(leaves);
  EXPECT_EQ(leaves, (std::vector<std::string>{"LEFT den bob", "LEFT den cat", "LEFT den dan"}))
      << "ann must receive one LEFT for each member that does not read" << cite("1c.5");
  ann.expect_only("den", "ann");
}

/// One line overflows bob's queue, and the resulting 26 LEFT notices overflow cat's. However, a
/// server that writes immediately instead of queuing might keep both connected.
void expect_a_chain_of_leaves_to_be_announced() {
  ServerProcess server(chat_server({.max_queued_bytes = 500}),
                       {.name = "a server with short queues"});
  ChatClient ann(server, "ann");
  ChatClient bob(server, "bob");
  ChatClient cat(server, "cat");
  ann.join("den");
  cat.join("den", {&ann});

  for (char letter = 'a'; letter <= 'z'; ++letter) {
    bob.join(std::string(32, letter));
    cat.join(std::string(32, letter), {&bob});
  }
  bob.join("alone");

  bob.send_line("SAY alone " + std::string(1000, 'x'));
  server.settle();

  ann.send_line("WHO den");
  const std::string received = ann.receive();
  if (received == "LEFT den cat" || received == "MEMBERS den ann cat") return;
  fail("cat must either stay in the room or be announced with LEFT, but ann received \"" +
       received + "\"" + cite("1c.5"));
}

GRADED_TEST(Chat, ASlowConsumerHarmsOnlyItself, 6,
            "a member that does not read uses bounded memory and is handled according to the "
            "declared policy" +
                cite("1c.3")) {
  const bool disconnects = chat_slow_consumer_policy() == SlowConsumer::disconnect;
  log_step(disconnects ? "the declared policy: disconnect" : "the declared policy: drop lines");
  ServerProcess server(chat_server());
  ChatClient ann(server, "ann");
  ann.join("den");

  // 1. The slow members, bob and cat, go between two fast ones in both name and join order.
  ChatClient bob(server, "bob", {.receive_buffer = 4096});
  bob.join("den", {&ann});
  ChatClient cat(server, "cat", {.receive_buffer = 4096});
  cat.join("den", {&ann, &bob});
  ChatClient dan(server, "dan");
  dan.join("den", {&ann, &bob, &cat});
  ann.join("two");
  bob.join("two", {&ann});

  Flood flood(ann);

  // 2. Overflow both slow members' queues while ann and dan keep reading.
  flood.build_backlog(server, bob, overflow_bytes, {&ann, &dan});
  flood.build_backlog(server, cat, overflow_bytes, {&ann, &dan});

  log_step("the queues of bob and cat are full; ann continues to send");
  flood.send_round({&ann, &dan});
  std::vector<std::string> leaves = flood.leaves();
  std::ranges::sort(leaves);
  const std::vector<std::string> seen = {"LEFT den bob", "LEFT den bob", "LEFT den cat",
                                         "LEFT den cat", "LEFT two bob"};
  EXPECT_EQ(leaves, disconnects ? seen : std::vector<std::string>())
      << "ann and dan saw the wrong LEFT lines after the queues of bob and cat overflowed"
      << cite("1c.3");

  // 3. Keep flooding to verify that the server's memory remains bounded.
  constexpr int more_rounds = 170;  // 19 MB per slow member
  for (int round = 0; round < more_rounds; ++round) flood.send_round({&ann, &dan});
  EXPECT_LT(server.memory(), memory_limit)
      << "the server must not keep all lines for two members that do not read" << cite("1c.3");
  EXPECT_EQ(flood.leaves().size(), leaves.size())
      << "no other member may leave later" << cite("1c.3");
  if (testing::Test::HasFailure()) return;

  // 4. Compare what the slow members received with the declared policy.
  if (disconnects) {
    ann.expect_only("den", "ann dan");
    expect_prefix(flood, bob);
    expect_prefix(flood, cat);
    ChatClient next(server, "bob");
    next.join("den", {&ann});
    expect_several_to_be_disconnected_at_once();
    expect_a_chain_of_leaves_to_be_announced();
  } else {
    ann.expect_only("den", "ann bob cat dan");
    for (ChatClient* slow : {&bob, &cat}) {
      const std::string received = catch_up(server, *slow, "ann bob cat dan");
      expect_drops_match_policy(flood, *slow, received);
      slow->expect_only("den", "ann bob cat dan");
    }
  }
}

GRADED_TEST(Chat, SlowWithinTheLimitLosesNothing, 1,
            "a slow reader loses nothing while at most `max_queued_bytes` are queued for it" +
                cite("1c.3")) {
  ServerProcess server(chat_server({.max_queued_bytes = large_queue_bytes}));
  ChatClient ann(server, "ann");
  ann.join("den");
  ChatClient bob(server, "bob", {.receive_buffer = 4096});
  bob.join("den", {&ann});

  Flood flood(ann);
  flood.build_backlog(server, bob, tolerated_backlog, {&ann});
  EXPECT_EQ(flood.leaves(), std::vector<std::string>())
      << "bob's backlog is within max_queued_bytes, so he must stay connected" << cite("1c.3");

  server.advance(almost_a_minute);
  expect_whole_flood(flood, bob);
  bob.expect_only("den", "ann bob");
  ann.expect_only("den", "ann bob");
}

GRADED_TEST(Chat, ALineMayFillTheQueue, 1,
            "a line that fills a queue exactly is still delivered" + cite("1c.3")) {
  const std::string text(1000, 'x');
  const std::string line = "MSG den ann " + text;
  ServerProcess server(chat_server({.max_queued_bytes = line.size() + 1}),
                       {.name = "a server whose queues hold exactly one long line"});
  ChatClient ann(server, "ann");
  ann.join("den");
  ChatClient bob(server, "bob");
  bob.join("den", {&ann});

  server.settle();  // lets the server empty both queues
  ann.send_line("SAY den " + text);
  for (ChatClient* member : {&ann, &bob}) member->expect(line);
}

GRADED_TEST(
    Chat, ASlowMemberMayDisconnect, 3,
    "a slow member that disconnects leaves immediately and still receives its queued lines" +
        cite("1c.5", "1c.8")) {
  struct LateDisconnect {
    std::string name;
    std::function<void(ChatClient&)> perform;
    std::function<void(ChatClient&)> expect_final_lines;
  };

  // This trailing input catches servers that close with unread bytes, causing a reset that loses
  // queued lines (1a.2).
  std::string ignored;
  for (int i = 0; i < 300; ++i) ignored += std::string(999, 'x') + '\n';
  const std::vector<LateDisconnect> disconnect_kinds = {
      {"QUIT", [&](ChatClient& user) { user.wire().send_until_full("QUIT\n" + ignored); },
       [](ChatClient& user) { user.wire().expect_close_after("BYE\n"); }},
      {"end of stream", [](ChatClient& user) { user.wire().shut_down_sending(); },
       [](ChatClient& user) { user.wire().expect_close(); }},
      {"a line that is too long",
       [&](ChatClient& user) {
         user.wire().send_until_full(std::string(5000, 'x') + '\n' + ignored);
       },
       [](ChatClient& user) {
         user.expect_error("a line of 5000 bytes");
         user.wire().expect_close();
       }}};

  ServerProcess server(chat_server({.max_queued_bytes = large_queue_bytes}));
  ChatClient ann(server, "ann");
  ann.join("den");
  for (const LateDisconnect& disconnect : disconnect_kinds) {
    ChatClient bob(server, "bob", {.receive_buffer = 4096});
    bob.join("den", {&ann});
    Flood flood(ann);
    flood.build_backlog(server, bob, tolerated_backlog, {&ann});

    bob.send_line("SAY den I do not read");
    ann.expect("MSG den bob I do not read");

    log_step("bob disconnects by " + disconnect.name + " before reading his queued lines");
    disconnect.perform(bob);
    ann.expect("LEFT den bob");

    server.advance(almost_a_minute);
    ann.expect_only("den", "ann");
    expect_whole_flood(flood, bob);
    bob.expect("MSG den bob I do not read");
    disconnect.expect_final_lines(bob);
  }
}

GRADED_TEST(Chat, RepliesAreBoundedToo, 2,
            "the replies to a client that does not read use bounded memory" +
                cite("1c.3", "1a.6")) {
  ServerProcess server(chat_server());
  ChatClients many_clients;
  std::string members;
  for (char letter = 'a'; letter <= 't'; ++letter) {
    add_member(many_clients, server, std::string(32, letter));
    members += (members.empty() ? "" : " ") + many_clients.back()->name();
  }

  std::string requests;
  for (int i = 0; i < 50'000; ++i) requests += "WHO den\n";
  ChatClient non_reader(server, "greedy", {.receive_buffer = 4096});
  const std::size_t sent = non_reader.wire().send_until_full(requests);

  server.settle();
  EXPECT_GT(sent, 0u) << "the server must read a new client's requests" << cite("1a.6");
  EXPECT_LT(server.memory(), memory_limit)
      << "the server must not keep the replies, of 660 bytes each, to " << sent / 8 << " requests"
      << cite("1c.3");

  many_clients.front()->send_line("SAY den and me?");
  for (auto& member : many_clients) {
    member->expect("MSG den " + many_clients.front()->name() + " and me?");
  }
  many_clients.back()->expect_only("den", members);
}

/// Fills bob's kernel buffers, then calls `cause` to generate more than twice `max_queued_bytes` of
/// short lines for him.
void expect_the_limit_to_count(const std::string& what,
                               void (&cause)(ServerProcess& server, ChatClient& ann,
                                             ChatClient& bob)) {
  ServerProcess server(chat_server());
  ChatClient ann(server, "ann");
  ann.join("den");
  ChatClient bob(server, "bob", {.receive_buffer = 4096});
  bob.join("den", {&ann});
  Flood(ann).build_backlog(server, bob, /*bytes=*/0, {&ann});

  log_step("bob does not read, and more than max_queued_bytes of " + what + " follow for him");
  cause(server, ann, bob);
  server.settle();

  if (chat_slow_consumer_policy() == SlowConsumer::disconnect) {
    ann.receive_pending("den", "ann");  // fails if bob is still a member
  } else {
    catch_up(server, bob, "ann bob");
  }
}

void cause_errors(ServerProcess& server, ChatClient&, ChatClient& bob) {
  constexpr std::size_t steps = 8;  // send in batches, since each step has a CPU time limit
  for (std::size_t step = 0; step < steps; ++step) {
    bob.wire().send_until_full(std::string(overflow_bytes / std::size("ERROR x") / steps, '\n'));
    server.settle();
  }
}

void cause_notices(ServerProcess&, ChatClient& ann, ChatClient& bob) {
  const std::string room(32, 'r');
  bob.send_line("JOIN " + room);
  bob.send_line("SAY den here");
  ann.expect("MSG den bob here");

  std::string joins_and_leaves;
  for (int i = 0; i < 500; ++i) joins_and_leaves += "JOIN " + room + "\nLEAVE " + room + "\n";
  for (int round = 0; round < 20; ++round) {  // 43 KB of notices per round
    ann.wire().send(joins_and_leaves + "WHO none\n");
    ann.wire().receive_until("MEMBERS none\n");
  }
}

GRADED_TEST(Chat, ErrorsAndNoticesAreBounded, 2,
            "ERROR, JOINED and LEFT lines count toward `max_queued_bytes`" + cite("1c.3")) {
  expect_the_limit_to_count("ERROR lines", cause_errors);
  expect_the_limit_to_count("JOINED and LEFT lines", cause_notices);
}

}  // namespace
}  // namespace octet::sockets::grader
