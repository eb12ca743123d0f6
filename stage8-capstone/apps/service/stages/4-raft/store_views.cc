#include "stage8-capstone/apps/service/stages/4-raft/store_views.h"

#include <asio/co_spawn.hpp>
#include <chrono>

#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {

StoreViews::StoreViews(asio::io_context& io, const Fleet& fleet) : io_(io), fleet_(fleet) {
  asio::co_spawn(io, watch(), tcp::rethrow);
}

nlohmann::json StoreViews::of(const std::string& server) const {
  const auto probe = probes_.find(server);
  const bool is_known = probe != probes_.end() && probe->second.connection->is_up();
  return is_known ? probe->second.view : nlohmann::json();
}

std::string StoreViews::role_of(const std::string& server) const {
  const nlohmann::json view = of(server);
  if (view.is_null()) return "";
  return is_leader(view) ? "leader" : "follower";
}

asio::awaitable<void> StoreViews::watch() {
  for (;;) {
    for (const auto& server : fleet_.servers()) {
      if (server->view != 0 && is_loopback(server->address())) poll(*server);
    }
    co_await wait_for(std::chrono::milliseconds(200));
  }
}

void StoreViews::poll(const Server& server) {
  Probe& probe = probes_[server.name];
  if (!probe.connection) {
    probe.connection = std::make_unique<tcp::ControlConnection>(io_, loopback(server.view), [] {});
  }

  if (!probe.connection->is_up() || server.process.is_paused) probe.view = nullptr;
  if (probe.connection->is_waiting()) return;

  probe.connection->ask("view", [&probe](std::string_view view) {
    probe.view = nlohmann::json::parse(view, nullptr, /*allow_exceptions=*/false);
    if (!probe.view.is_object()) probe.view = nullptr;
  });
}

bool is_leader(const nlohmann::json& view) {
  if (view.is_null()) return false;
  return view.contains("leads") ? view.at("leads") == true : view.at("log").at("role") == "leader";
}

}  // namespace octet::service::app
