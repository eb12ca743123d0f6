#include <algorithm>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/chat/chat_client.h"
#include "graders/stage1-sockets/servers.h"
#include "testing/random.h"

namespace octet::sockets::grader {
namespace {

using grading::Random;

std::string message(const ChatClient& sender, const std::string& text) {
  return "MSG den " + sender.name() + " " + text + "\n";
}

/// Returns a pattern that varies by sender and offset, which exposes mixed or truncated lines.
std::string long_text(std::size_t sender, std::size_t line, std::size_t length) {
  std::string text = std::to_string(line) + ":";
  while (text.size() < length) {
    text.append(16, static_cast<char>('a' + (sender * 7 + text.size() / 16) % 26));
  }
  return text;
}

/// Interleaves the users' streams by sending random-sized pieces from randomly chosen users.
void send_interleaved(ChatClients& users, const std::vector<std::string>& bytes, Random& random) {
  std::vector<std::size_t> sent(bytes.size(), 0);
  for (std::size_t left = bytes.size(); left > 0;) {
    const std::size_t who = random.below(bytes.size());
    if (sent[who] == bytes[who].size()) continue;
    const std::size_t size = 1 + random.below(200'000);
    users[who]->wire().send(std::string_view(bytes[who]).substr(sent[who], size));
    sent[who] = std::min(bytes[who].size(), sent[who] + size);
    if (sent[who] == bytes[who].size()) --left;
  }
}

/// Checks that each sender's lines appear in `received` intact and in order.
void expect_every_line(const ChatClient& listener, std::string_view received,
                       const ChatClients& senders,
                       const std::vector<std::vector<std::string>>& sent_lines) {
  std::vector<std::size_t> next(senders.size(), 0);
  for (const std::string& line : lines_of(received)) {
    std::size_t who = 0;
    while (who < senders.size() && !line.starts_with("MSG den " + senders[who]->name() + " ")) {
      ++who;
    }

    if (who == senders.size()) {
      fail(listener.name() + " received a line that nobody sent: \"" + line.substr(0, 60) + "\"" +
           cite("1c.4"));
    }

    const auto& lines = sent_lines[who];
    if (next[who] < lines.size() && line + "\n" == lines[next[who]]) {
      ++next[who];
      continue;
    }
    fail(listener.name() + " expected line " + std::to_string(next[who]) + " of " +
         senders[who]->name() + " and received \"" + line.substr(0, 60) + "\" (" +
         std::to_string(line.size()) + " bytes): reordered, duplicated, or damaged" +
         cite("1c.1", "1c.4"));
  }
}

GRADED_TEST(Chat, LinesStayWholeAndInOrder, 1,
            "each member receives every sender's lines intact, once and in order" +
                cite("1c.1", "1c.4")) {
  Random random(grading::seed(), "crowd");
  ServerProcess server(chat_server({.max_line = 1 << 20, .max_queued_bytes = 64 << 20}));
  ChatClients users;
  for (const char* name : {"ann", "bob"}) add_member(users, server, name);
  add_member(users, server, "cat", {.receive_buffer = 4096});

  std::vector<std::string> bytes(users.size());
  std::vector<std::vector<std::string>> sent_lines(users.size());
  std::size_t total = 0;
  for (std::size_t who = 0; who < users.size(); ++who) {
    for (std::size_t line = 0; line < 12; ++line) {
      const std::size_t length = line % 4 == 0 ? 400'000 + random.below(200'000) : random.below(50);
      const std::string text = long_text(who, line, length);
      bytes[who] += "SAY den " + text + "\n";
      sent_lines[who].push_back(message(*users[who], text));
      total += sent_lines[who].back().size();
    }
  }

  send_interleaved(users, bytes, random);
  // Reading one user at a time forces the server to queue output for the rest.
  for (auto& user : users) expect_every_line(*user, user->wire().receive(total), users, sent_lines);
  for (auto& user : users) user->expect_only("den", "ann bob cat");

  log_step("each user sends 100 short lines at once");
  total = 0;
  for (std::size_t who = 0; who < users.size(); ++who) {
    bytes[who].clear();
    sent_lines[who].clear();
    for (std::size_t line = 0; line < 100; ++line) {
      const std::string text = std::to_string(line);
      bytes[who] += "SAY den " + text + "\n";
      sent_lines[who].push_back(message(*users[who], text));
      total += sent_lines[who].back().size();
    }
  }
  for (std::size_t who = 0; who < users.size(); ++who) users[who]->wire().send(bytes[who]);
  for (auto& user : users) expect_every_line(*user, user->wire().receive(total), users, sent_lines);
}

/// Catches servers that queue lines in a vector of strings. Short strings store their bytes inline,
/// so growing the vector can move the buffer of a write in flight.
GRADED_TEST(Chat, ShortLinesStayWhole, 1,
            "thousands of short lines reach a slow reader intact and in order" +
                cite("1c.1", "1c.4")) {
  log_step("user a sends very short lines, which user b reads only at the end");
  ServerProcess server(chat_server({.max_queued_bytes = 4 << 20}));
  ChatClient ann(server, "a");
  ann.join("d");
  ChatClient bob(server, "b", {.receive_buffer = 4096});
  bob.join("d", {&ann});

  std::string received;
  int line = 0;
  const auto send_batch = [&] {
    std::string sent_lines;
    std::string echoes;
    for (int i = 0; i < 1000; ++i, ++line) {
      sent_lines += "SAY d " + std::to_string(line) + "\n";
      echoes += "MSG d a " + std::to_string(line) + "\n";
    }
    ann.wire().send(sent_lines);
    ann.wire().expect(echoes);
    received += echoes;
  };

  constexpr std::size_t backlog_bytes = 50'000;  // beyond what the kernel will buffer
  while (received.size() < bob.wire().written_by_server() + backlog_bytes && line < 300'000)
    send_batch();

  bob.wire().expect(received, "b expected all " + std::to_string(line) +
                                  " short lines whole and in order; some are lost or damaged" +
                                  cite("1c.1", "1c.4"));
}

/// Fails the test unless the user has received all of ann's lines in order, and each LEFT once.
void expect_messages_and_leaves(ChatClient& user, std::vector<std::string> sent_lines,
                                std::vector<std::string> leaves, const std::string& members) {
  std::vector<std::string> messages;
  std::vector<std::string> left;
  for (const std::string& line : user.receive_pending("den", members)) {
    (line.starts_with("LEFT ") ? left : messages).push_back(line);
  }
  std::ranges::sort(left);
  std::ranges::sort(leaves);

  if (messages != sent_lines) {
    fail(user.name() + " expected the " + std::to_string(sent_lines.size()) +
         " lines of m0-ann in order, and received " + std::to_string(messages.size()) +
         " lines, or another order" + cite("1c.2"));
  }
  if (left != leaves) {
    fail(user.name() + " expected one LEFT for each of " + std::to_string(leaves.size()) +
         " disconnected members, and received " + std::to_string(left.size()) + cite("1c.5"));
  }
}

GRADED_TEST(Chat, DisconnectDuringABroadcast, 4,
            "if members disconnect during a broadcast, the others still receive every line" +
                cite("1c.2", "1a.7")) {
  Random random(grading::seed(), "victims");
  ServerProcess server(chat_server({.max_queued_bytes = 1 << 20}));
  ChatClient ann(server, "m0-ann");
  ann.join("den");
  for (int round = 0; round < 4; ++round) {
    ChatClients members;
    for (int i = 1; i < 10; ++i) {
      add_member(members, server, "m" + std::to_string(i), {.receive_buffer = 4096});
      ann.expect("JOINED den m" + std::to_string(i));
    }

    std::vector<std::string> sent_lines;
    std::string sent;
    for (int i = 0; i < 12; ++i) {
      const std::string text(4000, static_cast<char>('a' + i));
      sent += "SAY den " + text + "\n";
      sent_lines.push_back("MSG den m0-ann " + text);
    }

    // Pause the server so that it will see ann's lines and the disconnects simultaneously.
    server.pause();
    std::vector<std::string> leaves;
    std::string staying = "m0-ann";
    ann.wire().send(sent);

    for (auto& member : members) {
      const bool ends = &member == &members.front() || random.below(2) == 0;
      if (!ends) {
        staying += " " + member->name();
        continue;
      }
      leaves.push_back("LEFT den " + member->name());
      if (random.below(3) == 0) {
        member->wire().close();
      } else {
        member->wire().reset();
      }
      member.reset();
    }

    server.resume();
    server.settle();
    expect_messages_and_leaves(ann, sent_lines, leaves, staying);
    for (auto& member : members) {
      if (member) expect_messages_and_leaves(*member, sent_lines, leaves, staying);
    }

    members.clear();
    server.settle();
    ann.receive_pending("den", "m0-ann");
  }
}

}  // namespace
}  // namespace octet::sockets::grader
