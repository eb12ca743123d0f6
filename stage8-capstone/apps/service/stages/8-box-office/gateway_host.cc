#include "stage8-capstone/apps/service/stages/8-box-office/gateway_host.h"

#include <asio/post.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <functional>
#include <nlohmann/json.hpp>

#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

using box_office::seats_per_section;
using box_office::sections;
using Operation = std::variant<box_office::Browse, box_office::Buy>;

Operation parse_operation(const std::string& method, std::string_view query) {
  if (method == "PUT") return parse_order(query);
  return box_office::Browse{form_number(query, "section", 0, sections - 1)};
}

OrderEvent event_of(const box_office::Result& result) {
  if (std::holds_alternative<box_office::Confirmed>(result)) return OrderEvent::confirmed;
  if (std::holds_alternative<box_office::SoldOut>(result)) return OrderEvent::sold_out;
  return OrderEvent::rejected;
}

struct ToHttp {
  http::Response operator()(const box_office::SeatMap& map) const {
    std::vector<std::uint32_t> taken;
    for (std::uint32_t seat = 0; seat < seats_per_section; ++seat) {
      if ((map.taken >> seat) % 2 == 1) taken.push_back(seat);
    }
    http::Response response = json_response({{"taken", taken}});
    response.headers.emplace_back("Cache-Control", "max-age=1");
    return response;
  }
  http::Response operator()(const box_office::Confirmed&) const {
    return json_response({{"order", std::get<box_office::Buy>(operation).order}});
  }
  http::Response operator()(const box_office::SoldOut&) const {
    return error_response("someone else has this seat", 409);
  }
  http::Response operator()(const box_office::Unavailable&) const {
    http::Response response = error_response("the box office is busy; please try again", 429);
    response.headers.emplace_back("Retry-After", "1");
    return response;
  }

  Operation operation;
};

}  // namespace

GatewayHost::GatewayHost(asio::io_context& io, const NodeOptions& options, OrderLog& log)
    : io_(io),
      log_(log),
      runner_(make_runner(io, options, log, traces_)),
      last_id_(runner_.choose(1ULL << 52)) {
  runner_.on_output = std::bind_front(&GatewayHost::on_output, this);
  start_node(runner_);
}

asio::awaitable<http::Response> GatewayHost::answer(const http::Request& request,
                                                    const CallContext& context) {
  const auto [path, query] = split_target(request.target);
  if (path != "/seats") co_return error_response("there is no such page", 404);
  if (request.method != "GET" && request.method != "HEAD" && request.method != "PUT") {
    http::Response response = error_response("use GET to browse, and PUT to buy", 405);
    response.headers.emplace_back("Allow", "GET, HEAD, PUT");
    co_return response;
  }

  const std::uint64_t id = ++last_id_;
  const std::optional<std::string> client = find_header(request.headers, "Client");
  const box_office::Request input = {id, client ? std::hash<std::string>()(*client) : id,
                                     parse_operation(request.method, query)};
  if (request.method == "PUT") co_return co_await sell(request, context, input);

  const box_office::Result result = co_await call(input);
  co_return std::visit(ToHttp{input.operation}, result);
}

/// Handles an order, and logs both its arrival and its outcome.
asio::awaitable<http::Response> GatewayHost::sell(const http::Request& request,
                                                  const CallContext& context,
                                                  box_office::Request input) {
  const std::uint64_t order = std::get<box_office::Buy>(input.operation).order;
  log_.observe(request.headers);
  log_.record(OrderEvent::forwarded, order);

  const std::uint64_t trace = traces_.open({order, context.trace_context(context.span)});
  const box_office::Result result = co_await call(input);
  traces_.close(trace);
  log_.record(event_of(result), order);

  http::Response response = std::visit(ToHttp{input.operation}, result);
  log_.add_timestamp(response.headers);
  co_return response;
}

/// We need our own timeout, because a gateway is not required to respond after the user has given
/// up.
asio::awaitable<box_office::Result> GatewayHost::call(box_office::Request request) {
  OpenRequest& open =
      open_.emplace(request.id, OpenRequest{Timer(io_, box_office::user_timeout)}).first->second;
  // We post the input so that an exception in the node terminates the process instead of becoming a
  // response.
  asio::post(io_, [this, request] { runner_.input(encode(box_office::GatewayInput(request))); });
  asio::error_code canceled;
  co_await open.timeout.async_wait(asio::redirect_error(asio::use_awaitable, canceled));
  co_return open_.extract(request.id).mapped().result.value_or(box_office::Unavailable{});
}

void GatewayHost::on_output(const Bytes& bytes) {
  box_office::GatewayOutput output;
  decode(bytes, output);
  const auto& response = std::get<box_office::Response>(output);
  const auto open = open_.find(response.id);
  if (open == open_.end() || open->second.result) return;
  open->second.result = response.result;
  open->second.timeout.cancel();
}

}  // namespace octet::service::app
