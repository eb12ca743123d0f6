#include "runtime/tcp/frames.h"

#include <asio/buffer.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <cstring>
#include <utility>

#include "runtime/check.h"

namespace octet::tcp {

FrameReader::FrameReader(asio::ip::tcp::socket& socket)
    : read_some_([&socket](asio::mutable_buffer into, asio::error_code& error) {
        return socket.async_read_some(into, asio::redirect_error(asio::use_awaitable, error));
      }) {}

FrameReader::FrameReader(net::Stream& stream)
    : read_some_(std::bind_front(&net::Stream::read_some, &stream)) {}

asio::awaitable<std::optional<Bytes>> FrameReader::next(std::uint32_t limit) {
  do {
    if (auto frame = take(limit)) co_return frame;
  } while (co_await read_more());
  co_return std::nullopt;
}

std::optional<Bytes> FrameReader::take(std::uint32_t limit) {
  const std::size_t left = buffer_.size() - consumed_;
  std::uint32_t length = 0;
  if (left < sizeof(length)) return std::nullopt;
  std::memcpy(&length, buffer_.data() + consumed_, sizeof(length));
  if (length > limit) {
    throw DecodeError("a frame exceeds the limit of " + std::to_string(limit) + " bytes");
  }
  if (left < sizeof(length) + length) return std::nullopt;

  Bytes frame = buffer_.substr(consumed_ + sizeof(length), length);
  consumed_ += sizeof(length) + length;
  return frame;
}

/// Reads up to 32 KiB of available data, returning false once the connection closes.
asio::awaitable<bool> FrameReader::read_more() {
  constexpr std::size_t max = 32U << 10;
  buffer_.erase(0, std::exchange(consumed_, 0));
  const std::size_t before = buffer_.size();
  buffer_.resize(before + max);
  asio::error_code error;
  const std::size_t more = co_await read_some_(asio::buffer(buffer_.data() + before, max), error);
  buffer_.resize(before + more);
  co_return !error;
}

void append_frame(std::string& out, const Bytes& bytes) {
  OCTET_CHECK(bytes.size() <= max_frame, "a message must fit into a frame");
  const auto length = static_cast<std::uint32_t>(bytes.size());
  out.append(reinterpret_cast<const char*>(&length), sizeof(length));
  out.append(bytes);
}

}  // namespace octet::tcp
