#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/net/server_process.h"
#include "runtime/descriptor.h"

namespace octet::grading {

/// A test's end of a TCP connection to a server. Its functions block, and log their steps.
///
/// A function that waits returns when the server has answered. If the server has ended or is idle
/// before that, the function fails the test: it says what was expected, what came, and what the
/// server is doing. So there are no time-outs, and a missing answer is noticed at once.
class Wire {
 public:
  struct Options {
    std::string name = "client";
    int receive_buffer = 0;  // in bytes; a small one makes a slow reader. 0: the system's default
  };

  explicit Wire(ServerProcess& server) : Wire(server, Options{}) {}
  Wire(ServerProcess& server, Options options);

  const std::string& name() const { return name_; }

  /// Sends all bytes. Returns when the system has taken the last one.
  void send(std::string_view bytes);

  /// Sends until all bytes are sent, the server ends the connection, or the server has stopped
  /// reading and the system takes no more. Returns the number of bytes sent.
  std::size_t send_until_full(std::string_view bytes);

  /// Sends the bytes in pieces, cut at the positions in `cuts` (ascending). Each piece is sent
  /// after the server has read the one before, so the server reads each piece separately.
  void send_cut(std::string_view bytes, const std::vector<std::size_t>& cuts);

  /// Sends the bytes in pieces of at most `size` bytes, in the same way.
  void send_in_pieces(std::string_view bytes, std::size_t size);

  /// Sends all bytes and receives exactly `count` bytes at the same time. For more bytes than the
  /// buffers on the way can hold.
  std::string send_and_receive(std::string_view bytes, std::size_t count);

  /// Receives exactly `count` bytes.
  std::string receive(std::size_t count);

  /// Receives bytes up to the delimiter, and returns them with it.
  std::string receive_until(std::string_view delimiter);

  /// Receives these bytes. Fails the test if others come.
  void expect(std::string_view bytes);

  /// Waits until the server has handled everything. Fails the test if it sends something more or
  /// closes the connection.
  void expect_silence();

  /// Expects exactly `rest` and then the end of the connection. A reset counts as an end only if
  /// `rest` is empty.
  void expect_close_after(std::string_view rest);
  void expect_close() { expect_close_after({}); }

  /// Receives everything until the server closes or resets the connection.
  std::string receive_all();

  /// Whether receiving has ended with a reset.
  bool was_reset() const { return was_reset_; }

  /// Ends sending. The other direction stays open.
  void shut_down_sending();

  /// Ends the connection with a reset.
  void reset();

  /// Closes the connection in the ordinary way.
  void close();

  /// Returns when the server has read every byte sent so far, or has ended the connection.
  void wait_until_read();

  /// The bytes that the server has not read yet, and the bytes that it has written to this
  /// connection so far, without those in its own queues. Exact while the server is at rest.
  std::size_t unread_by_server() const;
  std::size_t written_by_server() const;
  /// The bytes that the server has written and that were not received here yet.
  std::size_t unreceived() const { return written_by_server() - received_; }

 private:
  enum class ReadResult { bytes, nothing, end, reset };

  void connect();
  std::size_t write_some(std::string_view bytes);
  void write_all(std::string_view bytes);
  ReadResult read_some(std::size_t max);
  void read_until(const std::string& what, std::size_t max, const std::function<bool()>& done);
  std::string consume(std::size_t count);
  std::string describe_received() const;
  [[noreturn]] void fail_disconnected(ReadResult how, const std::string& what);

  ServerProcess* server_;
  std::string name_;
  Descriptor socket_;
  std::uint16_t port_ = 0;
  std::uint64_t sent_ = 0;      // number of bytes; the end of sending counts as one
  std::uint64_t received_ = 0;  // number of bytes received
  std::string buffer_;          // received and not returned yet
  bool was_reset_ = false;
};

}  // namespace octet::grading
