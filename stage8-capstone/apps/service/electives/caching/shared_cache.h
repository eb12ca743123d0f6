#pragma once

#include <asio/awaitable.hpp>
#include <optional>
#include <string>
#include <vector>

#include "runtime/node.h"
#include "stage8-capstone/apps/service/stages/4-raft/store_client.h"
#include "stage8-capstone/apps/service/web/call_context.h"

namespace octet::service::app {

/// Client for a key-value server from part 1b that all frontends share, and that might be down,
/// slow or buggy.
class SharedCache {
 public:
  using Commands = std::vector<StoreClient::Command>;
  using Answers = std::vector<StoreClient::Answer>;

  SharedCache(std::string name, const net::Address& at, std::string secret);

  const std::string& name() const { return name_; }  // "cache-1"

  /// Derived from the name, so that all frontends agree on the id.
  NodeId id() const;

  /// How long a request waits for a cache: 100 ms, or less if the request has little time left.
  static Clock::duration timeout_for(const CallContext& context);

  /// Returns one reply per command, or an empty vector if the cache fails or times out.
  asio::awaitable<Answers> execute(const CallContext& context, const Commands& commands);

  /// Returns `value` prefixed with a signature, ready to be stored under `key`.
  std::string sign(const std::string& key, const std::string& value) const;

  /// Inverse of sign(), which returns nullopt unless the signature is valid for this key and value.
  std::optional<std::string> verify(const std::string& key, const StoreClient::Answer& answer);

 private:
  asio::awaitable<Answers> try_request(const Commands& commands);
  void log_failure();

  std::string name_;
  std::string secret_;
  StoreClient client_;
  bool has_logged_failure_ = false;
};

}  // namespace octet::service::app
