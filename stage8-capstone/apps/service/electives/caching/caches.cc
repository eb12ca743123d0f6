#include "stage8-capstone/apps/service/electives/caching/caches.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <chrono>
#include <nlohmann/json.hpp>
#include <utility>

#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/stages/probes.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration resolve_interval = std::chrono::milliseconds(100);
constexpr Clock::duration name_timeout = std::chrono::milliseconds(500);

}  // namespace

Caches::Caches(asio::io_context& io, const net::Address& name_server, std::string secret)
    : name_server_(io, name_server), secret_(std::move(secret)) {
  if (!secret_.empty() && resolver_part.is_written()) asio::co_spawn(io, watch(), asio::detached);
}

/// We poll because, if we resolved on demand, the first request after an idle hour would see stale
/// addresses.
asio::awaitable<void> Caches::watch() {
  const std::string name = "caches";
  try {
    const auto resolver = make_resolver(name_timeout);
    for (;;) {
      Resolved resolved = resolver->resolve(name, Clock::now());
      if (resolved.should_query) {
        const std::optional<DnsAnswer> answer = co_await query_name_server();
        const Clock::time_point now = Clock::now();
        resolver->answered(name, answer, now);
        resolved = resolver->resolve(name, now);
      }

      set_current(resolved.addresses);
      co_await wait_for(resolve_interval);
    }
  } catch (const std::exception& error) {
    fmt::print(stderr, "cache discovery has stopped: {}\n", error.what());
  }
}

asio::awaitable<std::optional<DnsAnswer>> Caches::query_name_server() {
  const http::Request request{.target = "/names/caches"};
  const auto response = co_await name_server_.ask(request, name_timeout);
  if (!response || response->status != 200) co_return std::nullopt;

  const nlohmann::json json = nlohmann::json::parse(response->body);
  DnsAnswer answer{.addresses = {}, .ttl = std::chrono::seconds(json.at("ttl_s").get<int>())};
  for (const auto& server : json.at("addresses").items()) {
    const auto address = server.value().get<std::string>();
    known_.try_emplace(address, server.key(), net::parse_address(address), secret_);
    answer.addresses.push_back(address);
  }

  co_return answer;
}

void Caches::set_current(const std::vector<std::string>& addresses) {
  current_.clear();
  for (auto& [address, cache] : known_) {
    if (std::ranges::contains(addresses, address)) current_.push_back(&cache);
  }
}

}  // namespace octet::service::app
