#pragma once

#include <cstddef>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/net/server_process.h"
#include "graders/stage1-sockets/chat/chat_client.h"

namespace octet::sockets::grader {

/// Numbered lines that one user sends to the room "den", and what the members receive. Create it
/// when all members have joined.
class Flood {
 public:
  /// One round has fewer bytes than the default limit of a queue. The sender receives them, too.
  static constexpr int lines_per_round = 30;

  explicit Flood(ChatClient& sender) : sender_(&sender) {}

  int lines() const { return lines_; }
  /// All lines so far, as a member receives them.
  const std::string& text() const { return text_; }

  /// Sends one round. Fails the test unless each of `readers` receives it at once, complete and in
  /// order. The sender has to be one of them.
  void send_round(std::initializer_list<ChatClient*> readers);

  /// Sends rounds until the system has refused more than `bytes` bytes for `slow`, who does not
  /// read. The server then has to queue or drop them.
  void build_backlog(ServerProcess& server, ChatClient& slow, std::size_t bytes,
                     std::initializer_list<ChatClient*> readers);

  /// All LEFT lines that the readers received between the other lines. The test fails if two
  /// readers receive one at different positions.
  const std::vector<std::string>& leaves() const { return leaves_; }

  /// Returns the numbers of the lines in `received`. Fails the test unless the lines are whole, in
  /// order, and without duplicates. LEFT lines may be between them.
  std::vector<int> numbers_of(const ChatClient& user, std::string_view received) const;

 private:
  std::size_t backlog_of(const ChatClient& slow) const;
  void expect_round(ChatClient& reader, std::string_view expected);
  void record_leave(const ChatClient& reader, const std::string& line, std::size_t position);

  ChatClient* sender_;
  int lines_ = 0;
  std::string text_;
  std::vector<std::string> leaves_;
  std::map<std::string, std::size_t> positions_;  // of each LEFT: the bytes of text_ before it
};

}  // namespace octet::sockets::grader
