#include "stage8-capstone/apps/service/tests/running_service.h"

#include <fmt/format.h>

#include <chrono>
#include <csignal>
#include <fstream>
#include <stdexcept>

#include "runtime/http/client.h"
#include "runtime/process/ports.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/fleet/ports.h"

namespace octet::service::app {
namespace {

constexpr std::chrono::minutes wait_timeout(3);  // only to end a test that hangs
constexpr std::chrono::milliseconds poll_interval(100);

}  // namespace

RunningService::RunningService(const Programs& programs) {
  // The processes of the previous test can outlive their supervisor by a moment.
  wait_until("no other ./lab up 8 is running", [] { return is_free(ports::lock); });

  const std::vector<std::uint16_t> ports = free_ports(2);
  shop_port_ = ports[0];
  dashboard_port_ = ports[1];

  const Pieces& pieces = programs.pieces;
  processes_.start(
      "the service",
      {"env", fmt::format("OCTET_VARIANT={}", programs.mutant),
       "OCTET_COLLECTOR=" + pieces.collector, "OCTET_MEMBERSHIP=" + pieces.membership,
       "OCTET_BOOKS=" + pieces.books, "OCTET_AUDIENCE=" + pieces.audience, programs.service,
       "--kv-node", programs.kv_node, "--kv-gateway", programs.kv_gateway, "--data", data_.path(),
       "--port", std::to_string(shop_port_), "--dashboard", std::to_string(dashboard_port_),
       "--seconds=15", "--seed=1"});

  for (const char* const frontend : {"frontend-1", "frontend-2", "frontend-3"}) {
    wait_until("all frontends get requests",
               [&] { return server(frontend).at("numbers").value("usable", 0) == 1; });
  }
}

void RunningService::wait_until(const std::string& goal, const std::function<bool()>& is_reached) {
  const Clock::time_point deadline = Clock::now() + wait_timeout;
  while (!is_reached()) {
    processes_.check();
    if (Clock::now() > deadline) throw std::runtime_error("timed out waiting until " + goal);
    io_.run_for(poll_interval);
  }
}

void RunningService::click(const std::string& action) {
  const auto response = ask(dashboard_port_, {.method = "POST", .target = action});
  if (response && response->status != 200) {
    throw std::runtime_error("the dashboard has rejected " + action);
  }
}

/// The supervisor starts its dashboard before any server.
void RunningService::kill_dashboard() {
  std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", processes_.pid("the service")));
  pid_t dashboard = 0;
  if (!(children >> dashboard)) throw std::runtime_error("the supervisor has no dashboard");
  kill(dashboard, SIGKILL);
}

nlohmann::json RunningService::state() {
  return nlohmann::json::parse(page("/state"));
}

std::string RunningService::page(const std::string& target) {
  std::optional<http::Response> response;
  wait_until("the dashboard responds", [&] {
    response = ask(dashboard_port_, {.target = target});
    return response.has_value();
  });
  return response->body;
}

nlohmann::json RunningService::server(const std::string& name) {
  const nlohmann::json servers = state().at("servers");
  for (const nlohmann::json& each : servers) {
    if (each.at("name") == name) return each;
  }
  throw std::runtime_error("the dashboard doesn't list " + name);
}

std::optional<http::Response> RunningService::visit(const http::Request& request,
                                                    std::uint32_t visitor) {
  return ask(shop_port_, request, visitor);
}

std::optional<http::Response> RunningService::ask_frontend(int number,
                                                           const http::Request& request) {
  return ask(ports::frontends[number], request);
}

int RunningService::buy_seat() {
  const int seat = sold_seats_++;
  const http::Request order{.method = "PUT",
                            .target = fmt::format("/seats?section=0&seat={}&customer=1", seat)};

  wait_until("a purchase is confirmed", [&] {
    const auto response = visit(order);
    return response && response->status == 200;
  });
  return seat;
}

nlohmann::json RunningService::close_books(const std::function<void()>& meanwhile) {
  const auto is_running = [&] { return state().at("books").at("isRunning").get<bool>(); };
  click("/books/close");

  wait_until("the job has workers",
             [&] { return state().at("books").at("progress").size() > 1 || !is_running(); });
  meanwhile();

  wait_until("the job is over", [&] { return !is_running(); });
  return state().at("books");
}

std::optional<http::Response> RunningService::ask(std::uint16_t port, const http::Request& request,
                                                  std::uint32_t visitor) {
  const asio::ip::address_v4 source(asio::ip::address_v4::loopback().to_uint() + visitor);
  http::Client client(io_, net::loopback(port), source);
  return block_on(io_, client.ask(request, wait_timeout));
}

}  // namespace octet::service::app
