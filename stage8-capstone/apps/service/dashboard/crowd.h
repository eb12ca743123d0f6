#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <deque>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/metrics/upstream_stats.h"
#include "stage8-capstone/apps/service/web/failover_client.h"

namespace octet::service::app {

/// Simulated visitors, who browse and buy through the entrance. They form an open loop: like real
/// users, they keep arriving at the same rate however slowly the service responds. Since they count
/// their own requests, they also notice failures that no server lives to report.
class Crowd {
 public:
  /// Where the balancers have sent a visitor.
  struct Placement {
    std::string key;       // what the balancers know her by
    std::string frontend;  // which has served her latest request
    std::string before;    // which served her before remember_frontends(), if she has returned
  };

  /// What the service has told the customer of one order, on any of her attempts.
  struct Answer {
    bool is_confirmed = false;
    bool is_sold_out = false;
  };
  using Answers = std::map<std::uint64_t, Answer>;  // by order

  /// How many visitors should have arrived so far, and how many of them didn't because this process
  /// got too little processor time.
  struct Turnout {
    std::size_t due = 0;
    std::size_t missed = 0;
  };

  Crowd(asio::io_context& io, std::vector<net::Address> entrances);

  /// Accepts "none", "browsing" (a few who buy nothing), "steady" (below the capacity) or "spike"
  /// (above it), and rejects other sizes.
  bool set_size(const std::string& size);
  const std::string& size() const { return size_; }
  bool is_present() const { return size_ != "none"; }

  // Each of these sends one request in addition to the crowd's own, from the next visitor, and
  // returns whether the response was useful.

  asio::awaitable<bool> browse();
  asio::awaitable<bool> buy(std::uint64_t order);

  /// The orders that have had an answer. Beyond a few thousand, we add only confirmations.
  const Answers& answers() const { return answers_; }

  /// Forgets all answers, including those that are still on their way.
  void forget_orders();

  const Turnout& turnout() const { return turnout_; }

  /// Whether visitors have been missed in the last few seconds.
  bool is_starved() const { return Clock::now() < starved_until_; }

  /// All requests so far. One has failed unless it got a useful response within a second.
  const UpstreamStats& requests() const { return requests_; }

  /// Notes which frontend has served each visitor most recently.
  void remember_frontends();

  /// Omits the visitors whose latest request has reached no frontend.
  std::vector<Placement> placements() const;

 private:
  struct Visitor {
    FailoverClient browser;
    std::string key;
    std::string frontend = {};    // which has served her latest request
    std::string remembered = {};  // which served her before remember_frontends()
    bool has_returned = false;    // since then
  };

  asio::awaitable<void> arrive();
  asio::awaitable<bool> visit();
  asio::awaitable<unsigned> send(http::Request request);

  asio::io_context& io_;
  std::deque<Visitor> visitors_;
  std::size_t turn_ = 0;
  std::string size_ = "none";

  Answers answers_;
  std::uint64_t epoch_ = 0;  // counts the calls of forget_orders()
  Turnout turnout_;
  Clock::time_point starved_until_;
  UpstreamStats requests_;
  std::mt19937 random_{std::random_device()()};
};

}  // namespace octet::service::app
