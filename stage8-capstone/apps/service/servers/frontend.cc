#include "stage8-capstone/apps/service/servers/frontend.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <optional>
#include <random>

#include "runtime/parse.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/service/electives/caching/shared_responses.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/customer_cookie.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

std::string seats_target(std::uint32_t section) {
  return fmt::format("/seats?section={}", section);
}

std::uint32_t new_customer() {
  static std::mt19937 random(std::random_device{}());
  return std::uniform_int_distribution<std::uint32_t>(1)(random);
}

http::Response too_many_requests() {
  return {.status = 429, .headers = {{"Retry-After", "1"}}};
}

}  // namespace

Frontend::Frontend(asio::io_context& io, const FrontendOptions& options, const Caches& caches,
                   Audience& audience, OrderLog& log)
    : options_(options),
      gateways_(io, options.balancers),
      provider_(io, options.payments),
      caches_(caches),
      audience_(audience),
      log_(log),
      local_cache_(io),
      visitors_(caches) {
  if (options.max_rate == 0 || !limiter_part.is_written()) return;
  limiter_ = make_rate_limiter({.burst = options.max_rate, .per_second = options.max_rate});
}

/// We identify clients by X-Forwarded-For, since all of our connections come from the balancer.
bool Frontend::admits(const http::Request& request) {
  if (!limiter_) return true;
  const std::string client = find_header(request.headers, "X-Forwarded-For").value_or("");
  return limiter_->admits(client, Clock::now());
}

asio::awaitable<http::Response> Frontend::answer(const http::Request& request,
                                                 const CallContext& context) {
  if (!admits(request)) co_return too_many_requests();
  if (split_target(request.target).first != "/") co_return co_await pass_on(request, context);

  try {
    co_return co_await show_page(request, context);
  } catch (const BadRequest& error) {
    http::Response response = html_response(bad_request_page(error.what()));
    response.status = 400;
    co_return response;
  }
}

asio::awaitable<http::Response> Frontend::show_page(const http::Request& request,
                                                    const CallContext& context) {
  const std::string_view query = split_target(request.target).second;
  std::optional<std::uint32_t> section;
  if (!form_value(query, "section").empty())
    section = form_number(query, "section", 0, box_office::sections - 1);

  const std::optional<std::uint32_t> customer = customer_in_cookie(request);
  SeatPage page{.section = section.value_or(0), .customer = customer ? *customer : new_customer()};
  audience_.add_view(visitor_of(request), page.section);
  page.audience = audience_.of(page.section);
  page.is_night = is_night_;

  if (request.method == "POST") co_await buy(page, request, context);
  const unsigned status = co_await load_seat_map(page, context);
  if (customer || page.purchase) co_await load_payments(page, context);

  UnfinishedOrders unfinished(request);
  if (page.purchase) unfinished.note(page.hall_seat(page.purchase->seat), page.purchase->status);
  page.unfinished = unfinished.seats();

  page.visitor = co_await visitors_.visit(request, section, context);
  if (!options_.dashboard_url.empty() && !context.span.span.trace_id.empty()) {
    page.trace_url = options_.dashboard_url + "/trace/" + context.span.span.trace_id;
  }

  http::Response response = html_response(to_html(page));
  if (box_office_part.is_written())
    response.status = page.purchase ? page.purchase->status : status;
  unfinished.set_cookie(response);
  if (!customer) set_customer_cookie(response, page.customer);
  if (!page.visitor.set_cookie.empty()) {
    response.headers.emplace_back("Set-Cookie", page.visitor.set_cookie);
  }
  co_return response;
}

