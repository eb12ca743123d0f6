#pragma once

#include <cstddef>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/wire.h"

namespace octet::sockets::grader {

using grading::fail;
using grading::log_step;
using grading::ServerProcess;
using grading::Wire;

/// Line-oriented client that tests use to talk to a chat server.
class ChatClient {
 public:
  /// The constructor connects and registers `name` with the server. without_name() only connects.
  ChatClient(ServerProcess& server, std::string name, Wire::Options options = {});
  static ChatClient without_name(ServerProcess& server, std::string name);

  const std::string& name() const { return name_; }
  Wire& wire() { return wire_; }
  const Wire& wire() const { return wire_; }

  void send_line(std::string_view line);

  /// Waits for the next line and returns it without the newline.
  std::string receive();

  /// Fails the test unless exactly this line, or these lines, come next.
  void expect(std::string_view line);
  void expect(std::initializer_list<std::string_view> lines);

  /// Fails the test unless the next line is an ERROR with a reason.
  void expect_error(std::string_view about);

  /// Joins `room` and checks that this client and all `members` receive the JOINED.
  void join(const std::string& room, const std::vector<ChatClient*>& members = {});

  /// Returns every line that the server has sent so far, using a WHO request as a barrier. The
  /// reply has to list `members`.
  std::vector<std::string> receive_pending(const std::string& room, const std::string& members);

  /// Checks that no lines are pending and that `room` contains exactly `members`.
  void expect_only(const std::string& room, const std::string& members);

 private:
  struct SkipLogin {};
  ChatClient(ServerProcess& server, std::string name, Wire::Options options, SkipLogin);

  std::string name_;
  Wire wire_;
};

using ChatClients = std::vector<std::unique_ptr<ChatClient>>;

/// Connects a new user, who joins the existing `users` in room "den".
ChatClient& add_member(ChatClients& users, ServerProcess& server, const std::string& name,
                       Wire::Options options = {});

/// Splits `text` into lines without their newlines, failing the test if the last one is unfinished.
std::vector<std::string> lines_of(std::string_view text);

}  // namespace octet::sockets::grader
