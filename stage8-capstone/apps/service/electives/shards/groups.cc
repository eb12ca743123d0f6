#include "stage8-capstone/apps/service/electives/shards/groups.h"

#include <asio/co_spawn.hpp>
#include <chrono>
#include <stdexcept>
#include <utility>
#include <vector>

#include "runtime/tcp/spawn.h"
#include "stage5-membership/apps/shards/layout.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;
using shards::demo::initial_group_count;
using shards::demo::shard_count;

constexpr Clock::duration poll_interval = 200ms;
constexpr Clock::duration connect_time = 1s;  // time for peers to connect to a new node
constexpr Clock::duration linger_time = 2s;   // before stopping a group that has left (5h.6)

StoreClient::Servers store_clients(const Fleet& fleet) {
  StoreClient::Servers clients;
  for (const auto& client : fleet.tier("store-clients")) clients.push_back(client->address());
  return clients;
}

}  // namespace

Groups::Groups(asio::io_context& io, Fleet& fleet, const StoreViews& views)
    : fleet_(fleet), views_(views), store_(store_clients(fleet)) {
  for (std::uint32_t group = 1; group <= max_groups; ++group) {
    if (group <= initial_group_count) {
      start(group, Phase::member);
    } else if (fleet_.has_run(group)) {
      start(group, Phase::leaving);
    }
  }

  asio::co_spawn(io, watch(), tcp::rethrow);
  asio::co_spawn(io, send_to_controllers(), tcp::rethrow);
}

bool Groups::add() {
  for (std::uint32_t group = 1; group <= max_groups; ++group) {
    if (groups_.contains(group)) continue;
    start(group, Phase::starting);
    return true;
  }
  return false;
}

bool Groups::remove(const std::string& name) {
  for (auto& [number, group] : groups_) {
    if (group_name(number) != name || group.phase != Phase::member) continue;
    if (members().size() == 1) return false;

    group.phase = Phase::leaving;
    return true;
  }
  return false;
}

nlohmann::json Groups::state() const {
  static const std::map<Phase, std::string> phases = {
      {Phase::starting, "starting"}, {Phase::member, "member"}, {Phase::leaving, "leaving"}};

  nlohmann::json groups = nlohmann::json::array();
  for (const auto& [number, group] : groups_) {
    const nlohmann::json view = view_of(number);
    groups.push_back({{"name", group_name(number)},
                      {"number", number},
                      {"phase", phases.at(group.phase)},
                      {"hasLeader", is_leader(view)},
                      {"held", view.is_null() ? nlohmann::json::object() : view.at("held")}});
  }

  return {{"groups", groups},
          {"shardCount", shard_count},
          {"maxGroups", max_groups},
          {"areMovesOver", is_migration_done()}};
}

void Groups::start(std::uint32_t group, Phase phase) {
  groups_[group] = {.phase = phase};
  fleet_.start_group(group);
}

asio::awaitable<void> Groups::watch() {
  for (;;) {
    admit_new_groups();
    stop_old_groups();
    co_await wait_for(poll_interval);
  }
}

/// We wait for a stable leader before admitting a group, because shards would be unavailable while
/// moving to a group that is not ready.
void Groups::admit_new_groups() {
  for (auto& [number, group] : groups_) {
    if (!is_leader(view_of(number))) group.has_leader_since = Clock::now();
    const bool is_ready = Clock::now() - group.has_leader_since >= connect_time;
    if (group.phase == Phase::starting && is_ready) group.phase = Phase::member;
  }
}

void Groups::stop_old_groups() {
  if (!is_migration_done()) last_migration_ = Clock::now();
  if (Clock::now() - last_migration_ < linger_time) return;

  std::erase_if(groups_, [this](const auto& entry) {
    const auto& [number, group] = entry;
    if (group.phase != Phase::leaving) return false;
    for (const auto& server : fleet_.tier(group_name(number))) fleet_.remove(server);
    return true;
  });
}

/// Sends one membership change at a time, which is safe to retry because changes are idempotent.
asio::awaitable<void> Groups::send_to_controllers() {
  for (;;) {
    co_await wait_for(poll_interval);
    const std::set<std::uint32_t> desired = members();
    if (desired == confirmed_) continue;

    std::vector<StoreClient::Command> commands = {{"GROUPS"}};
    for (const std::uint32_t group : desired) commands[0].push_back(std::to_string(group));

    confirmed_.clear();
    try {
      co_await store_.execute(commands);
      confirmed_ = desired;
    } catch (const std::runtime_error&) {
      continue;  // retry silently, since the dashboard already shows that the store is down
    }
  }
}

std::set<std::uint32_t> Groups::members() const {
  std::set<std::uint32_t> numbers;
  for (const auto& [number, group] : groups_) {
    if (group.phase == Phase::member) numbers.insert(number);
  }
  return numbers;
}

/// Returns the view of the leader or else the most up-to-date replica, or null if none responds.
nlohmann::json Groups::view_of(std::uint32_t group) const {
  const auto rank = [](const nlohmann::json& view) {
    return std::pair(is_leader(view), view.at("applied").get<std::uint64_t>());
  };

  nlohmann::json best;
  for (const auto& server : fleet_.tier(group_name(group))) {
    const nlohmann::json view = views_.of(server->name);
    if (!view.is_null() && (best.is_null() || rank(view) > rank(best))) best = view;
  }
  return best;
}

/// Whether the members serve all shards, every member holds at least one, and no old copy remains.
/// We consult only leaders, because a replica that has just restarted reports stale state.
bool Groups::is_migration_done() const {
  std::set<std::string> served;
  for (const auto& [number, group] : groups_) {
    if (group.phase == Phase::starting) continue;

    const nlohmann::json view = view_of(number);
    if (!is_leader(view) || view.at("held").empty() != (group.phase == Phase::leaving))
      return false;

    for (const auto& [shard, held] : view.at("held").items()) {
      if (!held.at("serves").get<bool>() || !served.insert(shard).second) return false;
    }
  }

  return served.size() == shard_count && members() == confirmed_;
}

}  // namespace octet::service::app
