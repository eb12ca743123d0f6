#pragma once

#include <asio/ip/tcp.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/descriptor.h"
#include "stage8-capstone/api/proxy.h"

namespace octet::service::grader {

/// An upstream that does only what the test says, but answers GET /health itself. Call poll() after
/// the proxy has settled. It uses non-blocking sockets and no parser: a request ends with the empty
/// line behind its head.
class ScriptedUpstream {
 public:
  /// A request that has come, and what the test can do with its connection.
  struct Request {
    ScriptedUpstream* upstream;
    std::size_t connection;  // 0, 1, 2, ... in the order in which they were accepted
    std::string head;

    /// The value of a header, or nothing.
    std::optional<std::string> header(std::string_view name) const;
    /// The bytes that have come behind the head, as far as poll() knows.
    std::string& body() const { return upstream->connections_.at(connection).received; }

    void send(std::string_view bytes) const;
    /// Sends as many of these bytes as the system takes now. Returns their number.
    std::size_t send_some(std::string_view bytes) const;
    /// Sends a response with this content.
    void reply(std::string_view content) const;

    void close() const;
    void reset() const;
    /// Whether the proxy has closed the connection.
    bool is_closed() const;
  };

  /// Refuses connections until listen() is called, if it `is_down`.
  explicit ScriptedUpstream(std::string name, bool is_down = false);
  /// The same host as `before`, with the same port at another address.
  ScriptedUpstream(std::string name, const Upstream& before);

  /// The system lets at most `backlog` + 1 connections wait for poll(). Further ones hang.
  void listen(int backlog = 128);

  /// Accepts connections, reads what has come, and answers checks. Returns the other requests that
  /// are complete since the last call.
  std::vector<Request> poll();

  const std::string& name() const { return name_; }
  std::size_t accepted() const { return connections_.size(); }
  /// The connections that the proxy has not closed, as far as poll() knows, without those for
  /// checks.
  std::size_t open() const;

  /// What a proxy is told about it. Host 4 is the first one that a test makes, then 9, 14 and so
  /// on.
  Upstream address;
  /// The status of its responses to GET /health. Without one, it does not respond.
  std::optional<unsigned> health = 200;
  /// How often it was asked for /health.
  std::size_t checks = 0;

 private:
  struct Connection {
    Descriptor socket;
    std::string received = {};
    bool is_closed = false;
    bool is_health_check = false;

    void receive();
  };

  void answer_check(const Request& check);

  std::string name_;
  Descriptor listener_;
  std::vector<Connection> connections_;
};

}  // namespace octet::service::grader
