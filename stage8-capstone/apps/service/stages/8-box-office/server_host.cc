#include "stage8-capstone/apps/service/stages/8-box-office/server_host.h"

#include <fmt/format.h>

#include <asio/co_spawn.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <asio/post.hpp>
#include <chrono>
#include <stdexcept>
#include <utility>

#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

/// Since a lost host does not close its connections, we need a timeout in order to fail over.
constexpr Clock::duration call_timeout = std::chrono::seconds(3);

/// An idle server makes no calls, so it wouldn't notice that the store has recovered.
constexpr Clock::duration store_failure_memory = 2 * call_timeout;

/// Converts errors to nullopt. If we threw instead, the `||` in perform() would keep waiting for
/// the timeout.
asio::awaitable<std::optional<kv::Result>> try_execute(Store& store, kv::Operation operation) {
  try {
    co_return co_await store.execute(std::move(operation));
  } catch (const std::runtime_error&) {
    co_return std::nullopt;
  }
}

}  // namespace

ServerHost::ServerHost(asio::io_context& io, const NodeOptions& options, Workers& cores,
                       std::unique_ptr<Store> store, const net::Address& payments, OrderLog& log,
                       Tracer& tracer)
    : io_(io),
      log_(log),
      tracer_(tracer),
      runner_(make_runner(io, options, log, traces_)),
      cores_(cores),
      store_(std::move(store)),
      payments_(io, payments) {
  runner_.on_output = [this](const Bytes& bytes) {
    box_office::ServerOutput output;
    decode(bytes, output);
    ++open_outputs_;
    asio::co_spawn(io_, carry_out(std::move(output)), tcp::rethrow);
  };
  start_node(runner_);
}

asio::awaitable<void> ServerHost::carry_out(box_office::ServerOutput output) {
  co_await std::visit([this](const auto& each) { return perform(each); }, output);

  // This runs after the input that deliver() has posted, which might lead to more outputs.
  asio::post(io_, [this] { --open_outputs_; });
}

asio::awaitable<void> ServerHost::perform(box_office::Work work) {
  const Clock::time_point begin = Clock::now();
  ++work_.in_progress;
  co_await cores_.serve();
  --work_.in_progress;
  work_.add(Clock::now() - begin, /*has_failed=*/false);
  deliver(box_office::Worked{work.job});
}

asio::awaitable<void> ServerHost::perform(box_office::Charge charge) {
  log_.record(OrderEvent::charging, charge.order);

  http::Request request{.method = "POST",
                        .target = fmt::format("/charges?order={}", charge.order),
                        .body = charge.idempotency_key};
  const TraceContext purchase = traces_.find(charge.order);
  const SpanRecord span = tracer_.begin("charge", purchase.traceparent, "the payment provider");
  add_trace_context(request.headers, {traceparent_of(span).value_or(""), purchase.tracestate});

  const auto response = co_await payments_.ask(request, call_timeout);
  const bool has_failed = !response || response->status != 200;
  tracer_.finish(span, has_failed);
  if (has_failed) co_return;

  log_.record(OrderEvent::charged, charge.order);
  deliver(box_office::Charged{charge.idempotency_key});
}

asio::awaitable<void> ServerHost::perform(kv::Call call) {
  using asio::experimental::awaitable_operators::operator||;
  ++store_calls_;
  const auto first = co_await (try_execute(*store_, call.operation) || wait_for(call_timeout));
  --store_calls_;

  const std::optional<kv::Result> result = first.index() == 0 ? std::get<0>(first) : std::nullopt;
  store_fails_until_ = result ? Clock::time_point() : Clock::now() + store_failure_memory;
  if (result) {
    deliver(kv::Done{call.number, *result});
    co_return;
  }

  // We delay the failure so that a node that retries immediately does not spin in a tight loop.
  co_await wait_for(kv::ClientConfig().retry_interval);
  deliver(kv::Unknown{call.number});
}

/// Posts the input, because the node might still be inside the handler that requested it.
void ServerHost::deliver(const box_office::ServerInput& input) {
  asio::post(io_, [this, bytes = encode(input)] { runner_.input(bytes); });
}

Metrics ServerHost::metrics(const std::string& server) const {
  const std::size_t queued = work_.in_progress - std::min(work_.in_progress, cores_.count());
  Metrics all = metrics_of({{server + "-cores", work_}});
  all.push_back(gauge("octet_queued_work", "Work that waits for a core.", server,
                      static_cast<double>(queued)));
  all.push_back(gauge("octet_store_calls", "Calls to the store in flight.", server, store_calls_));
  all.push_back(gauge("octet_store_failing", "Whether a call to the store has just failed.", server,
                      Clock::now() < store_fails_until_ ? 1 : 0));
  return all;
}

}  // namespace octet::service::app
