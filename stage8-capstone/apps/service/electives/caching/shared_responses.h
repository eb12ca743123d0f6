#pragma once

#include <asio/awaitable.hpp>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/electives/caching/caches.h"
#include "stage8-capstone/apps/service/electives/caching/response_cache.h"

/// Stores each seat map in the first shared cache for a second, so that one gateway request serves
/// all frontends. Each frontend can then cache the map locally for another second.
///
/// On a miss, a frontend takes a lease by storing a marker under the key, which makes other
/// frontends wait briefly. Writes delete the marker, preventing a map that was read before the
/// write from being stored (after Nishtala et al., Scaling Memcache at Facebook, 2013, §3.2.1).
/// However, unlike the paper's leases, our markers are all identical, which lets a stale map in if
/// another frontend has taken a new lease in the meantime. That map will still expire a second
/// after its read started.
namespace octet::service::app {

/// Returns the response for `target`, calling `fetcher` on a miss.
asio::awaitable<http::Response> get_shared(const Caches& caches, const std::string& target,
                                           const CallContext& context,
                                           const ResponseCache::Fetcher& fetcher);

/// Deletes the cached response for `target`, or revokes the lease on it.
asio::awaitable<void> invalidate_shared(const Caches& caches, const std::string& target,
                                        const CallContext& context);

}  // namespace octet::service::app
