#include "bench/stage8/running_service.h"

#include <fmt/format.h>

#include <chrono>
#include <stdexcept>

#include "bench/interrupt.h"
#include "bench/leader.h"
#include "bench/stage8/load.h"
#include "runtime/http/client.h"
#include "runtime/process/ports.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/fleet/ports.h"

namespace octet::bench {

using namespace std::chrono_literals;
namespace ports = service::app::ports;

RunningService::RunningService(asio::io_context& io, const Stage8& options)
    : io_(io), data_(options.folder), ports_(free_ports(2)) {
  if (!is_free(ports::lock)) {
    throw std::runtime_error("this machine already runs the service; stop ./lab up 8 first");
  }

  processes_.start(
      "the service",
      {options.service, "--kv-node", options.kv_node, "--kv-gateway", options.kv_gateway, "--data",
       data_.path(), "--port", std::to_string(port()), "--dashboard", std::to_string(ports_[1])});
  processes_.wait_for(port());

  // Several requests for each section give every server a chance to start and fill its cache.
  constexpr std::uint32_t warm_up_requests = 40;
  for (std::uint32_t i = 0; i < warm_up_requests; ++i) {
    send_with_retries({.target = fmt::format("/seats?section={}", i % 8)});
  }
}

http::Response RunningService::send_with_retries(std::uint16_t port, const http::Request& request) {
  http::Client client(io_, net::loopback(port));
  for (const auto deadline = Clock::now() + 30s; Clock::now() < deadline; io_.run_for(100ms)) {
    stop_if_interrupted();
    const auto response = service::app::block_on(io_, client.ask(request, 5s));
    if (response && is_useful(*response)) return *response;
  }
  throw std::runtime_error(
      "the service gave no useful response within 30 s; run ./lab up 8 to see why");
}

void RunningService::press(const std::string& button, const std::vector<std::string>& servers) {
  for (const std::string& server : servers) {
    send_with_retries(ports_[1],
                      {.method = "POST", .target = fmt::format("/{}/{}", button, server)});
  }
}

nlohmann::json RunningService::servers() {
  return nlohmann::json::parse(send_with_retries(ports_[1], {.target = "/state"}).body)
      .at("servers");
}

nlohmann::json RunningService::charges() {
  return nlohmann::json::parse(send_with_retries(ports::providers[1], {.target = "/charges"}).body);
}

std::vector<std::string> RunningService::databases() {
  std::vector<std::string> names = {"database-1", "database-2", "database-3"};
  constexpr std::size_t max_attempts = 3'000;  // 30 seconds
  for (std::size_t attempt = 0; attempt < max_attempts; ++attempt, io_.run_for(10ms)) {
    const std::size_t i = attempt % names.size();
    if (!is_leader(ports::store_controls[static_cast<int>(i) + 1])) continue;
    std::swap(names[0], names[i]);
    return names;
  }
  throw std::runtime_error("the store has no leader");
}

}  // namespace octet::bench
