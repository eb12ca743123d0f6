#include "stage7-crdt-bft/apps/editor/link.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>

#include "runtime/codec/bytes.h"

namespace octet::editor {
namespace {

using namespace std::chrono_literals;

constexpr Clock::duration retry_interval = 200ms;
constexpr Clock::duration reply_timeout = 10s;
constexpr std::size_t max_bytes = 64 << 10;  // soft limit: a message can exceed it by one change

}  // namespace

Link::Link(asio::io_context& io, const Document& document, const asio::ip::tcp::endpoint& peer)
    : document_(document), peer_(io, peer), idle_timer_(io) {
  asio::co_spawn(io, run(), asio::detached);
}

void Link::cut(bool is_cut) {
  is_cut_ = is_cut;
  wake();
}

std::size_t Link::unsent() const {
  const auto& changes = document_.changes();
  const auto begin = changes.begin() + static_cast<std::ptrdiff_t>(confirmed_);
  const auto is_own = [&](const Change& change) { return change.author == document_.self(); };
  return static_cast<std::size_t>(std::count_if(begin, changes.end(), is_own));
}

asio::awaitable<void> Link::run() {
  for (;;) {
    if (has_failed_ || !has_updates()) {
      asio::error_code woken;
      idle_timer_.expires_after(retry_interval);
      co_await idle_timer_.async_wait(asio::redirect_error(asio::use_awaitable, woken));
    }
    if (has_updates()) co_await send();
  }
}

asio::awaitable<void> Link::send() {
  Message message{.from = document_.self(),
                  .changes = {},
                  .was_delayed = has_failed_,
                  .cursor = document_.own_cursor()};
  std::size_t next = confirmed_;

  for (std::size_t size = 0; next < document_.changes().size() && size < max_bytes; ++next) {
    const Change& change = document_.changes()[next];
    if (change.author != document_.self()) continue;
    message.changes.push_back(change);
    size += change.bytes.size();
  }

  const http::Request request{
      .method = "POST", .target = "/changes", .headers = {}, .body = encode(message)};
  std::optional<http::Response> response;
  if (!is_cut_) response = co_await peer_.ask(request, reply_timeout);

  // Status 503 merely means that the peer is cut off, which is no refusal worth showing.
  has_failed_ = !response || response->status != 200;
  const bool is_refused = has_failed_ && response && response->status != 503;
  refusal_ = is_refused ? response->body : "";

  if (has_failed_) co_return;
  confirmed_ = next;
  cursor_ = message.cursor;
  if (!message.changes.empty()) characters_ = message.changes.back().characters;
}

}  // namespace octet::editor
