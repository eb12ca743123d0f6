#include "bench/stage8/load.h"

#include <fmt/format.h>

#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <map>
#include <optional>

#include "bench/interrupt.h"
#include "runtime/tcp/spawn.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr Clock::duration timeout = 30s;
constexpr std::size_t requests_per_write = 5;

std::string servers_of(const http::Response& response) {
  for (const auto& [name, value] : response.headers) {
    if (name == "Passed") return value;
  }
  return {};
}

/// Such as "503 no server can take this request".
std::string problem_of(const std::optional<http::Response>& response) {
  if (!response) return "no response";
  if (response->status < 400) return {};
  return fmt::format("{} {}", response->status,
                     response->body.substr(0, response->body.find('\n')));
}

}  // namespace

Load::Load(asio::io_context& io, std::uint16_t port)
    : io_(io), client_(io, {asio::ip::address_v4::loopback(), port}) {}

void Load::send(std::size_t requests, std::size_t clients) {
  for (std::size_t i = 0; i < clients; ++i)
    asio::co_spawn(io_, closed_loop(requests), tcp::rethrow);
}

asio::awaitable<void> Load::closed_loop(std::size_t requests) {
  while (next_ < requests) co_await ask(++next_, Clock::now());
}

void Load::send_open_loop(int per_second, Clock::duration duration) {
  asio::co_spawn(io_, open_loop(Clock::duration(1s) / per_second, Clock::now() + duration),
                 tcp::rethrow);
}

asio::awaitable<void> Load::open_loop(Clock::duration interval, Clock::time_point end) {
  Timer pause(io_);
  for (Clock::time_point due = Clock::now(); due < end; due += interval) {
    pause.expires_at(due);
    co_await pause.async_wait(asio::use_awaitable);
    asio::co_spawn(io_, ask(++next_, due), tcp::rethrow);
  }
}

asio::awaitable<void> Load::ask(std::size_t number, Clock::time_point due) {
  stop_if_interrupted();
  http::Request request{.target = "/notes"};
  const bool is_write = number % requests_per_write == 0;
  if (is_write) {
    request.method = "POST";
    request.body = "note " + std::to_string(number);
  }
  const auto response = co_await client_.ask(request, timeout);
  sent_.push_back({.due = due,
                   .end = Clock::now(),
                   .is_write = is_write,
                   .problem = problem_of(response),
                   .servers = response ? servers_of(*response) : "",
                   .bytes = response ? response->body.size() : 0});
}

void print_problems(const std::vector<RequestRecord>& sent) {
  std::map<std::string, int> counts;
  for (const RequestRecord& each : sent) {
    if (each.has_failed()) ++counts[(each.is_write ? "writes: " : "reads: ") + each.problem];
  }
  for (const auto& [problem, count] : counts) fmt::print("{:>6} {}\n", count, problem);
}

}  // namespace octet::bench
