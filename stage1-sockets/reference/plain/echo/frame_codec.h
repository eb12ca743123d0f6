#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Encodes and decodes frames (api/frames.h) without performing any I/O.
namespace octet::sockets {

/// Appends one frame with this payload to `out`.
void append_frame(std::string& out, std::string_view payload);

/// Reassembles frames from a byte stream that TCP can split anywhere. Pass the bytes of each read
/// to feed(), then call next() until it returns nullopt.
class FrameDecoder {
 public:
  explicit FrameDecoder(std::uint32_t max_payload);

  /// Appends the next bytes of the stream, or ignores them once too_long() is true.
  void feed(std::string_view bytes);

  /// Returns the payload of the next complete frame, or nullopt if more bytes are needed.
  std::optional<std::string> next();

  /// True once next() has reached a header whose length exceeds `max_payload`. Decoding can't
  /// continue past that point, and the caller has to close the connection.
  bool too_long() const;

 private:
  std::string buffer_;
  std::size_t consumed_ = 0;  // bytes at the front of buffer_ that next() has returned
  std::uint32_t max_payload_;
  bool too_long_ = false;
};

}  // namespace octet::sockets
