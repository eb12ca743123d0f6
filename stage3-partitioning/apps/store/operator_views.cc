#include <fmt/format.h>

#include <algorithm>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>

#include "stage3-partitioning/apps/store/operator.h"

/// Status reporting, for which the operator polls the nodes' views.
namespace octet::store::demo {
namespace {

using namespace std::chrono_literals;

constexpr Duration poll_timeout = 1s;  // slower nodes are reported as silent
constexpr Duration poll_interval = 200ms;
constexpr int polls_before_notice = 50;  // about ten seconds

}  // namespace

/// Reports when all slots of the latest map have arrived, unless a later map comes first.
asio::awaitable<void> Operator::report_when_moved(std::string what) {
  const Epoch epoch = maps().now.epoch;
  for (int polls = 1; maps().now.epoch == epoch; ++polls) {
    const Report report = report_of(maps(), co_await poll_views());
    const bool all_answer = std::ranges::all_of(report.nodes, [](const auto& node) {
      return node.second.owns == 0 || node.second.state.view.has_value();
    });

    if (maps().now.epoch != epoch) co_return;
    if (all_answer && report.in_transit == 0) {
      tcp::print(fmt::format("{}: {} slots with {} keys have moved", what, report.moved,
                             report.moved_keys));
      co_return;
    }

    if (polls == polls_before_notice)
      tcp::print(what + ": not all slots have arrived yet; see status");
    co_await wait(poll_interval);
  }
}

asio::awaitable<void> Operator::print_status() {
  const Report report = report_of(maps(), co_await poll_views());
  tcp::print(to_string(report, maps(), cluster_.on_terminal));
}

asio::awaitable<void> Operator::watch(std::uint64_t watch_id) {
  constexpr std::string_view clear = "\x1b[H\x1b[2J";
  while (is_watching_ && watch_id == watches_) {
    const Report report = report_of(maps(), co_await poll_views());
    if (!is_watching_) break;
    tcp::print((cluster_.on_terminal ? std::string(clear) : "") +
               to_string(report, maps(), cluster_.on_terminal) + "  Press Enter to stop\n");
    co_await wait(1s);
  }
}

/// Requests the views of all nodes in parallel.
asio::awaitable<States> Operator::poll_views() {
  struct Observation {
    asio::steady_timer deadline;
    States states = {};
    std::size_t waiting = 0;
  };
  const auto poll =
      std::make_shared<Observation>(Observation{asio::steady_timer(io_, poll_timeout)});

  for (const auto& [id, line] : connections_) {
    poll->states[id].is_up = line->is_up();
    if (!line->is_up() || line->is_waiting()) continue;
    ++poll->waiting;
    line->ask("view", [poll, id = id](std::string_view json) {
      poll->states[id].view = view_of(json);
      if (--poll->waiting == 0) poll->deadline.cancel();
    });
  }

  if (poll->waiting > 0) {
    asio::error_code is_early;
    co_await poll->deadline.async_wait(asio::redirect_error(asio::use_awaitable, is_early));
  }
  co_return poll->states;
}

asio::awaitable<void> Operator::wait(Duration time) {
  asio::steady_timer timer(io_, time);
  co_await timer.async_wait(asio::use_awaitable);
}

}  // namespace octet::store::demo
