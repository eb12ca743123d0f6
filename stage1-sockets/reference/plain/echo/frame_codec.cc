#include "frame_codec.h"

#include <limits>
#include <stdexcept>

#include "runtime/check.h"

namespace octet::sockets {
namespace {

constexpr std::size_t header_size = 4;  // the payload's length, in big-endian order

std::uint32_t read_length(std::string_view header) {
  std::uint32_t length = 0;
  for (const char byte : header.substr(0, header_size)) {
    length = length << 8 | static_cast<unsigned char>(byte);
  }
  return length;
}

}  // namespace

void append_frame(std::string& out, std::string_view payload) {
  if (payload.size() > std::numeric_limits<std::uint32_t>::max()) {
    throw std::length_error("a payload of 4 GiB or more does not fit in a frame");
  }
  for (int shift = 24; shift >= 0; shift -= 8) {
    out.push_back(static_cast<char>(payload.size() >> shift & 0xff));
  }
  out.append(payload);
}

FrameDecoder::FrameDecoder(std::uint32_t max_payload) : max_payload_(max_payload) {}

void FrameDecoder::feed(std::string_view bytes) {
  if (too_long_) return;

  // Waiting until over half of the buffer is consumed before compacting ensures that the total
  // copying is linear.
  if (consumed_ > buffer_.size() / 2) {
    buffer_.erase(0, consumed_);
    consumed_ = 0;
  }
  buffer_.append(bytes);
}

std::optional<std::string> FrameDecoder::next() {
  const auto rest = std::string_view(buffer_).substr(consumed_);
  if (rest.size() < header_size) return std::nullopt;

  const std::uint32_t length = read_length(rest);
  if (length > max_payload_) {
    too_long_ = true;
    return std::nullopt;
  }
  if (rest.size() - header_size < length) return std::nullopt;

  consumed_ += header_size + length;
  OCTET_CHECK(consumed_ <= buffer_.size(), "only a complete frame is consumed");
  return std::string(rest.substr(header_size, length));
}

bool FrameDecoder::too_long() const {
  return too_long_;
}

}  // namespace octet::sockets
