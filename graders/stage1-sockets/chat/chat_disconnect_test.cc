#include <algorithm>
#include <functional>
#include <memory>
#include <ranges>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/leaks.h"
#include "graders/stage1-sockets/chat/chat_client.h"
#include "graders/stage1-sockets/servers.h"

namespace octet::sockets::grader {
namespace {

/// One of the ways in which a member can disconnect.
struct Disconnect {
  std::string name;
  std::function<void(ChatClient&)> perform;
  bool is_abrupt = false;  // if so, the member reads nothing more
};

std::vector<Disconnect> disconnect_kinds() {
  return {
      {"QUIT",
       [](ChatClient& user) {
         user.send_line("QUIT");
         user.wire().expect_close_after("BYE\n");
       }},
      {.name = "close",
       .perform = [](ChatClient& user) { user.wire().close(); },
       .is_abrupt = true},
      {.name = "reset",
       .perform = [](ChatClient& user) { user.wire().reset(); },
       .is_abrupt = true},
      {"end of stream",
       [](ChatClient& user) {
         user.wire().shut_down_sending();
         user.wire().expect_close();
       }},
      {"end of stream inside a line",
       [](ChatClient& user) {
         user.wire().send("SAY den unfinished");
         user.wire().shut_down_sending();
         user.wire().expect_close();
       }},
      {"end of stream after lines",
       [](ChatClient& user) {
         user.wire().send("WHO den\nWHO den\n");
         user.wire().shut_down_sending();
         user.wire().expect_close_after("MEMBERS den ann bob\nMEMBERS den ann bob\n");
       }},
  };
}

GRADED_TEST(Chat, EveryDisconnectIsOneLeave, 4,
            "no matter how a member disconnects, the others see one LEFT for each shared room" +
                cite("1c.5", "1a.5")) {
  ServerProcess server(chat_server());
  ChatClient ann(server, "ann");
  ann.join("den");
  ann.join("two");

  for (const Disconnect& disconnect : disconnect_kinds()) {
    log_step("bob disconnects by " + disconnect.name);
    ChatClient bob(server, "bob");
    bob.join("den", {&ann});
    bob.join("two", {&ann});
    bob.join("alone");

    disconnect.perform(bob);
    std::vector<std::string> received = {ann.receive(), ann.receive()};
    std::ranges::sort(received);
    ASSERT_EQ(received, (std::vector<std::string>{"LEFT den bob", "LEFT two bob"}))
        << "ann must see bob leave both rooms after he disconnects by " << disconnect.name
        << cite("1c.5");

    ann.expect_only("den", "ann");
    ann.expect_only("two", "ann");
    ann.expect_only("alone", "");
  }
}

GRADED_TEST(Chat, ANameHasOneOwner, 1,
            "if two clients request the same name at once, exactly one gets it" + cite("1c.5")) {
  ServerProcess server(chat_server());
  log_step("two clients ask for the same name at the same time");
  ChatClient first = ChatClient::without_name(server, "first client");
  ChatClient second = ChatClient::without_name(server, "second client");
  server.settle();  // ensures that both connections are accepted

  server.pause();
  for (ChatClient* client : {&first, &second}) client->send_line("NAME dan");
  server.resume();

  std::vector<std::string> received = {first.receive(), second.receive()};
  std::ranges::sort(received);
  if (received[0].starts_with("ERROR ") && received[1] == "WELCOME dan") return;
  fail("expected one WELCOME and one ERROR for the same name; the clients received \"" +
       received[0] + "\" and \"" + received[1] + "\"" + cite("1c.5"));
}

GRADED_TEST(Chat, ANameStaysWithItsOwner, 1,
            "only a disconnect releases a name, and a rejected NAME reserves none" +
                cite("1c.5", "1c.7")) {
  ServerProcess server(chat_server());
  ChatClient eve(server, "eve");
  eve.join("attic");
  eve.send_line("LEAVE attic");
  eve.expect("LEFT attic eve");

  eve.send_line("NAME fay");
  eve.expect_error("a second NAME");
  ChatClient fay(server, "fay");

  for (const char* name : {"first rival", "second rival"}) {
    ChatClient rival = ChatClient::without_name(server, name);
    rival.send_line("NAME eve");
    rival.expect_error("NAME eve, which is taken");
    rival.wire().close();
    server.settle();
  }

  log_step("eve disconnects while she is in no room");
  eve.wire().shut_down_sending();
  eve.wire().expect_close();
  server.settle();
  ChatClient next(server, "eve");
}

/// Floods the room so that the server's write to a non-reading member is left in flight.
void fill_send_buffer(ChatClient& ann) {
  for (int i = 0; i < 70; ++i) {
    const std::string text(64 << 10, static_cast<char>('a' + i % 26));
    ann.send_line("SAY den " + text);
    ann.wire().expect("MSG den ann " + text + "\n");
  }
}

GRADED_TEST(Chat, ANameIsFreeAfterADisconnect, 2,
            "a name can be reused as soon as its owner has left, and the old connection does not "
            "affect the new owner" +
                cite("1c.5")) {
  ServerProcess server(chat_server({.max_line = 70'000, .max_queued_bytes = 32 << 20}));
  ChatClient ann(server, "ann");
  ann.join("den");
  for (const Disconnect& disconnect : disconnect_kinds()) {
    const bool is_abrupt = disconnect.is_abrupt;
    log_step("bob disconnects by " + disconnect.name +
             (is_abrupt ? " while the server writes a lot to him" : ""));
    auto bob = std::make_unique<ChatClient>(server, "bob",
                                            Wire::Options{.receive_buffer = is_abrupt ? 4096 : 0});
    bob->join("den", {&ann});
    if (is_abrupt) fill_send_buffer(ann);
    disconnect.perform(*bob);
    ann.expect("LEFT den bob");

    log_step("ann has seen bob leave, so the name bob is free");
    ChatClient next(server, "bob");
    next.join("den", {&ann});

    log_step("the old bob closes his side of the connection only now");
    bob.reset();
    server.settle();
    ChatClient third = ChatClient::without_name(server, "third client");
    third.send_line("NAME bob");
    third.expect_error("NAME bob, which is taken");

    ann.send_line("SAY den to the new one");
    for (ChatClient* member : {&ann, &next}) member->expect("MSG den ann to the new one");
    ann.expect_only("den", "ann bob");
    next.expect_only("den", "ann bob");

    next.send_line("QUIT");
    next.wire().expect_close_after("BYE\n");
    ann.expect("LEFT den bob");
    ann.expect_only("den", "ann");
  }
}

GRADED_TEST(Chat, NoLeaks, 2,
            "clients that sent long lines leave no descriptors or buffers behind" + cite("1a.7")) {
  ServerProcess server(chat_server({.max_line = 250'000, .max_queued_bytes = 4 << 20}));
  const std::string text(200'000, 'x');
  const auto churn_clients = [&](int count) {
    ChatClients users;
    for (int i = 0; i < count; ++i) {
      users.push_back(std::make_unique<ChatClient>(server, "guest" + std::to_string(i)));
      const std::string room = "room" + std::to_string(i / 5);
      users.back()->send_line("JOIN " + room);
      users.back()->send_line("SAY " + room + " " + text);
      users.back()->receive();
    }

    for (int i = 0; i < count; ++i) {
      if (i % 3 == 0) users[static_cast<std::size_t>(i)]->wire().reset();
      if (i % 3 == 1) users[static_cast<std::size_t>(i)]->wire().close();
      if (i % 3 == 2) users[static_cast<std::size_t>(i)]->send_line("QUIT");
    }
    users.clear();
    server.settle();
  };

  // The first batch lets the server open any descriptors that it creates lazily.
  churn_clients(20);
  const std::size_t descriptors = server.open_descriptors();
  for (int batch = 0; batch < 3; ++batch) churn_clients(20);
  EXPECT_EQ(server.open_descriptors(), descriptors)
      << "the server must close connections that have ended" << cite("1a.7");

  constexpr std::size_t limit_after_churn = memory_limit / 2;  // the 8 MB that the lesson allows
  EXPECT_LT(server.memory(), limit_after_churn)
      << "the server must free the lines of the 80 clients that have disconnected" << cite("1a.7");
  server.expect_idle();
}

/// Each user takes a fresh name and room before quitting, closing or resetting.
GRADED_TEST(
    Chat, EndedConnectionsAreFreed, 2,
    "the server keeps no memory for the connection, name or room of a client that has left" +
        cite("1a.7")) {
  ServerProcess server(chat_server(), {.name = "a server with many users"});
  const std::vector<Disconnect> all = disconnect_kinds();
  int users = 0;
  grading::expect_no_leak(server, "ended connections" + cite("1a.7"), [&] {
    for (const Disconnect& disconnect : all | std::views::take(3)) {
      ChatClient user(server, "guest" + std::to_string(++users));
      user.join("room" + std::to_string(users));
      disconnect.perform(user);
    }
  });
}

/// Joins and leaves a series of rooms, then mentions each in commands that must not recreate it,
/// such as WHO and a rejected JOIN.
GRADED_TEST(Chat, EmptyRoomsAreFreed, 1,
            "the server keeps no memory for rooms without members" + cite("1a.7")) {
  ServerProcess server(chat_server({.max_rooms = 1}), {.name = "a server with many rooms"});
  ChatClient user(server, "walker");
  int rooms = 0;
  grading::expect_no_leak(server, "empty rooms" + cite("1a.7"), [&] {
    const std::string room = "room-with-a-long-name-" + std::to_string(++rooms);
    const std::string join_and_leave = "JOIN " + room + "\nLEAVE " + room + "\n";
    user.wire().send(join_and_leave + "JOIN only\nWHO " + room + "\nSAY " + room + " x\n" +
                     join_and_leave + "LEAVE only\nWHO none\n");
    user.expect({"JOINED " + room + " walker", "LEFT " + room + " walker"});
    user.wire().receive_until("MEMBERS none\n");
  });
}

GRADED_TEST(Chat, LingeringClose, 1,
            "after QUIT or an oversized line, the server delivers the queued lines and closes "
            "within 10 seconds" +
                cite("1a.2")) {
  ServerProcess server(chat_server(), {.name = "a server whose clients never close"});
  ChatClient first(server, "first");  // lets the server open any lazily created descriptors

  std::string commands = "NAME cat\n";
  std::string received = "WELCOME cat\n";
  for (int i = 0; i < 1500; ++i) {
    commands += "WHO none\n";
    received += "MEMBERS none\n";
  }

  for (const std::string& last : {std::string("QUIT\n"), std::string(5000, 'x')}) {
    expect_lingering_close(server, commands + last, received);
  }
}

GRADED_TEST(Chat, StopWithOperationsPending, 1,
            "stop() cancels every pending operation, so the event loop runs out of work" +
                cite("1a.7")) {
  ServerProcess server(chat_server({.max_line = 250'000, .max_queued_bytes = 4 << 20}));
  const std::string text(200'000, 'x');
  log_step("the server is stopped while clients are connected; bob does not read");

  ChatClient ann(server, "ann");
  ann.join("den");
  ChatClient bob(server, "bob", {.receive_buffer = 4096});
  bob.join("den", {&ann});
  ann.send_line("SAY den " + text);
  ann.expect("MSG den ann " + text);

  ChatClient silent = ChatClient::without_name(server, "silent");
  server.stop();

  ServerProcess full(chat_server(), {.name = "a server that waits for a descriptor"});
  full.settle();
  full.limit_descriptors(0);
  Wire unaccepted(full, {.name = "client that was not accepted"});
  full.settle();
  full.stop();
}

}  // namespace
}  // namespace octet::sockets::grader
