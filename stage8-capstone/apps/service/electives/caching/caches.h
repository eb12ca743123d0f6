#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/http/client.h"
#include "stage8-capstone/api/scaling.h"
#include "stage8-capstone/apps/service/electives/caching/shared_cache.h"

namespace octet::service::app {

/// Discovers the shared caches in the background, using the resolver of part 8h.
class Caches {
 public:
  /// `secret` must be the same at all frontends, or empty to disable the shared caches.
  Caches(asio::io_context& io, const net::Address& name_server, std::string secret);
  Caches(const Caches&) = delete;
  Caches& operator=(const Caches&) = delete;

  /// Returns the currently resolved caches, in the same order at all frontends. The pointers remain
  /// valid even after a cache leaves the list.
  const std::vector<SharedCache*>& current() const { return current_; }

  const std::string& secret() const { return secret_; }

 private:
  asio::awaitable<void> watch();
  asio::awaitable<std::optional<DnsAnswer>> query_name_server();
  void set_current(const std::vector<std::string>& addresses);

  http::Client name_server_;
  std::string secret_;
  std::map<std::string, SharedCache> known_;  // by address
  std::vector<SharedCache*> current_;
};

}  // namespace octet::service::app
