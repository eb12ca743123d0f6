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
#include "stage8-capstone/apps/service/web/error_page.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/probe_request.h"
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
  http::Response response = error_response("you have sent too many requests", 429);
  response.headers.emplace_back("Retry-After", "1");
  return response;
}

http::Response see_other(const std::string& target) {
  return {.status = 303, .headers = {{"Location", target}}};
}

/// Returns nullopt for the front page.
std::optional<std::uint32_t> section_in(const http::Request& request) {
  const std::string_view query = split_target(request.target).second;
  if (form_value(query, "section").empty()) return std::nullopt;
  return form_number(query, "section", 0, box_office::sections - 1);
}

/// Returns the trace ID of the purchase that a confirmation is for, or an empty string.
std::string trace_in(const http::Request& request) {
  const std::string trace = form_value(split_target(request.target).second, "trace");
  return trace.find_first_not_of("0123456789abcdef") == trace.npos ? trace : "";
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
    if (request.method == "POST") co_return co_await submit_form(request, context);
    co_return co_await open_page(request, context);
  } catch (const BadRequest& error) {
    http::Response response = html_response(error_page(error.what()));
    response.status = 400;
    co_return response;
  }
}

/// Besides the section, the address can have the fields that submit_form() redirects to.
asio::awaitable<http::Response> Frontend::open_page(const http::Request& request,
                                                    const CallContext& context) {
  const std::string_view query = split_target(request.target).second;
  SeatPage page = begin_page(request);
  page.has_hall_changed = names_another_hall(query);
  page.unfinished = UnfinishedOrders(request, page.hall_key).seats();

  const bool is_confirmation = !form_value(query, "confirmed").empty();
  if (is_confirmation && !page.has_hall_changed && customer_in_cookie(request)) {
    page.confirmed = form_number(query, "confirmed", 0, box_office::seats_per_section - 1);
  }

  http::Response response = co_await show_page(page, request, context);
  set_customer_cookie(request, response, page.customer);
  co_return response;
}

/// Reloading the response to a form submits it again. That's what a customer wants after a failure,
/// since it repeats the same order, whereas a success gets a redirect.
asio::awaitable<http::Response> Frontend::submit_form(const http::Request& request,
                                                      const CallContext& context) {
  SeatPage page = begin_page(request);
  const std::uint32_t seat =
      form_number(request.body, "seat", 0, box_office::seats_per_section - 1);
  if (names_another_hall(request.body)) {
    const std::uint32_t hall_key = form_number(request.body, "hall", 0, UINT32_MAX);
    co_return see_other(fmt::format("/?section={}&hall={}", page.section, hall_key));
  }

  // The form's ID might be one that another tab has since replaced.
  const std::optional<std::uint32_t> customer = customer_in_cookie(request);
  page.customer = customer.value_or(form_number(request.body, "customer", 1, UINT32_MAX));
  co_await buy(page, seat, context);

  UnfinishedOrders unfinished(request, page.hall_key);
  unfinished.note(page.hall_seat(seat), page.purchase->status);
  page.unfinished = unfinished.seats();

  // Without a cookie, we wouldn't recognize her at the confirmation's address.
  http::Response response;
  if (customer && page.purchase->status == 200) {
    response = see_other(fmt::format("/?section={}&hall={}&confirmed={}&trace={}", page.section,
                                     page.hall_key, seat, context.span.span.trace_id));
  } else {
    response = co_await show_page(page, request, context);
  }

  set_customer_cookie(request, response, page.customer);
  unfinished.set_cookie(response);
  co_return response;
}

SeatPage Frontend::begin_page(const http::Request& request) const {
  const std::optional<std::uint32_t> customer = customer_in_cookie(request);
  return {.section = section_in(request).value_or(0),
          .customer = customer ? *customer : new_customer(),
          .hall_key = options_.hall_key,
          .is_night = is_night_};
}

bool Frontend::names_another_hall(std::string_view form) const {
  const std::string hall_key = form_value(form, "hall");
  return !hall_key.empty() && hall_key != std::to_string(options_.hall_key);
}

/// Completes `page` with what the other servers know, and renders it.
asio::awaitable<http::Response> Frontend::show_page(SeatPage& page, const http::Request& request,
                                                    const CallContext& context) {
  add_view(request, page.section);
  page.audience = audience_.of(page.section);

  unsigned status = co_await load_seat_map(page, context);
  if (page.purchase) status = page.purchase->status;
  if (page.confirmed) status = 200;
  if (customer_in_cookie(request) || page.purchase) co_await load_payments(page, context);
  page.visitor = co_await visitors_.visit(request, section_in(request), context);

  const std::string trace = page.confirmed ? trace_in(request) : context.span.span.trace_id;
  if (!options_.dashboard_url.empty() && !trace.empty()) {
    page.trace_url = options_.dashboard_url + "/trace/" + trace;
  }

  http::Response response = html_response(to_html(page));
  if (box_office_part.is_written()) response.status = status;
  if (!page.visitor.set_cookie.empty()) {
    response.headers.emplace_back("Set-Cookie", page.visitor.set_cookie);
  }
  co_return response;
}

void Frontend::add_view(const http::Request& request, std::uint32_t section) {
  if (!is_probe(request)) audience_.add_view(visitor_of(request), section);
}

asio::awaitable<void> Frontend::buy(SeatPage& page, std::uint32_t seat,
                                    const CallContext& context) {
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

  // Anyone can pass an address on, so we believe it only if we can't check.
  if (page.confirmed && page.ledger != SeatPage::Ledger::read) {
    page.paid.own.insert(page.hall_seat(*page.confirmed));
  }
}

/// Relays a request to a gateway, which also rejects the invalid ones.
asio::awaitable<http::Response> Frontend::pass_on(const http::Request& request,
                                                  const CallContext& context) {
  const auto [path, query] = split_target(request.target);
  if (path == "/seats" && request.method == "PUT") co_return co_await place_order(request, context);

  const auto section = to_integer<std::uint32_t>(form_value(query, "section"));
  if (path == "/seats" && section && *section < box_office::sections) add_view(request, *section);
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
