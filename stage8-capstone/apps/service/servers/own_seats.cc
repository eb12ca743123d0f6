#include "stage8-capstone/apps/service/servers/own_seats.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>
#include <sstream>

#include "runtime/parse.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {
namespace {

/// A provider that hangs delays every returning customer's page by this much.
constexpr Clock::duration ledger_timeout = std::chrono::milliseconds(400);

constexpr std::size_t max_unfinished_orders = 16;
constexpr std::chrono::seconds unfinished_cookie_lifetime = std::chrono::hours(24);

}  // namespace

asio::awaitable<std::optional<PaidSeats>> look_up_payments(http::Client& provider,
                                                           std::uint32_t customer,
                                                           const CallContext& context) {
  const SpanRecord span = context.begin_span("read the ledger", "the payment provider");
  http::Request request{.target = "/charges"};
  std::optional<http::Response> response;
  if (context.inject_headers(request, span)) {
    response = co_await provider.ask(request, ledger_timeout);
  }

  const bool has_failed = !response || response->status != 200;
  context.tracer.finish(span, has_failed);
  if (has_failed) co_return std::nullopt;

  PaidSeats paid;
  const nlohmann::json ledger = nlohmann::json::parse(response->body);
  for (const auto& charge : ledger.items()) {
    const std::uint64_t order = std::stoull(charge.key());
    paid.all.insert(hall_seat_of(order));
    if (customer_of(order) == customer) paid.own.insert(hall_seat_of(order));
  }
  co_return paid;
}

UnfinishedOrders::UnfinishedOrders(const http::Request& request, std::uint32_t hall_key)
    : cookie_name_(fmt::format("unfinished-{}", hall_key)) {
  std::istringstream entries(cookie_value(request.headers, cookie_name_));
  for (std::string entry; std::getline(entries, entry, '.');) {
    if (seats_.size() == max_unfinished_orders) break;

    const auto seat = to_integer<std::uint32_t>(entry);
    if (seat && *seat < seat_count && !std::ranges::contains(seats_, *seat))
      seats_.push_back(*seat);
  }
}

void UnfinishedOrders::note(std::uint32_t seat, unsigned status) {
  has_changed_ = std::erase(seats_, seat) > 0;
  if (status == 200 || status == 409) return;

  if (seats_.size() == max_unfinished_orders) seats_.erase(seats_.begin());
  seats_.push_back(seat);
  has_changed_ = true;
}

void UnfinishedOrders::set_cookie(http::Response& response) const {
  if (!has_changed_) return;
  response.headers.emplace_back(
      "Set-Cookie", fmt::format("{}={}; Max-Age={}; Path=/; HttpOnly; SameSite=Lax", cookie_name_,
                                fmt::join(seats_, "."), unfinished_cookie_lifetime.count()));
}

}  // namespace octet::service::app
