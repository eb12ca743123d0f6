#include "stage8-capstone/apps/service/stages/4-raft/store_views.h"

#include <asio/co_spawn.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <asio/read.hpp>
#include <asio/redirect_error.hpp>
#include <chrono>

#include "runtime/net/connect.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

/// A server that hangs must not go on looking like the leader that it once was.
constexpr std::chrono::seconds view_timeout(2);
constexpr std::size_t max_view_bytes = 16 << 20;

/// Reads from a tcp::ViewPort, and returns null unless a whole view arrives.
asio::awaitable<nlohmann::json> fetch_view(net::Address address) {
  auto socket = co_await net::connect(address, view_timeout);
  if (!socket) co_return nullptr;

  std::string text;
  asio::error_code end_of_stream;
  co_await asio::async_read(*socket, asio::dynamic_buffer(text, max_view_bytes),
                            asio::redirect_error(asio::use_awaitable, end_of_stream));

  const auto view = nlohmann::json::parse(text, nullptr, /*allow_exceptions=*/false);
  co_return view.is_object() ? view : nlohmann::json();
}

}  // namespace

StoreViews::StoreViews(asio::io_context& io, const Fleet& fleet) : io_(io), fleet_(fleet) {
  asio::co_spawn(io, watch(), tcp::rethrow);
}

nlohmann::json StoreViews::of(const std::string& server) const {
  const auto probe = probes_.find(server);
  if (probe == probes_.end()) return nullptr;

  const bool is_current =
      probe->second.server->is_running() && probe->second.hall == fleet_.hall_id();
  return is_current ? probe->second.view : nlohmann::json();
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
      if (server->view != 0) asio::co_spawn(io_, poll(server), tcp::rethrow);
    }
    co_await wait_for(std::chrono::milliseconds(200));
  }
}

asio::awaitable<void> StoreViews::poll(std::shared_ptr<Server> server) {
  using asio::experimental::awaitable_operators::operator||;

  Probe& probe = probes_[server->name];
  probe.server = server;
  if (!server->is_running()) probe.view = nullptr;
  if (!server->is_running() || probe.is_waiting) co_return;

  const std::uint64_t hall = fleet_.hall_id();
  const net::Address address{server->host, server->view};
  probe.is_waiting = true;
  const auto first = co_await (fetch_view(address) || wait_for(view_timeout));

  probe.view = first.index() == 0 ? std::get<0>(first) : nlohmann::json();
  probe.hall = hall;
  probe.is_waiting = false;
}

bool is_leader(const nlohmann::json& view) {
  if (view.is_null()) return false;
  return view.contains("leads") ? view.at("leads") == true : view.at("log").at("role") == "leader";
}

}  // namespace octet::service::app
