#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "runtime/clock.h"
#include "runtime/http/client.h"
#include "stage7-crdt-bft/apps/editor/document.h"

namespace octet::editor {

/// Sends a server's own changes to one other server, until that server has confirmed them.
class Link {
 public:
  Link(asio::io_context& io, const Document& document, const asio::ip::tcp::endpoint& peer);

  /// Says that there is something to send.
  void wake() { idle_timer_.cancel(); }

  void cut(bool is_cut);

  /// How many changes wait because the other server did not accept the last message.
  std::size_t waiting() const { return has_failed_ ? unsent() : 0; }
  /// How many characters of this server's author the other one has received.
  std::uint32_t characters() const { return characters_; }
  /// Why the other server has refused them, if it has.
  const std::string& refusal() const { return refusal_; }

 private:
  asio::awaitable<void> run();
  asio::awaitable<void> send();
  std::size_t unsent() const;
  bool has_updates() const { return unsent() > 0 || document_.own_cursor() != cursor_; }

  const Document& document_;
  http::Client peer_;
  Timer idle_timer_;
  bool is_cut_ = false;
  bool has_failed_ = false;
  std::size_t confirmed_ = 0;  // the changes of the document up to this one need not be sent again
  std::uint32_t characters_ = 0;
  std::optional<Stamp> cursor_;
  std::string refusal_;
};

}  // namespace octet::editor
