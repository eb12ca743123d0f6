#include "stage8-capstone/apps/service/stages/1-sockets/log_shipper.h"

#include <asio/co_spawn.hpp>
#include <chrono>
#include <utility>
#include <vector>

#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

constexpr std::size_t max_batch_lines = 128;
constexpr Clock::duration batch_delay = std::chrono::milliseconds(100);
constexpr Clock::duration resend_delay = std::chrono::milliseconds(500);

}  // namespace

LogShipper::LogShipper(asio::io_context& io, const net::Address& collector,
                       const std::string& secret)
    : io_(io), collector_(collector, secret) {}

void LogShipper::ship(std::string line) {
  if (queue_.size() == max_queued_lines) queue_.pop_front();
  queue_.push_back(std::move(line));

  if (!std::exchange(is_draining_, true)) asio::co_spawn(io_, drain_queue(), tcp::rethrow);
}

asio::awaitable<void> LogShipper::drain_queue() {
  while (!queue_.empty()) {
    co_await wait_for(batch_delay);

    std::vector<std::string> batch;
    for (; !queue_.empty() && batch.size() < max_batch_lines; queue_.pop_front()) {
      batch.push_back(std::move(queue_.front()));
    }

    while (!co_await collector_.append(batch)) {
      is_failing_ = true;
      co_await wait_for(resend_delay);
    }
    is_failing_ = false;
  }
  is_draining_ = false;
}

}  // namespace octet::service::app
