#include "stage8-capstone/apps/service/dashboard/crowd.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/detached.hpp>
#include <chrono>
#include <map>

#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

// The application servers can handle 160 requests per second (topology.cc).
const std::map<std::string, int> requests_per_second = {
    {"none", 0}, {"steady", 90}, {"spike", 320}};

/// The visitors take turns, so that none sends more than one request per second even in a spike.
constexpr std::uint32_t visitor_count = 400;
constexpr unsigned requests_per_order = 20;

/// A proxy tells visitors apart by their addresses, of which Linux's loopback has millions.
std::optional<asio::ip::address> address_of_visitor(std::uint32_t number,
                                                    const net::Address& entrance) {
  if (entrance.host != net::Address().host) return std::nullopt;

  const auto first = asio::ip::make_address_v4("127.1.0.1");
  return asio::ip::address_v4(first.to_uint() + number);
}

/// Hearing that a seat is taken is useful, too.
bool is_useful(const std::optional<http::Response>& response) {
  return response && (response->status == 200 || response->status == 409);
}

}  // namespace

Crowd::Crowd(asio::io_context& io, std::vector<net::Address> entrances) : io_(io) {
  for (std::uint32_t number = 0; number < visitor_count; ++number) {
    // As with round-robin DNS, successive visitors receive the addresses in different orders.
    std::ranges::rotate(entrances, entrances.begin() + 1);
    visitors_.push_back({FailoverClient(io, entrances, address_of_visitor(number, entrances[0]))});
  }
  asio::co_spawn(io, arrive(), asio::detached);
}

bool Crowd::set_size(const std::string& size) {
  if (!requests_per_second.contains(size)) return false;
  size_ = size;
  return true;
}

void Crowd::remember_frontends() {
  for (Visitor& visitor : visitors_) {
    visitor.remembered = visitor.frontend;
    visitor.has_returned = false;
  }
}

Crowd::Moves Crowd::moves() const {
  Moves moves;
  for (const Visitor& visitor : visitors_) {
    if (!visitor.has_returned || visitor.remembered.empty()) continue;
    ++moves.returned;
    if (visitor.frontend != visitor.remembered) ++moves.moved;
  }
  return moves;
}

asio::awaitable<void> Crowd::arrive() {
  constexpr Clock::duration idle_interval = 100ms;
  constexpr Clock::duration max_backlog = 100ms;

  std::size_t turn = 0;
  for (Clock::time_point next = Clock::now();;) {
    const int rate = requests_per_second.at(size_);
    if (rate > 0) asio::co_spawn(io_, visit(turn++ % visitor_count), asio::detached);

    // We make up for a late timer, but not for a long suspension of the process.
    next = std::max(next, Clock::now() - max_backlog);
    next += rate > 0 ? Clock::duration(1s) / rate : idle_interval;
    co_await wait_for(next - Clock::now());
  }
}

asio::awaitable<void> Crowd::visit(std::size_t number) {
  Visitor& visitor = visitors_[number];
  const http::Request request = next_request(number);

  const Clock::time_point begin = Clock::now();
  const auto response = co_await visitor.browser.ask(request, box_office::user_timeout);
  requests_.add(Clock::now() - begin, /*has_failed=*/!is_useful(response));

  // The first server in the header is the frontend, unless the balancer has responded by itself.
  const std::string servers = response ? passed_header(*response) : "";
  if (servers.empty()) co_return;
  visitor.frontend = servers.substr(0, servers.find(','));
  visitor.has_returned = true;
}

http::Request Crowd::next_request(std::size_t visitor) {
  http::Request request{.headers = {{"Client", fmt::format("visitor-{}", visitor)}}};
  if (!box_office_part.is_written()) return request;  // only the front page works

  // Section 0 is left for people, so that they can always find a seat.
  request.target = fmt::format("/seats?section={}", 1 + random_() % (box_office::sections - 1));
  if (random_() % requests_per_order != 0) return request;

  const auto seat = random_() % box_office::seats_per_section;
  const auto customer = 1 + random_() % (UINT32_MAX - 1);
  request.method = "PUT";
  request.target += fmt::format("&seat={}&customer={}", seat, customer);
  return request;
}

}  // namespace octet::service::app
