#include "stage8-capstone/apps/service/opening-night/nemesis.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>

#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app::night {
namespace {

constexpr Clock::duration command_timeout = std::chrono::seconds(2);
constexpr Clock::duration command_poll_interval = std::chrono::milliseconds(10);

}  // namespace

asio::awaitable<void> Nemesis::run(std::vector<Fault> plan, Clock::time_point start,
                                   OnFault on_fault) {
  for (const Fault& fault : plan) {
    co_await wait_for(start + fault.begin - Clock::now());
    const Fleet::Servers victims = choose_victims(fault);
    const std::string description = co_await inject(fault, victims);
    if (!description.empty()) on_fault(fault, description);

    co_await wait_for(start + fault.end - Clock::now());
    for (const auto& victim : victims) co_await heal(fault, *victim);
  }
}

void Nemesis::revive_all() {
  fleet_.refresh();
  for (const auto& server : fleet_.servers()) {
    if (!server->is_up()) fleet_.apply_action("start", server->name);
    if (server->process.is_paused) fleet_.apply_action("resume", server->name);
    if (server->process.is_isolated) fleet_.apply_action("reconnect", server->name);
  }
}

void Nemesis::crash_everything() {
  for (const char* const action : {"kill", "start"}) {
    for (const char* const tier : {"database", "store-clients", "servers", "gateways"}) {
      for (const auto& server : fleet_.tier(tier)) fleet_.apply_action(action, server->name);
    }
  }
}

/// While we know of no leader, a random replica takes its place.
Fleet::Servers Nemesis::choose_victims(const Fault& fault) const {
  Fleet::Servers servers = fleet_.tier(fault.tier);
  if (fault.victims == Victims::all || servers.empty()) return servers;

  std::ranges::rotate(servers, servers.begin() + std::ptrdiff_t(fault.choice % servers.size()));
  if (fault.victims != Victims::one) {
    std::ranges::stable_partition(
        servers, [this](const auto& server) { return views_.role_of(server->name) == "leader"; });
  }

  servers.resize(fault.victims == Victims::majority ? servers.size() / 2 + 1 : 1);
  return servers;
}

std::string Nemesis::describe(const Fleet::Servers& victims) const {
  std::string names;
  for (const auto& victim : victims) {
    if (!names.empty()) names += victim == victims.back() ? " and " : ", ";
    names += victim->name;
    if (views_.role_of(victim->name) == "leader") names += " (the leader)";
  }
  return names;
}

/// Returns a description of the fault, or an empty string if it had no effect.
asio::awaitable<std::string> Nemesis::inject(const Fault& fault, const Fleet::Servers& victims) {
  if (std::ranges::none_of(victims, &Server::is_running)) co_return "";
  if (fault.harm == Harm::partition || fault.harm == Harm::cut_link) {
    co_return co_await cut_links(fault, *victims.front());
  }

  const bool is_kill = fault.harm == Harm::kill;
  const std::string description = (is_kill ? "killed " : "paused ") + describe(victims);
  for (const auto& victim : victims) fleet_.apply_action(is_kill ? "kill" : "pause", victim->name);
  co_return description;
}

asio::awaitable<std::string> Nemesis::cut_links(const Fault& fault, Server& victim) {
  // In a network of namespaces, the control ports are out of reach, but the router can drop
  // packets.
  if (fleet_.config().has_netns) {
    fleet_.apply_action("isolate", victim.name);
    co_return "cut " + victim.name + " off from the network";
  }

  const Fleet::Servers replicas = fleet_.tier(fault.tier);
  Fleet::Servers lost_peers;
  std::string name;
  for (std::size_t id = 1; id <= replicas.size(); ++id) {
    const std::shared_ptr<Server>& replica = replicas[id - 1];
    if (replica.get() == &victim) {
      name = describe(Fleet::Servers(1, replica));
      continue;
    }

    const bool is_wanted = fault.harm == Harm::partition || lost_peers.empty();
    if (is_wanted && co_await command(victim, fmt::format("cut {}", id))) {
      lost_peers.push_back(replica);
    }
  }

  if (lost_peers.empty()) co_return "";
  co_return fmt::format("cut {} off from {}", name, describe(lost_peers));
}

asio::awaitable<void> Nemesis::heal(const Fault& fault, Server& victim) {
  if (fault.harm == Harm::kill) {
    fleet_.apply_action("start", victim.name);
  } else if (fault.harm == Harm::pause) {
    fleet_.apply_action("resume", victim.name);
  } else if (fleet_.config().has_netns) {
    fleet_.apply_action("reconnect", victim.name);
  } else if (!co_await command(victim, "heal")) {
    // A replica forgets its cut links when it restarts.
    fleet_.apply_action("kill", victim.name);
    fleet_.apply_action("start", victim.name);
  }
}

/// Sends a line to a replica's control port, and returns whether it has been carried out.
asio::awaitable<bool> Nemesis::command(const Server& replica, std::string line) {
  tcp::ControlConnection& control =
      controls_.try_emplace(replica.name, io_, loopback(replica.node_control), [] {}).first->second;

  const auto is_done = std::make_shared<bool>(false);
  const Clock::time_point deadline = Clock::now() + command_timeout;
  while (!*is_done && Clock::now() < deadline) {
    if (control.is_up() && !control.is_waiting()) {
      control.ask(line, [is_done](std::string_view reply) { *is_done = reply == "ok"; });
    }
    co_await wait_for(command_poll_interval);
  }
  co_return *is_done;
}

}  // namespace octet::service::app::night
