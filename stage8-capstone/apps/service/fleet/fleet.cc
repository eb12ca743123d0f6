#include "stage8-capstone/apps/service/fleet/fleet.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <cstdlib>
#include <iterator>
#include <nlohmann/json.hpp>
#include <random>
#include <ranges>
#include <utility>

#include "runtime/codec/bytes.h"
#include "runtime/storage/append_log.h"
#include "stage8-capstone/apps/demo/algorithms.h"
#include "stage8-capstone/apps/service/fleet/data_folder.h"
#include "stage8-capstone/apps/service/sidecar/packets.h"

namespace octet::service::app {
namespace {

constexpr int max_frontends = 6;  // more do not fit on the dashboard
constexpr int delay_ms = 200;     // added by the "slow" action

// The stages whose code runs inside other stages' servers, which can do without it.
constexpr int clock_stage = 2;
constexpr int ring_stage = 3;

}  // namespace

Fleet::Fleet(asio::io_context& io, const FleetConfig& config)
    : io_(io), config_(config), hall_id_(std::random_device()()) {
  ask_supervisor({});
  was_running_ = !processes_.empty();

  if (config_.is_night_only) choose_empty_night_hall();
  for (const Server& server : plan_servers()) {
    const bool was_removed = was_running_ && !processes_.contains(server.name);
    if (!was_removed) add(server);
  }
  for (int i = 1; i <= max_frontends; ++i) {
    const Server server = frontend_server(config_, i);
    if (processes_.contains(server.name) && !find(server.name)) add(server);
  }

  const bool finds_night = was_running_ && std::ranges::any_of(std::views::values(processes_),
                                                               &ProcessState::is_for_night);
  if (finds_night) end_night();
}

bool Fleet::has_seen_all() const {
  return config_.starts_servers || std::ranges::all_of(servers_, &Server::is_probed);
}

void Fleet::refresh() {
  ask_supervisor({});

  for (const auto& server : servers_) {
    const std::optional<int> stage = server->process.crashed_stage();
    if (!stage) continue;
    crashes_[*stage] = server->process.failure;

    const bool avoids_ring =
        stage == ring_stage && set_algorithm(server->name, "least-connections");
    if (avoids_ring || stage == clock_stage) start(*server);
  }
}

std::string Fleet::crash_in(int stage) const {
  const auto crash = crashes_.find(stage);
  return crash == crashes_.end() ? "" : crash->second;
}

std::string Fleet::name_at(const std::string& address) const {
  for (const auto& server : servers_) {
    if (to_string(server->address()) == address) return server->name;
  }
  return address;
}

Fleet::Servers Fleet::tier(const std::string& name) const {
  Servers all;
  std::ranges::copy_if(servers_, std::back_inserter(all),
                       [&](const auto& server) { return server->tier == name; });
  return all;
}

Fleet::Servers Fleet::balancers_of(const std::string& tier) const {
  Servers all;
  std::ranges::copy_if(servers_, std::back_inserter(all),
                       [&](const auto& server) { return server->upstream_tier == tier; });
  return all;
}

std::vector<net::Address> Fleet::entrances() const {
  std::vector<net::Address> addresses;
  for (const auto& balancer : balancers_of("frontends")) {
    if (!std::ranges::contains(addresses, balancer->address()))
      addresses.push_back(balancer->address());
  }
  return addresses;
}

bool Fleet::apply_action(const std::string& action, const std::string& name) {
  static const std::map<std::string, ProcessAction> signals = {{"kill", ProcessAction::kill},
                                                               {"pause", ProcessAction::pause},
                                                               {"resume", ProcessAction::resume}};
  static const std::map<std::string, ProcessAction> cuts = {
      {"isolate", ProcessAction::isolate}, {"reconnect", ProcessAction::reconnect}};

  const std::shared_ptr<Server> server = find(name);
  if (!server) return false;
  if (server->change_setting(action)) {
    remember_settings(*server);
    return true;
  }
  if (!config_.starts_servers) return false;

  if (action == "start") {
    start(*server);
  } else if (action == "remove" && server->tier == "frontends") {
    server->is_drained = server->is_leaving = true;
    remember_settings(*server);
  } else if (signals.contains(action)) {
    ask_supervisor({.action = signals.at(action), .server = name});
  } else if (cuts.contains(action) && config_.has_netns) {
    ask_supervisor({.action = cuts.at(action), .server = name});
  } else {
    return false;
  }
  return true;
}

bool Fleet::set_algorithm(const std::string& balancer, const std::string& algorithm) {
  const std::shared_ptr<Server> server = find(balancer);
  if (!server || !server->is_balancer() || !algorithms().contains(algorithm)) return false;

  for (const auto& twin : balancers_of(server->upstream_tier)) {
    twin->algorithm = algorithm;
    remember_settings(*twin);
  }
  return true;
}

/// Assigns the first unused name to the new frontend.
bool Fleet::scale_up(const std::string& tier) {
  if (!config_.starts_servers || tier != "frontends") return false;

  for (int i = 1; i <= max_frontends; ++i) {
    Server server = frontend_server(config_, i);
    if (find(server.name)) continue;

    server.is_new = true;
    add(std::move(server));
    return true;
  }
  return false;
}

void Fleet::start_group(std::uint32_t group) {
  for (const Server& server : replicas_of(config_, group)) add(server);
}

bool Fleet::has_run(std::uint32_t group) const {
  const auto has_records = [&](const Server& server) { return exists(config_.data / server.name); };
  return std::ranges::any_of(replicas_of(config_, group), has_records);
}

void Fleet::retire(const std::shared_ptr<Server>& server) {
  if (server->is_up()) {
    ask_supervisor({.action = ProcessAction::stop, .server = server->name});
  } else {
    remove(server);
  }
}

void Fleet::remove(const std::shared_ptr<Server>& server) {
  ask_supervisor({.action = ProcessAction::remove, .server = server->name});
  std::erase(servers_, server);
}

void Fleet::restart_without_data() {
  kill_all();
  forget_hall_key(config_.data);
  for (const auto& server : servers_) remove_all(config_.data / server->name);
  remove_all(config_.logs());
  AppendLog::erase(config_.ledger());
  start_all();
}

void Fleet::begin_night() {
  kill_all();
  choose_empty_night_hall();
  start_all();
}

void Fleet::end_night() {
  kill_all();
  is_night_ = false;
  start_all();
}

std::string Fleet::settings_for(const Server& server) const {
  nlohmann::json settings;
  if (server.is_balancer()) {
    settings = {{"algorithm", server.algorithm}, {"weights", nlohmann::json::object()}};
    for (const auto& upstream : upstreams_of(server)) {
      if (upstream->is_new) continue;
      settings["weights"][to_string(upstream->address())] = upstream->is_drained ? 0 : 1;
    }
    return settings.dump();
  }

  settings["delay_ms"] = server.is_slow ? delay_ms : 0;
  if (server.tier == "frontends") {
    settings["is_night"] = is_night_;
    settings["is_partitioned"] = server.is_partitioned;
    for (const auto& peer : tier("frontends")) {
      settings["peers"].push_back(to_string(peer->control_address()));
    }
  }
  return settings.dump();
}

std::shared_ptr<Server> Fleet::find(const std::string& name) const {
  const auto server = std::ranges::find(servers_, name, &Server::name);
  return server == servers_.end() ? nullptr : *server;
}

void Fleet::add(Server server) {
  server.host = config_.host_of(server.name);
  const auto added = servers_.emplace_back(std::make_shared<Server>(std::move(server)));

  if (!config_.starts_servers) {
    asio::co_spawn(io_, probe(added), asio::detached);
  } else if (processes_.contains(added->name)) {
    added->process = processes_.at(added->name);
    if (added->process.settings) added->restore(*added->process.settings);
  } else {
    start(*added);
  }
}

void Fleet::start(Server& server) {
  Servers upstreams = upstreams_of(server);
  std::erase_if(upstreams, [](const auto& each) { return each->is_drained || each->is_new; });

  std::vector<net::Address> addresses;
  for (const auto& upstream : upstreams) addresses.push_back(upstream->address());

  std::vector<std::string> command = full_command(server, addresses);
  if (server.keeps_log && crashes_.contains(clock_stage)) command.emplace_back("--no-clock");
  if (server.tier == "frontends") {
    command.push_back("--hall=" + std::to_string(hall_key_in(hall_folder())));
  }

  server.settings.clear();
  server.settings_error.clear();
  ask_supervisor({.action = ProcessAction::start,
                  .server = server.name,
                  .command = command,
                  .is_for_night = is_night_});
}

void Fleet::remember_settings(const Server& server) {
  ask_supervisor({.action = ProcessAction::remember,
                  .server = server.name,
                  .settings = server.operator_settings()});
}

std::filesystem::path Fleet::hall_folder() const {
  return is_night_ ? config_.night() : config_.data;
}

void Fleet::choose_empty_night_hall() {
  remove_all(config_.night());
  create_directories(config_.night());
  is_night_ = true;
}

/// Returns the initial servers, with commands that point to the current hall.
std::vector<Server> Fleet::plan_servers() const {
  FleetConfig hall = config_;
  hall.data = hall_folder();
  return initial_servers(hall);
}

void Fleet::kill_all() {
  for (const auto& server : servers_) apply_action("kill", server->name);
  ++hall_id_;
}

void Fleet::start_all() {
  // Only frontends can have been added, and they keep no data.
  for (const Server& planned : plan_servers()) {
    if (const std::shared_ptr<Server> server = find(planned.name))
      server->command = planned.command;
  }

  for (const auto& server : servers_) {
    for (const char* const action : {"fast", "heal", "undrain", "reconnect", "start"}) {
      apply_action(action, server->name);
    }
  }
}

/// Blocking is fine, because the supervisor does nothing else and responds immediately.
void Fleet::ask_supervisor(const ProcessRequest& request) {
  if (!config_.starts_servers) return;

  send_packet(supervisor_socket, encode(request));
  const std::optional<Bytes> reply = receive_packet(supervisor_socket);
  if (!reply) std::_Exit(0);  // the whole service is shutting down

  processes_.clear();
  decode(*reply, processes_);
  for (const auto& server : servers_) {
    if (processes_.contains(server->name)) server->process = processes_.at(server->name);
  }
}

}  // namespace octet::service::app
