#pragma once

#include <asio/awaitable.hpp>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/http/message.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/service/electives/caching/caches.h"

namespace octet::service::app {

/// What a page shows of a visitor's session.
struct Visitor {
  std::vector<std::uint32_t> sections = {};  // most recently viewed first
  std::string cache = {};                    // name of the cache that stores the session
  bool is_cache_unavailable = false;         // the cache failed, leaving the sections unknown
  std::string set_cookie = {};               // Set-Cookie value for a new session
};

/// Stores each visitor's recently viewed sections in a shared cache until ten minutes after the
/// last view. The session cookie combines a random id with part 8e's cookie, which identifies the
/// cache and thus allows any frontend to serve any visitor.
class Visitors {
 public:
  explicit Visitors(const Caches& caches);

  /// Returns the session of a request, after adding `section` to it.
  asio::awaitable<Visitor> visit(const http::Request& request, std::optional<std::uint32_t> section,
                                 const CallContext& context);

 private:
  SharedCache* cache_of(const std::string& cookie);
  asio::awaitable<Visitor> save(Visitor visitor, SharedCache& cache, std::string id,
                                const CallContext& context);

  const Caches& caches_;
  std::unique_ptr<AnySessions> sessions_;  // null if part 8e is unimplemented
};

/// Returns an unguessable id of 32 hexadecimal digits.
std::string random_id();

}  // namespace octet::service::app
