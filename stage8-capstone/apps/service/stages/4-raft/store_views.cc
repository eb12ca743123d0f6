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

nlohmann::json StoreViews::log_of(const std::string& server) const {
  const nlohmann::json view = of(server);
  return view.contains("log") ? view.at("log") : nlohmann::json();
}

std::string StoreViews::role_of(const std::string& server) const {
  const nlohmann::json view = of(server);
  if (view.is_null()) return "";
  if (view.contains("log")) return view.at("log").at("role");
  return is_leader(view) ? "leader" : "follower";
}

bool StoreViews::is_silent(const std::string& server) const {
  return probes_.contains(server) && of(server).is_null();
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

  // A server that hangs must not go on looking like the leader that it once was.
  constexpr Clock::duration view_timeout = std::chrono::seconds(2);
  const bool is_overdue =
      probe.connection->is_waiting() && Clock::now() - probe.asked_at > view_timeout;
  if (!probe.connection->is_up() || server.process.is_paused || is_overdue) probe.view = nullptr;
  if (probe.connection->is_waiting()) return;

  probe.asked_at = Clock::now();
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
