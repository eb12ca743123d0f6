#include "stage8-capstone/apps/service/electives/sessions/visitors.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <random>
#include <utility>

#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {
namespace {

constexpr std::size_t id_size = 32;
constexpr std::size_t max_sections = 5;
constexpr const char* session_lifetime_s = "600";

std::string session_key(const std::string& id) {
  return "session:" + id;
}

asio::awaitable<Visitor> load_session(SharedCache& cache, const std::string& id,
                                      const CallContext& context) {
  const SharedCache::Commands commands = {{"GET", session_key(id)}};
  const SharedCache::Answers answers = co_await cache.execute(context, commands);

  Visitor visitor{.cache = cache.name(), .is_cache_unavailable = answers.empty()};
  if (visitor.is_cache_unavailable) co_return visitor;

  if (const auto value = cache.verify(session_key(id), answers[0])) {
    nlohmann::json::parse(*value).get_to(visitor.sections);
  }
  co_return visitor;
}

void add_section(std::vector<std::uint32_t>& sections, std::uint32_t section) {
  std::erase(sections, section);
  sections.insert(sections.begin(), section);
  sections.resize(std::min(sections.size(), max_sections));
}

}  // namespace

Visitors::Visitors(const Caches& caches) : caches_(caches) {
  if (sessions_part.is_written()) sessions_ = make_sessions({.secret = caches.secret()});
}

asio::awaitable<Visitor> Visitors::visit(const http::Request& request,
                                         std::optional<std::uint32_t> section,
                                         const CallContext& context) {
  if (!sessions_ || caches_.current().empty()) co_return Visitor();
  const std::string cookie = cookie_value(request.headers, "session");
  if (cookie.empty() && !section) co_return Visitor();

  SharedCache* cache = cache_of(cookie);
  std::string id = cookie.substr(0, id_size);
  Visitor visitor;
  if (cache != nullptr) visitor = co_await load_session(*cache, id, context);
  if (!section || visitor.is_cache_unavailable) co_return visitor;

  if (cache == nullptr) {
    cache = caches_.current()[std::random_device()() % caches_.current().size()];
  }

  if (visitor.sections.empty()) id.clear();  // prevents a client from choosing its own id
  add_section(visitor.sections, *section);
  co_return co_await save(std::move(visitor), *cache, id, context);
}

/// Returns null if the cookie is invalid or its cache is gone.
SharedCache* Visitors::cache_of(const std::string& cookie) {
  std::vector<Host> hosts;
  for (const SharedCache* const cache : caches_.current()) hosts.push_back({.id = cache->id()});
  sessions_->set_hosts(hosts);

  if (cookie.size() <= id_size + 1) return nullptr;
  const std::optional<NodeId> host = sessions_->host_of(cookie.substr(id_size + 1));
  for (SharedCache* const cache : caches_.current()) {
    if (host == cache->id()) return cache;
  }
  return nullptr;
}

/// Stores the session, creating a new one if `id` is empty.
asio::awaitable<Visitor> Visitors::save(Visitor visitor, SharedCache& cache, std::string id,
                                        const CallContext& context) {
  if (id.empty()) {
    id = random_id();
    visitor.set_cookie = fmt::format("session={}.{}; Path=/; HttpOnly; SameSite=Lax", id,
                                     sessions_->cookie_for(cache.id()));
  }

  const std::string value = cache.sign(session_key(id), nlohmann::json(visitor.sections).dump());
  const SharedCache::Commands commands = {
      {"SET", session_key(id), value, "EX", session_lifetime_s}};
  const SharedCache::Answers answers = co_await cache.execute(context, commands);

  if (answers.empty()) visitor = {.is_cache_unavailable = true};
  visitor.cache = cache.name();
  co_return visitor;
}

std::string random_id() {
  std::random_device random;
  return fmt::format("{:08x}{:08x}{:08x}{:08x}", random(), random(), random(), random());
}

}  // namespace octet::service::app
