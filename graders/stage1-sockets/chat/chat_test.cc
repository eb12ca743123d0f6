// Black-box tests for part 1c, the chat server. Start with the basic protocol in this file, then
// continue with disconnects (chat_disconnect_test.cc), slow readers (chat_slow_test.cc), concurrent
// senders (chat_concurrent_test.cc) and random workloads (chat_random_test.cc).

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/chat/chat_client.h"
#include "graders/stage1-sockets/servers.h"

namespace octet::sockets::grader {
namespace {

GRADED_TEST(Chat, BroadcastReachesEveryMember, 1,
            "JOIN, SAY and LEAVE reach every member, including the sender" + cite("1c.2")) {
  ServerProcess server(chat_server());
  ChatClient cat(server, "cat");
  ChatClient ann(server, "ann");
  ChatClient bob(server, "Bob-2_");
  cat.join("den");
  ann.join("den", {&cat});
  bob.join("den", {&cat, &ann});

  ann.send_line("SAY den  hello,  world ");
  for (ChatClient* member : {&cat, &ann, &bob}) member->expect("MSG den ann  hello,  world ");
  ChatClient other_ann(server, "ANN");  // names are case-sensitive

  log_step("ann and cat join a second room without bob");
  ann.join("7");
  cat.join("7", {&ann});
  ann.send_line("SAY 7 here");
  bob.send_line("SAY den there");
  ann.expect({"MSG 7 ann here", "MSG den Bob-2_ there"});
  cat.expect({"MSG 7 ann here", "MSG den Bob-2_ there"});
  bob.expect("MSG den Bob-2_ there");
  bob.expect_only("7", "ann cat");
  ann.expect_only("den", "Bob-2_ ann cat");
  ann.expect_only("nowhere", "");
  ann.expect_only("DEN", "");

  ann.send_line("LEAVE den");
  for (ChatClient* member : {&cat, &ann, &bob}) member->expect("LEFT den ann");
  cat.send_line("SAY den still here");
  for (ChatClient* member : {&cat, &bob}) member->expect("MSG den cat still here");
  ann.expect_only("7", "ann cat");

  // The server must ignore whatever follows QUIT, even a line that is too long.
  cat.wire().send("QUIT\nNAME cat\n" + std::string(5000, 'x'));
  cat.wire().expect_close_after("BYE\n");
  bob.expect("LEFT den cat");
  ann.expect("LEFT 7 cat");
  bob.expect_only("den", "Bob-2_");
  ann.expect_only("7", "ann");
}

GRADED_TEST(Chat, TextsAreAnyBytes, 1,
            "a text can contain zero bytes, or consist of a single space" + cite("1c.4", "1c.7")) {
  ServerProcess server(chat_server());
  ChatClient ann(server, "ann");
  ChatClient bob(server, "bob");
  ann.join("den");
  bob.join("den", {&ann});

  log_step("ann sends a text with a zero byte and other bytes that are not letters");
  const std::string odd("\x00\x01\xff \0 end", 9);
  ann.send_line("SAY den " + odd);
  for (ChatClient* member : {&ann, &bob}) member->expect("MSG den ann " + odd);
  ann.send_line("SAY den  ");
  for (ChatClient* member : {&ann, &bob}) member->expect("MSG den ann  ");
}

GRADED_TEST(Chat, LinesDoNotDependOnReads, 1,
            "the server finds the same lines no matter how TCP splits the stream" + cite("1a.1")) {
  ServerProcess server(chat_server({.max_line = 100}));
  ChatClient ann = ChatClient::without_name(server, "ann");
  ann.wire().send_in_pieces("NAME ann\r\nJOIN den\n", 1);
  ann.expect({"WELCOME ann", "JOINED den ann"});

  const std::string three = "SAY den a\rb\r\nSAY den c\nSAY den d\r\r\n";
  for (std::size_t size = 1; size <= three.size(); ++size) {
    ann.wire().send_in_pieces(three, size);
    ann.expect({"MSG den ann a\rb", "MSG den ann c", "MSG den ann d\r"});
  }

  log_step("ann sends 500 lines and the beginning of another in one write");
  std::string many;
  std::string echoes;
  for (int i = 0; i < 500; ++i) {
    many += "SAY den " + std::to_string(i) + (i % 2 == 0 ? "\n" : "\r\n");
    echoes += "MSG den ann " + std::to_string(i) + "\n";
  }
  ann.wire().send(many + "SAY de");
  ann.wire().expect(echoes);
  ann.wire().send("n the rest\n");
  ann.expect("MSG den ann the rest");
  ann.expect_only("den", "ann");

  expect_pauses_to_be_allowed(server, "NAME bob\n", "WELCOME bob\n");
}

GRADED_TEST(Chat, TheLineLimitIsExact, 1,
            "`max_line` excludes the line ending, even if a read ends between CR and LF" +
                cite("1c.3")) {
  ServerProcess server(chat_server({.max_line = 100}));
  ChatClient ann(server, "ann");
  ann.join("den");

  log_step("ann sends the longest allowed line, once with each ending");
  const std::string text(100 - std::string("SAY den ").size(), 'x');
  ann.wire().send("SAY den " + text + "\n");
  ann.expect("MSG den ann " + text);
  ann.wire().send_cut("SAY den " + text + "\r\n", {100, 101});
  ann.expect("MSG den ann " + text);
  ann.expect_only("den", "ann");

  log_step("the CR after the longest allowed line is not followed by LF");
  ann.wire().send_cut("WHO den\nSAY den " + text + "\rx", {50, 109});
  ann.expect("MEMBERS den ann");
  ann.expect_error("a line of 102 bytes");
  ann.wire().expect_close();
}

/// Probes name validation using the ASCII neighbors of the allowed characters, plus some control
/// bytes.
void expect_other_bytes_to_be_refused(ServerProcess& server, ChatClient& member) {
  ChatClient nameless = ChatClient::without_name(server, "client without a name");
  for (const char byte : std::string_view("\0\t\r,./:@[^`{\x7f", 13)) {
    const std::string word = {'a', byte, 'z'};
    nameless.send_line("NAME " + word);
    nameless.expect_error("NAME " + word);
    member.send_line("JOIN " + word);
    member.expect_error("JOIN " + word);
  }
  member.join("azAZ09-_");
}

GRADED_TEST(Chat, InvalidCommandsChangeNothing, 1,
            "an invalid line gets ERROR and changes nothing" + cite("1c.7")) {
  ServerProcess server(chat_server());
  const std::string longest(32, 'n');
  const std::vector<std::string> without_name = {
      // Commands requiring a name.
      "JOIN den", "SAY den x", "LEAVE den", "WHO den",
      // Malformed or unknown commands.
      "HELLO", "", " NAME bob", "NAMEbob", "name bob", "quit", "QUIT now",
      // Invalid or taken names.
      "NAME", "NAME ", "NAME  bob", "NAME bob bob", "NAME b.b", "NAME bob ",
      "NAME " + longest + "n", "NAME b\xc3\xb6", "NAME ann"};

  const std::vector<std::string> as_bob = {
      // Well-formed commands that aren't allowed in bob's state.
      "NAME bob", "NAME eve", "JOIN own", "SAY den x", "SAY nobody x", "LEAVE den", "LEAVE nobody",
      // Malformed or unknown commands.
      "TALK den x", "", " SAY own x", "QUITE", "join other", "say own x", "Leave own", "who own",
      "quit",
      // Too few or too many words.
      "JOIN", "JOIN ", "JOIN den den", "JOIN  other", "SAY", "SAY own", "SAY own ", "LEAVE",
      "LEAVE own now", "WHO", "WHO den own", "QUIT now", "QUIT ", "JOIN other ", "LEAVE own ",
      "WHO own ", "JOIN\tother", "SAY own\tx",
      // Invalid rooms.
      "JOIN d.n", "WHO d.n", "JOIN t\xc3\xa9", "JOIN " + longest + "n"};

  ChatClient ann(server, "ann");
  ann.join("den");
  ChatClient bob = ChatClient::without_name(server, "bob");
  for (const std::string& line : without_name) {
    bob.send_line(line);
    bob.expect_error(line);
  }

  bob.send_line("NAME bob");
  bob.expect("WELCOME bob");
  bob.join("own");

  for (const std::string& line : as_bob) {
    bob.send_line(line);
    bob.expect_error(line);
    bob.expect_only("own", "bob");
    bob.expect_only("den", "ann");
  }

  ann.expect_only("den", "ann");
  bob.join(longest);
  bob.send_line("SAY own fine");
  bob.expect("MSG own bob fine");

  expect_other_bytes_to_be_refused(server, bob);
  ChatClient nobody = ChatClient::without_name(server, "nobody");
  nobody.send_line("QUIT");
  nobody.wire().expect_close_after("BYE\n");
}

GRADED_TEST(Chat, RoomsPerClientAreLimited, 1,
            "a client can be in at most `max_rooms` rooms at a time" + cite("1c.7")) {
  ServerProcess server(chat_server({.max_rooms = 2}));
  ChatClient cat(server, "cat");
  cat.join("one");
  cat.join("two");
  ChatClient dan(server, "dan");
  dan.join("four");

  for (const std::string line : {"JOIN three", "JOIN four"}) {
    cat.send_line(line);
    cat.expect_error(line + ", with a limit of two rooms");
  }
  dan.expect_only("four", "dan");
  cat.expect_only("three", "");

  cat.send_line("LEAVE one");
  cat.expect("LEFT one cat");
  cat.join("three");
  cat.expect_only("three", "cat");
}

GRADED_TEST(Chat, AnEndlessLineDisconnects, 2,
            "a line longer than `max_line` gets ERROR and closes the connection" + cite("1c.3")) {
  ServerProcess server(chat_server());
  ChatClient ann(server, "ann");
  ann.join("den");

  const std::string start = "SAY den ";
  const std::string too_long = start + std::string(4097 - start.size(), 'x');
  for (const std::string& line :
       {std::string(4097, 'x'), too_long, too_long + "\n", too_long + "\r\nSAY den after\n"}) {
    ChatClient bob(server, "bob");
    bob.join("den", {&ann});
    bob.wire().send("SAY den before\n" + line);
    for (ChatClient* member : {&ann, &bob}) member->expect("MSG den bob before");
    bob.expect_error("a line of 4097 bytes, with or without its ending");
    bob.wire().expect_close();
    ann.expect("LEFT den bob");
  }

  // A line without an end must not accumulate in the server's memory.
  ChatClient flood(server, "flood");
  flood.wire().send_until_full(std::string(64 << 20, 'x'));
  server.settle();
  EXPECT_LT(server.memory(), memory_limit)
      << "the server must not keep a line that is too long" << cite("1c.3");

  ann.expect_only("den", "ann");
  ChatClient again(server, "bob");
  again.join("den", {&ann});
}

/// Checks that no line is pending for `user`, who was outside the room during the last SAY.
void expect_nothing_overheard(ChatClient& user, const std::string& members) {
  for (const std::string& line : user.receive_pending("den", members)) {
    fail(user.name() + " expected no line and received " + quote(line) +
         (line.starts_with("MSG ") ? cite("1c.6") : cite("1c.2")));
  }
}

GRADED_TEST(Chat, NothingBeforeJoinOrAfterLeave, 1,
            "a member receives the lines between its JOINED and its LEFT, and no others" +
                cite("1c.2", "1c.6")) {
  ServerProcess server(chat_server());
  ChatClient ann(server, "ann");
  ChatClient bob(server, "bob");
  ann.join("den");
  for (int round = 0; round < 5; ++round) {
    const std::string number = std::to_string(round);
    ann.send_line("SAY den before " + number);
    ann.expect("MSG den ann before " + number);

    bob.join("den", {&ann});
    expect_nothing_overheard(bob, "ann bob");
    ann.send_line("SAY den between " + number);
    for (ChatClient* member : {&ann, &bob}) member->expect("MSG den ann between " + number);

    bob.wire().send("SAY den last " + number + "\nLEAVE den\nSAY den too late\n");
    bob.expect({"MSG den bob last " + number, "LEFT den bob"});
    bob.expect_error("SAY den too late");
    ann.expect({"MSG den bob last " + number, "LEFT den bob"});

    ann.send_line("SAY den after " + number);
    ann.expect("MSG den ann after " + number);
    expect_nothing_overheard(bob, "ann");
  }
}

/// Races bob's JOIN and LEAVE against ann's messages, and checks that he receives every line that
/// she sees between his JOINED and his LEFT.
void expect_no_gap(ServerProcess& server, ChatClient& ann, ChatClient& bob, bool ann_is_first) {
  const auto while_ann_talks = [&](std::string_view line) {
    std::string say;
    for (int i = 0; i < 20; ++i) say += "SAY den " + std::to_string(i) + "\n";
    server.pause();
    if (ann_is_first) ann.wire().send(say);
    bob.send_line(line);
    if (!ann_is_first) ann.wire().send(say);
    server.resume();
    server.settle();
  };

  log_step("ann's lines and bob's JOIN reach the server at the same time");
  while_ann_talks("JOIN den");
  std::vector<std::string> received = ann.receive_pending("den", "ann bob");
  received.erase(received.begin(), std::ranges::find(received, "JOINED den bob"));
  EXPECT_EQ(bob.receive_pending("den", "ann bob"), received)
      << "from his JOINED on, bob must get the lines that ann gets" << cite("1c.2");

  log_step("ann's lines and bob's LEAVE reach the server at the same time");
  while_ann_talks("LEAVE den");
  received = ann.receive_pending("den", "ann");
  while (!received.empty() && received.back() != "LEFT den bob") received.pop_back();
  EXPECT_EQ(bob.receive_pending("den", "ann"), received)
      << "until his LEFT, bob must get the lines that ann gets" << cite("1c.2");
}

GRADED_TEST(Chat, NoGapAtJoinOrLeave, 1,
            "a member that joins or leaves while another is talking misses no line between its "
            "JOINED and its LEFT" +
                cite("1c.2")) {
  ServerProcess server(chat_server());
  ChatClient ann(server, "ann");
  ChatClient bob(server, "bob");
  ann.join("den");
  for (const bool ann_is_first : {false, true}) expect_no_gap(server, ann, bob, ann_is_first);
}

}  // namespace
}  // namespace octet::sockets::grader
