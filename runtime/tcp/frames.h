#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <optional>
#include <string>

#include "runtime/codec/bytes.h"

/// The format of messages between the processes of a cluster. Each message is a frame: its length
/// in four bytes, least significant first, and then its bytes. The first frame of a connection is a
/// Hello.
namespace octet::tcp {

constexpr std::uint32_t max_frame = 64U << 20;  // bytes

/// Introduces a node and its protocol. A connection that begins with anything else is closed.
struct Hello {
  std::string magic = "octet 1";
  std::string protocol = {};
  NodeId from = 0;
};

/// Reads the frames of a connection. The socket must outlive the reader.
class FrameReader {
 public:
  explicit FrameReader(asio::ip::tcp::socket& socket) : socket_(socket) {}

  /// The next frame, or nothing at the end of the connection. Throws DecodeError when the announced
  /// length is above the limit. Takes memory for bytes that have arrived, not for announced ones.
  asio::awaitable<std::optional<Bytes>> next();

 private:
  std::optional<Bytes> take();
  asio::awaitable<bool> read_more();

  asio::ip::tcp::socket& socket_;
  Bytes buffer_;
  std::size_t consumed_ = 0;  // bytes of what has arrived
};

/// Appends a frame. Throws if the message is too long, which is a bug in the program.
void append_frame(std::string& out, const Bytes& bytes);

}  // namespace octet::tcp
