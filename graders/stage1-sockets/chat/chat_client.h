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

/// A client of a chat server. It sends and receives lines.
class ChatClient {
 public:
  /// Connects and takes the name. without_name() only connects.
  ChatClient(ServerProcess& server, std::string name, Wire::Options options = {});
  static ChatClient without_name(ServerProcess& server, std::string name);

  const std::string& name() const { return name_; }
  Wire& wire() { return wire_; }
  const Wire& wire() const { return wire_; }

  /// Sends a line.
  void send_line(std::string_view line);

  /// Waits for the next line and returns it without its ending.
  std::string receive();

  /// Fails the test unless exactly this line, or these lines, come next.
  void expect(std::string_view line);
  void expect(std::initializer_list<std::string_view> lines);

  /// Fails the test unless the next line is an ERROR with a reason.
  void expect_error(std::string_view about);

  /// Joins a room. This user and these members must receive the JOINED.
  void join(const std::string& room, const std::vector<ChatClient*>& members = {});

  /// Sends WHO and returns all lines that come before the reply. These are all lines that the
  /// server has sent to this client until now.
  std::vector<std::string> receive_pending(const std::string& room, const std::string& members);

  /// Fails the test if any other line has come, or if the room has other members.
  void expect_only(const std::string& room, const std::string& members);

 private:
  struct SkipLogin {};
  ChatClient(ServerProcess& server, std::string name, Wire::Options options, SkipLogin);

  std::string name_;
  Wire wire_;
};

using ChatClients = std::vector<std::unique_ptr<ChatClient>>;

/// Adds a user who joins the room "den", in which the other `users` are.
ChatClient& add_member(ChatClients& users, ServerProcess& server, const std::string& name,
                       Wire::Options options = {});

std::vector<std::string> lines_of(std::string_view text);

}  // namespace octet::sockets::grader
