#pragma once

#include <asio/awaitable.hpp>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/application/caches.h"
#include "stage8-capstone/apps/service/application/response_cache.h"

/// The first cache keeps the latest notes for a second, so one request to a backend serves all
/// frontends. Each frontend may then keep its own copy for another second.
///
/// A frontend that misses the notes takes a lease: it stores a mark in their place. Others wait a
/// moment while they see the mark. A write deletes the mark, so the cache refuses notes that were
/// read before the write (after Nishtala et al., Scaling Memcache at Facebook, 2013, §3.2.1).
namespace octet::service::demo {

/// The response to GET /notes. `fetcher` fetches it from a backend if necessary.
asio::awaitable<http::Response> shared_notes(const Caches& caches, const CallContext& context,
                                             const ResponseCache::Fetcher& fetcher);

/// The notes have changed.
asio::awaitable<void> invalidate_shared_notes(const Caches& caches, const CallContext& context);

}  // namespace octet::service::demo
