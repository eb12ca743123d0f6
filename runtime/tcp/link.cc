#include "runtime/tcp/link.h"

#include <algorithm>
#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <utility>

#include "runtime/net/connect.h"
#include "runtime/tcp/frames.h"
#include "runtime/tcp/spawn.h"

namespace octet::tcp {
namespace {

using std::chrono::milliseconds;
constexpr milliseconds min_backoff{10};
constexpr milliseconds max_backoff{500};
// We give up early and reconnect, rather than wait through TCP's growing SYN retry intervals.
constexpr milliseconds connect_timeout{1000};

}  // namespace

Link::Link(asio::io_context& io, LinkOptions options)
    : options_(std::move(options)),
      pause_(io),
      more_to_send_(io, asio::steady_timer::time_point::max()) {}

void Link::start() {
  is_open_ = true;  // queue the node's first messages while connecting
  asio::co_spawn(
      pause_.get_executor(), [self = shared_from_this()] { return self->stay_connected(); },
      rethrow);
}

void Link::close() {
  is_closed_ = true;
  disconnect();
  pause_.cancel();
}

void Link::send(const Bytes& message) {
  if (!is_open_ || is_cut_ || !has_room(message)) return;
  append_frame(queue_, message);
  more_to_send_.cancel();
}

bool Link::has_room(const Bytes& message) const {
  if (message.size() > max_frame) return false;
  return queue_.empty() || queue_.size() + message.size() <= max_queue;
}

void Link::cut(bool is_cut) {
  is_cut_ = is_cut;
  if (is_cut) disconnect();
}

asio::awaitable<void> Link::stay_connected() {
  const auto self = shared_from_this();
  milliseconds pause = min_backoff;
  while (!is_closed_) {
    const auto start = std::chrono::steady_clock::now();
    if (!is_cut_) co_await use_connection();
    disconnect();
    if (is_closed_) co_return;

    // Don't reset the backoff after a short-lived connection, which the peer might have rejected.
    if (std::chrono::steady_clock::now() - start > max_backoff) pause = min_backoff;
    pause_.expires_after(pause);
    asio::error_code cancelled;
    co_await pause_.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
    pause = std::min(2 * pause, max_backoff);
    is_open_ = true;
  }
}

/// Connects and sends messages, returning when the attempt fails or the connection closes.
asio::awaitable<void> Link::use_connection() {
  auto socket = co_await net::connect(options_.address, connect_timeout);
  if (!is_open_) co_return;
  if (!socket) {
    report("is unreachable; still trying");
    co_return;
  }

  const auto stream = options_.transport(std::move(*socket));
  stream_ = stream;
  const auto handshake = co_await stream->handshake(net::Stream::Side::client);
  if (!is_open_) co_return;
  if (!handshake) {
    const auto& refusal = handshake.error().refusal;
    report(refusal ? "is refused: " + *refusal
                   : "does not complete the TLS handshake; still trying");
    co_return;
  }
  if (!stream->is_node(options_.peer.value)) {
    report("is refused: the peer's certificate belongs to another node");
    co_return;
  }

  report("is reachable");
  asio::co_spawn(
      pause_.get_executor(), [self = shared_from_this(), stream] { return self->watch(stream); },
      rethrow);

  std::string hello;
  append_frame(hello, options_.hello());
  queue_.insert(0, hello);
  co_await write_queue(*stream);
}

/// Drains the queue until disconnected, coalescing waiting messages into a single write.
asio::awaitable<void> Link::write_queue(net::Stream& stream) {
  asio::error_code error;
  while (!error && is_open_) {
    if (queue_.empty()) {
      asio::error_code cancelled;  // cancelling the timer wakes this coroutine
      co_await more_to_send_.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
      continue;
    }
    const std::string frames = std::exchange(queue_, {});
    co_await stream.write(asio::buffer(frames), error);
  }
}

/// Detects disconnection even when we aren't sending. Since the peer doesn't write to this
/// connection, the read completes only when the connection closes.
asio::awaitable<void> Link::watch(std::shared_ptr<net::Stream> stream) {
  char byte = 0;
  asio::error_code end;
  co_await stream->read_some(asio::buffer(&byte, 1), end);
  if (stream == stream_) disconnect();
}

void Link::report(const std::string& status) {
  if (std::exchange(status_, status) == status) return;
  options_.on_status("node " + std::to_string(options_.peer.value) + " at " +
                     to_string(options_.address) + " " + status);
}

void Link::disconnect() {
  is_open_ = false;
  queue_.clear();
  if (stream_) std::exchange(stream_, nullptr)->close();
  more_to_send_.cancel();
}

}  // namespace octet::tcp
