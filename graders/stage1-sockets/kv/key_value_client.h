#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/server_process.h"
#include "graders/harness/net/wire.h"
#include "graders/stage1-sockets/kv/resp_text.h"

namespace octet::grading {

/// Connection from a test to the solution's key-value server.
class KeyValueClient {
 public:
  explicit KeyValueClient(ServerProcess& server, Wire::Options options = {})
      : wire_(server, std::move(options)) {}

  Wire& wire() { return wire_; }

  void send(const Words& command) { wire_.send(encode_command(command)); }

  /// Fails the test unless exactly these bytes come next.
  void receive(std::string_view reply) { wire_.expect(reply); }

  /// Fails the test unless one line that starts with "-ERR " comes next.
  void receive_error() {
    const std::string line = wire_.receive_until("\r\n");
    if (line.find_first_of("\r\n") != line.size() - 2) {
      fail("expected a line without a CR or LF inside\n     got " + escaped(line) + cite("1b.4"));
    }
    if (line.starts_with("-ERR ")) return;
    fail_claim("expected an error reply, a line that starts with \"-ERR \"\n     got " +
               escaped(line));
  }

  /// Sends the command and fails the test unless this reply comes next.
  void expect(const Words& command, std::string_view reply) {
    send(command);
    receive(reply);
  }

 private:
  Wire wire_;
};

}  // namespace octet::grading
