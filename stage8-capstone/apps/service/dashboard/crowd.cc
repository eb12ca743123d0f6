#include "stage8-capstone/apps/service/dashboard/crowd.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/detached.hpp>
#include <chrono>
#include <map>

#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/dashboard/visitor_address.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

// The application servers can handle 160 requests per second (topology.cc).
const std::map<std::string, int> requests_per_second = {
    {"none", 0}, {"browsing", 30}, {"steady", 90}, {"spike", 320}};

/// The visitors take turns, so that none sends more than one request per second even in a spike.
constexpr std::uint32_t visitor_count = 400;
constexpr unsigned requests_per_order = 20;

/// More than an opening night has.
constexpr std::size_t max_answers = 4096;

std::string name_of_visitor(std::size_t number) {
  return fmt::format("visitor-{}", number);
}

/// Our stand-in proxy hashes a visitor's name, whereas the proxy of part 8d hashes her address.
std::string key_of_visitor(std::size_t number, const std::optional<asio::ip::address>& address) {
  return proxy_part.is_written() && address ? address->to_string() : name_of_visitor(number);
}

/// Hearing that a seat is taken is useful, too.
bool is_useful(unsigned status) {
  return status == 200 || status == 409;
}

/// Section 0 is left for people, so that they can always find a seat.
std::uint32_t random_section(std::mt19937& random) {
  return 1 + static_cast<std::uint32_t>(random() % (box_office::sections - 1));
}

}  // namespace

Crowd::Crowd(asio::io_context& io, std::vector<net::Address> entrances) : io_(io) {
  for (std::uint32_t number = 0; number < visitor_count; ++number) {
    // As with round-robin DNS, successive visitors receive the addresses in different orders.
    std::ranges::rotate(entrances, entrances.begin() + 1);
    const std::optional<asio::ip::address> address = address_of_visitor(number, entrances[0]);
    visitors_.push_back({FailoverClient(io, entrances, address), key_of_visitor(number, address)});
  }
  asio::co_spawn(io, arrive(), asio::detached);
}

bool Crowd::set_size(const std::string& size) {
  if (!requests_per_second.contains(size)) return false;
  size_ = size;
  return true;
}

asio::awaitable<bool> Crowd::browse() {
  http::Request request;  // without a box office, only the front page works
  if (box_office_part.is_written()) {
    request.target = fmt::format("/seats?section={}", random_section(random_));
  }
  co_return is_useful(co_await send(request));
}

asio::awaitable<bool> Crowd::buy(std::uint64_t order) {
  const http::Request request{
      .method = "PUT",
      .target = fmt::format("/seats?section={}&seat={}&customer={}", section_of(order),
                            seat_of(order), customer_of(order))};

  const std::uint64_t epoch = epoch_;
  const unsigned status = co_await send(request);
  if (epoch != epoch_) co_return false;

  if (status == 200) answers_[order].is_confirmed = true;
  if (status == 409 && answers_.size() < max_answers) answers_[order].is_sold_out = true;
  co_return is_useful(status);
}

void Crowd::forget_orders() {
  answers_.clear();
  ++epoch_;
}

void Crowd::remember_frontends() {
  for (Visitor& visitor : visitors_) {
    visitor.remembered = visitor.frontend;
    visitor.has_returned = false;
  }
}

std::vector<Crowd::Placement> Crowd::placements() const {
  if (!is_present()) return {};

  std::vector<Placement> placements;
  for (const Visitor& visitor : visitors_) {
    if (visitor.frontend.empty()) continue;
    placements.push_back({.key = visitor.key,
                          .frontend = visitor.frontend,
                          .before = visitor.has_returned ? visitor.remembered : ""});
  }
  return placements;
}

asio::awaitable<void> Crowd::arrive() {
  constexpr Clock::duration idle_interval = 100ms;
  constexpr Clock::duration max_backlog = 250ms;
  constexpr Clock::duration starvation_memory = 5s;

  for (Clock::time_point next = Clock::now();;) {
    const int rate = requests_per_second.at(size_);
    if (rate == 0) {
      co_await wait_for(idle_interval);
      next = Clock::now();
      continue;
    }

    // We make up for a late timer, but a long backlog would turn into a spike.
    const Clock::time_point now = Clock::now();
    for (; next <= now; next += Clock::duration(1s) / rate) {
      ++turnout_.due;
      if (now - next <= max_backlog) {
        asio::co_spawn(io_, visit(), asio::detached);
      } else {
        ++turnout_.missed;
        starved_until_ = now + starvation_memory;
      }
    }

    co_await wait_for(next - Clock::now());
  }
}

asio::awaitable<bool> Crowd::visit() {
  const bool may_buy = size_ != "browsing" && box_office_part.is_written();
  if (!may_buy || random_() % requests_per_order != 0) return browse();

  const auto customer = 1 + random_() % (max_customer - 1);
  const auto seat = static_cast<std::uint32_t>(random_() % box_office::seats_per_section);
  return buy(order_of(customer, random_section(random_) * box_office::seats_per_section + seat));
}

/// Returns the response's status, or 0 if there was none in time.
asio::awaitable<unsigned> Crowd::send(http::Request request) {
  const std::size_t number = turn_++ % visitor_count;
  Visitor& visitor = visitors_[number];
  request.headers.emplace_back("Client", name_of_visitor(number));

  const Clock::time_point begin = Clock::now();
  const auto response = co_await visitor.browser.ask(request, box_office::user_timeout);
  const unsigned status = response ? response->status : 0;
  requests_.add(Clock::now() - begin, /*has_failed=*/!is_useful(status));

  // The first server in the header is the frontend, unless the balancer has responded by itself.
  const std::string servers = response ? passed_header(*response) : "";
  visitor.frontend = servers.substr(0, servers.find(','));
  visitor.has_returned = true;
  co_return status;
}

}  // namespace octet::service::app
