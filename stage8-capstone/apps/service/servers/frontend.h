#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/electives/caching/response_cache.h"
#include "stage8-capstone/apps/service/electives/sessions/visitors.h"
#include "stage8-capstone/apps/service/servers/seat_page.h"
#include "stage8-capstone/apps/service/stages/2-clocks/order_log.h"
#include "stage8-capstone/apps/service/stages/7-crdts/audience.h"
#include "stage8-capstone/apps/service/web/call_context.h"
#include "stage8-capstone/apps/service/web/failover_client.h"

namespace octet::service::app {

struct FrontendOptions {
  std::vector<net::Address> balancers;  // in front of the gateways; at least one
  /// Limits each client to this many requests per second, in bursts of the same size (part 8f). A
  /// rate of 0 means unlimited.
  std::uint32_t max_rate = 0;
  std::string dashboard_url = {};  // where pages link to their traces, or empty for no links
  net::Address payments = {};      // knows which seats are a customer's; unused if the port is 0
  std::uint32_t hall_key = 0;      // keeps a page or cookie from being used in another hall
};

/// A web server that builds pages for browsers from the responses of the gateways. It keeps nothing
/// that the service would miss, apart from views that it hasn't gossiped yet.
///
///     GET /               the first section; caches may add two seconds to its seat map's age
///     GET /?section=3     any section; begins a session (visitors.h)
///     POST /?section=3    buys the seat that the page's form names, and redirects to a
///                         confirmation that can be reloaded without ordering anything
///     /seats              passed on to a gateway, bypassing the caches (gateway_host.h)
class Frontend {
 public:
  Frontend(asio::io_context& io, const FrontendOptions& options, const Caches& caches,
           Audience& audience, OrderLog& log);

  asio::awaitable<http::Response> answer(const http::Request& request, const CallContext& context);

  /// Makes the pages say that the hall is that of an opening night.
  void set_night(bool is_night) { is_night_ = is_night; }

 private:
  bool admits(const http::Request& request);
  asio::awaitable<http::Response> open_page(const http::Request& request,
                                            const CallContext& context);
  asio::awaitable<http::Response> submit_form(const http::Request& request,
                                              const CallContext& context);
  SeatPage begin_page(const http::Request& request) const;
  bool names_another_hall(std::string_view form) const;
  asio::awaitable<http::Response> show_page(SeatPage& page, const http::Request& request,
                                            const CallContext& context);
  void add_view(const http::Request& request, std::uint32_t section);
  asio::awaitable<void> load_payments(SeatPage& page, const CallContext& context);
  asio::awaitable<void> buy(SeatPage& page, std::uint32_t seat, const CallContext& context);
  asio::awaitable<unsigned> load_seat_map(SeatPage& page, const CallContext& context);
  asio::awaitable<http::Response> pass_on(const http::Request& request, const CallContext& context);
  asio::awaitable<http::Response> place_order(const http::Request& request,
                                              const CallContext& context);
  asio::awaitable<http::Response> call_gateway(const http::Request& request,
                                               const CallContext& context);

  FrontendOptions options_;
  FailoverClient gateways_;
  http::Client provider_;
  const Caches& caches_;
  Audience& audience_;
  OrderLog& log_;
  ResponseCache local_cache_;
  Visitors visitors_;
  std::unique_ptr<AnyRateLimiter> limiter_;  // null if rate limiting is disabled
  bool is_night_ = false;
};

}  // namespace octet::service::app
