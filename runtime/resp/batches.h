#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace octet::resp {

/// Batches concurrent writes to the same key so that they share one round trip to the store. Writes
/// to an idle key start immediately, while writes that arrive during a batch form the next batch.
template <class Write>
class Batches {
 public:
  /// Must execute the writes as if sequentially, and return their replies in the same order.
  using Execute = std::function<asio::awaitable<std::vector<std::string>>(
      std::string key, std::vector<Write> writes)>;

  Batches(asio::io_context& io, Execute execute) : io_(io), execute_(std::move(execute)) {}

  /// Returns the reply to one write.
  asio::awaitable<std::string> reply_to(std::string key, Write write) {
    std::deque<std::shared_ptr<Batch>>& queue = queues_[key];
    if (queue.size() < 2) queue.push_back(std::make_shared<Batch>(io_));
    const std::shared_ptr<Batch> batch = queue.back();
    const std::size_t position = batch->writes.size();
    batch->writes.push_back(std::move(write));

    if (position > 0) {
      co_await end_of(batch);
      co_return batch->replies[position];
    }

    // The first write of a batch executes it for all, once the previous batch has ended.
    if (queue.size() == 2) co_await end_of(queue.front());
    batch->replies = co_await execute_(key, std::exchange(batch->writes, {}));
    batch->ended.cancel();
    queue.pop_front();
    if (queue.empty()) queues_.erase(key);
    co_return batch->replies[position];
  }

 private:
  struct Batch {
    explicit Batch(asio::io_context& io) : ended(io, asio::steady_timer::time_point::max()) {}
    std::vector<Write> writes;
    std::vector<std::string> replies;
    asio::steady_timer ended;  // canceled on completion to wake the waiters
  };

  static asio::awaitable<void> end_of(std::shared_ptr<Batch> batch) {
    asio::error_code cancelled;
    co_await batch->ended.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
  }

  asio::io_context& io_;
  Execute execute_;
  /// Up to two batches per key: one in flight and one accumulating writes.
  std::map<std::string, std::deque<std::shared_ptr<Batch>>> queues_;
};

}  // namespace octet::resp