/// Buys the seat named in the form. The resulting page keeps the same customer id, so that
/// reloading or retrying repeats the order instead of placing a new one.
asio::awaitable<void> Frontend::buy(SeatPage& page, const http::Request& request,
                                    const CallContext& context) {
  const std::uint32_t seat =
      form_number(request.body, "seat", 0, box_office::seats_per_section - 1);
  page.customer = form_number(request.body, "customer", 1, UINT32_MAX);
  const std::string seats = seats_target(page.section);
  const http::Request order{
      .method = "PUT", .target = fmt::format("{}&seat={}&customer={}", seats, seat, page.customer)};
  const http::Response response = co_await place_order(order, context);
  page.purchase = {seat, response.status};

  // We invalidate the shared cache first, because it could otherwise refill the local cache with
  // the old seat map.
  co_await invalidate_shared(caches_, seats, context);
  local_cache_.invalidate(seats);
}

/// Fills in the page's seat map, through both cache levels, and returns the HTTP status.
asio::awaitable<unsigned> Frontend::load_seat_map(SeatPage& page, const CallContext& context) {
  const http::Request request{.target = seats_target(page.section)};
  const ResponseCache::Fetcher from_gateway = [&] { return call_gateway(request, context); };
  const ResponseCache::Fetcher from_shared_cache = [&] {
    return get_shared(caches_, request.target, context, from_gateway);
  };
  const http::Response response =
      co_await local_cache_.get(request.target, context.deadline, from_shared_cache);
  page.servers = context.span.server;
  if (response.status != 200) co_return response.status;
  page.servers += ", " + passed_header(response);
  nlohmann::json::parse(response.body).at("taken").get_to(page.taken.emplace());
  co_return response.status;
}

asio::awaitable<void> Frontend::load_payments(SeatPage& page, const CallContext& context) {
  if (options_.payments.port != 0) {
    const auto paid = co_await look_up_payments(provider_, page.customer, context);
    page.ledger = paid ? SeatPage::Ledger::read : SeatPage::Ledger::unavailable;
    page.paid = paid.value_or(PaidSeats());
  }

  if (page.purchase && page.purchase->status == 200) {
    page.paid.own.insert(page.hall_seat(page.purchase->seat));
  }
}

/// Relays a request to a gateway, which also rejects the invalid ones.
asio::awaitable<http::Response> Frontend::pass_on(const http::Request& request,
                                                  const CallContext& context) {
  const auto [path, query] = split_target(request.target);
  if (path == "/seats" && request.method == "PUT") co_return co_await place_order(request, context);

  const auto section = to_integer<std::uint32_t>(form_value(query, "section"));
  if (path == "/seats" && section && *section < box_office::sections) {
    audience_.add_view(visitor_of(request), *section);
  }
  co_return co_await call_gateway(request, context);
}

/// Sends a PUT to a gateway, and logs the order's first and last event.
asio::awaitable<http::Response> Frontend::place_order(const http::Request& request,
                                                      const CallContext& context) {
  const std::uint64_t order = parse_order(split_target(request.target).second).order;
  log_.record(OrderEvent::received, order);

  const http::Response response = co_await call_gateway(request, context);
  log_.observe(response.headers);
  log_.record(OrderEvent::answered, order);
  co_return response;
}

/// A HEAD becomes a GET, because our own response has to state the length of the body.
asio::awaitable<http::Response> Frontend::call_gateway(const http::Request& request,
                                                       const CallContext& context) {
  const SpanRecord span =
      context.begin_span("ask a gateway", to_string(options_.balancers.front()));
  http::Request outgoing{.method = request.method == "HEAD" ? "GET" : request.method,
                         .target = request.target,
                         .headers = request.headers};
  keep_headers(outgoing.headers, {"Client"});
  if (request.method == "PUT") log_.add_timestamp(outgoing.headers);

  std::optional<http::Response> answer;
  if (context.inject_headers(outgoing, span)) {
    answer = co_await gateways_.ask(outgoing, context.deadline - Clock::now());
  }
  context.tracer.finish(span, !answer || answer->status >= 500);

  if (!answer) co_return error_response("no gateway responded in time", 504);
  co_return forwarded(*answer);
}

}  // namespace octet::service::app
