#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/net/server_process.h"
#include "runtime/descriptor.h"
#include "runtime/violation.h"

namespace octet::grading {

/// Blocking TCP client for tests, which records each operation using log_step().
///
/// There are no timeouts. If the server exits or goes idle before responding, a waiting method
/// immediately fails the test, reporting what was expected, what arrived and what the server is
/// doing.
class Wire {
 public:
  struct Options {
    std::string name = "client";
    int receive_buffer = 0;  // bytes, or 0 for the default; small values model a slow reader
  };

  explicit Wire(ServerProcess& server) : Wire(server, Options{}) {}
  Wire(ServerProcess& server, Options options);

  const std::string& name() const { return name_; }

  /// Blocks until the kernel has accepted all the bytes.
  void send(std::string_view bytes);

  /// Sends as much as possible, stopping early if the server disconnects or stops reading, and
  /// returns the number of bytes sent.
  std::size_t send_until_full(std::string_view bytes);

  /// Splits the bytes at the ascending offsets in `cuts`, waiting for the server to read each piece
  /// before sending the next.
  void send_cut(std::string_view bytes, const std::vector<std::size_t>& cuts);

  /// Like send_cut(), using pieces of at most `size` bytes.
  void send_in_pieces(std::string_view bytes, std::size_t size);

  /// Sends `bytes` while receiving `expected`, for transfers too large for the socket buffers. At
  /// the first wrong byte, fails with `otherwise` and the difference, even if the rest never comes.
  void send_and_expect(std::string_view bytes, std::string_view expected,
                       const Violation& otherwise);

  /// Receives exactly `count` bytes.
  std::string receive(std::size_t count);

  /// Receives bytes up to and including the delimiter.
  std::string receive_until(std::string_view delimiter);

  /// Fails the test unless exactly these bytes arrive next.
  void expect(std::string_view bytes);

  /// Like send_and_expect(), with nothing to send.
  void expect(std::string_view bytes, const Violation& otherwise) {
    send_and_expect({}, bytes, otherwise);
  }

  /// Waits until the server has handled everything. Fails the test if it sends something more or
  /// closes the connection.
  void expect_silence();

  /// Expects exactly `rest` followed by end of stream, also accepting a reset if `rest` is empty.
  void expect_close_after(std::string_view rest);
  void expect_close() { expect_close_after({}); }

  /// Receives everything until the server closes or resets the connection.
  std::string receive_all();

  /// Whether a read has failed because the connection was reset.
  bool was_reset() const { return was_reset_; }

  /// Half-closes the connection, so that we can still receive.
  void shut_down_sending();

  /// Aborts the connection by sending a TCP reset.
  void reset();

  void close();

  /// Blocks until the server has read every byte sent so far or has disconnected.
  void wait_until_read();

  /// Return how many bytes the server has yet to read, and how many it has written to the socket in
  /// total. Both are exact while the server is idle.
  std::size_t unread_by_server() const;
  std::size_t written_by_server() const;
  /// Returns how many bytes the server has written that we haven't read yet.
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
  std::uint64_t sent_ = 0;  // bytes sent, with FIN counting as one
  std::uint64_t received_ = 0;
  std::string buffer_;  // received and not returned yet
  bool was_reset_ = false;
};

}  // namespace octet::grading
