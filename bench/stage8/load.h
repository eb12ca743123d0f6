#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "runtime/http/client.h"

namespace octet::bench {

/// A request of a load, and what became of it.
struct RequestRecord {
  Clock::time_point due;  // when it should have been sent
  Clock::time_point end;  // of its response
  bool is_write = false;
  std::string problem = {};  // no response, or a status of 400 or more; empty on success
  std::string servers = {};  // that it has passed, as in "frontend-1, backend-3"
  std::size_t bytes = 0;     // in the body of its response

  bool has_failed() const { return !problem.empty(); }
};

/// Requests of programs for the notebook of stage 8: four times it reads the latest notes, and then
/// it writes one. The requests are sent while the io_context runs.
class Load {
 public:
  Load(asio::io_context& io, std::uint16_t port);

  /// Sends exactly this many requests. Each client sends its next one when its last one has ended.
  void send(std::size_t requests, std::size_t clients);

  /// Sends requests at a fixed rate, whether the earlier ones have ended or not. So a stall delays
  /// every request that is due meanwhile, as it does with real users.
  void send_open_loop(int per_second, Clock::duration duration);

  /// The requests that have ended, in the order of their ends.
  const std::vector<RequestRecord>& sent() const { return sent_; }

 private:
  asio::awaitable<void> closed_loop(std::size_t requests);
  asio::awaitable<void> open_loop(Clock::duration interval, Clock::time_point end);
  asio::awaitable<void> ask(std::size_t number, Clock::time_point due);

  asio::io_context& io_;
  http::Client client_;
  std::size_t next_ = 0;
  std::vector<RequestRecord> sent_;
};

/// Prints why requests have failed, and how many for each reason.
void print_problems(const std::vector<RequestRecord>& sent);

}  // namespace octet::bench
