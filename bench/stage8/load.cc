#include "bench/stage8/load.h"

#include <fmt/format.h>

#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>

#include "bench/interrupt.h"
#include "runtime/tcp/spawn.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t requests_per_purchase = 10;
constexpr int attempts_of_user = 3;

/// Describes a failed request by status and first line of the body, or returns "" on success.
std::string problem_of(const std::optional<http::Response>& response) {
  if (!response) return "no response";
  if (is_useful(*response)) return {};
  return fmt::format("{} {}", response->status,
                     response->body.substr(0, response->body.find('\n')));
}

}  // namespace

Load::Load(asio::io_context& io, std::uint16_t port)
    : io_(io), client_(io, {asio::ip::address_v4::loopback(), port}) {}

void Load::send(std::size_t requests, std::size_t clients) {
  for (std::size_t i = 0; i < clients; ++i) {
    asio::co_spawn(io_, closed_loop(requests), tcp::rethrow);
  }
}

asio::awaitable<void> Load::closed_loop(std::size_t requests) {
  while (next_ < requests) co_await ask(next_request(), Clock::now(), 30s);
}

void Load::send_users(double per_second, Clock::duration duration) {
  std::exponential_distribution<double> gap_us(per_second / 1e6);
  const Clock::time_point end = Clock::now() + duration;
  for (Clock::time_point due = Clock::now(); due < end; due += 1us * std::lround(gap_us(random_))) {
    ++users_;
    asio::co_spawn(io_, visit(due), tcp::rethrow);
  }
}

asio::awaitable<void> Load::visit(Clock::time_point due) {
  const http::Request request = next_request();
  for (int attempt = 0; attempt < attempts_of_user; ++attempt, due += box_office::user_timeout) {
    Timer pause(io_, due);
    co_await pause.async_wait(asio::use_awaitable);
    const RequestRecord record = co_await ask(request, due, box_office::user_timeout);
    if (record.is_served()) break;
  }
  --users_;
}

http::Request Load::next_request() {
  const std::string seats = fmt::format("/seats?section={}", random_() % box_office::sections);
  if (++next_ % requests_per_purchase != 0) return {.target = seats};
  const auto seat = random_() % box_office::seats_per_section;
  return {.method = "PUT", .target = fmt::format("{}&seat={}&customer={}", seats, seat, next_)};
}

asio::awaitable<RequestRecord> Load::ask(http::Request request, Clock::time_point due,
                                         Clock::duration timeout) {
  stop_if_interrupted();
  const bool is_write = request.method == "PUT";
  const auto response = co_await client_.ask(request, timeout);

  if (is_write && response && response->status == 200) {
    confirmed_.insert(nlohmann::json::parse(response->body).at("order").get<std::uint64_t>());
  }

  sent_.push_back({.due = due,
                   .end = Clock::now(),
                   .is_write = is_write,
                   .problem = problem_of(response),
                   .bytes = response ? response->body.size() : 0});
  co_return sent_.back();
}

void print_problems(const std::vector<RequestRecord>& sent) {
  std::map<std::string, int> counts;
  for (const RequestRecord& each : sent) {
    if (each.has_failed()) ++counts[(each.is_write ? "writes: " : "reads: ") + each.problem];
  }
  for (const auto& [problem, count] : counts) fmt::print("{:>6} {}\n", count, problem);
}

}  // namespace octet::bench
