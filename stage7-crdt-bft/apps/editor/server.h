#pragma once

#include <array>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>

#include "runtime/http/message.h"
#include "runtime/http/server.h"
#include "stage7-crdt-bft/apps/editor/browser_page.h"
#include "stage7-crdt-bft/apps/editor/document.h"
#include "stage7-crdt-bft/apps/editor/link.h"

namespace octet::editor {

/// One of the servers. README.md describes its protocol:
///
///     GET /                the page
///     POST /exchange       the edits of a page, and updates for it
///     POST /changes        a Message of another server
///     POST /cut            "true" cuts this server off from the others, "false" heals that
///     GET /history/40      all steps from number 40 on
///     GET /merges/0        the texts of a merge
class Server {
 public:
  /// Listens at once. Throws std::system_error if it cannot.
  Server(asio::io_context& io, Author self, const asio::ip::tcp::endpoint& at);

  std::uint16_t port() const { return listener_.port(); }

  /// Sends changes to the other servers at this host from now on.
  void connect(std::span<const Server> all, const asio::ip::address& host);

  http::Response answer(const http::Request& request);

 private:
  nlohmann::json exchange(const nlohmann::json& request);
  nlohmann::json state() const;
  nlohmann::json unsent_characters() const;
  nlohmann::json history(std::size_t first) const;
  nlohmann::json merge(std::size_t number);
  BrowserPage& page(const std::string& name);

  asio::io_context& io_;
  Document document_;
  std::map<Author, Link> links_;
  std::map<std::string, BrowserPage> pages_;
  bool is_cut_ = false;
  http::Server listener_;
};

/// A server for each of the people, connected with the others. The system chooses a port that is 0.
struct Servers {
  explicit Servers(asio::io_context& io,
                   const std::array<std::uint16_t, authors.size()>& ports = {},
                   const asio::ip::address& host = asio::ip::address_v4::loopback());
  std::array<Server, authors.size()> all;
};

http::Response html(std::string_view page);

}  // namespace octet::editor
