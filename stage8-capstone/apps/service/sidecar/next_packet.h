#pragma once

#include <asio/awaitable.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/use_awaitable.hpp>
#include <optional>
#include <string>

#include "stage8-capstone/apps/service/sidecar/packets.h"

namespace octet::service::app {

/// Like receive_packet(), but lets the event loop run while it waits.
inline asio::awaitable<std::optional<std::string>> next_packet(
    asio::posix::stream_descriptor& socket) {
  for (;;) {
    co_await socket.async_wait(asio::posix::stream_descriptor::wait_read, asio::use_awaitable);

    char byte = 0;
    const ssize_t size = recv(socket.native_handle(), &byte, 1, MSG_PEEK | MSG_DONTWAIT);
    const bool is_spurious = size < 0 && errno == EAGAIN;
    if (!is_spurious) co_return receive_packet(socket.native_handle());
  }
}

}  // namespace octet::service::app
