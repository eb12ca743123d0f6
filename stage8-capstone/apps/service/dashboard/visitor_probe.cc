#include "stage8-capstone/apps/service/dashboard/visitor_probe.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <chrono>
#include <string>
#include <utility>

#include "runtime/http/client.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/dashboard/visitor_address.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/probe_request.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration visit_interval = std::chrono::milliseconds(200);
constexpr Clock::duration unwatched_run_time = std::chrono::seconds(10);

/// Enough for a hash ring to send some to every frontend. Their numbers are beyond the crowd's.
constexpr std::uint32_t identity_count = 256;
constexpr std::uint32_t first_identity = 1000;

/// We avoid section 0, so as not to refresh the cached seat maps that people experiment with.
std::string probed_target() {
  if (!box_office_part.is_written()) return "/";  // the only page that works
  return "/seats?section=" + std::to_string(box_office::sections - 1);
}

}  // namespace

VisitorProbe::VisitorProbe(asio::io_context& io, std::vector<net::Address> entrances)
    : io_(io), entrances_(std::move(entrances)) {
  asio::co_spawn(io, run(), tcp::rethrow);
}

void VisitorProbe::keep_running() {
  if (Clock::now() >= runs_until_) results_.clear();  // they are out of date
  runs_until_ = Clock::now() + unwatched_run_time;
}

std::optional<VisitorProbe::Tally> VisitorProbe::tally() const {
  const auto failures = static_cast<std::size_t>(std::ranges::count(results_, false));
  if (failures == 0 && results_.size() < window) return std::nullopt;
  return Tally{.successes = results_.size() - failures, .failures = failures};
}

asio::awaitable<void> VisitorProbe::run() {
  for (std::uint32_t turn = 0;; ++turn) {
    co_await wait_for(visit_interval);
    if (Clock::now() >= runs_until_) continue;

    asio::co_spawn(io_, visit(first_identity + turn % identity_count), tcp::rethrow);
  }
}

asio::awaitable<void> VisitorProbe::visit(std::uint32_t number) {
  const net::Address& entrance = entrances_.at(number % entrances_.size());
  http::Client browser(io_, entrance, address_of_visitor(number, entrance));
  const http::Request request{.target = probed_target(), .headers = probe_headers(number)};
  const auto response = co_await browser.ask(request, box_office::user_timeout);

  results_.push_back(response && response->status == 200);
  if (results_.size() > window) results_.pop_front();
}

}  // namespace octet::service::app
