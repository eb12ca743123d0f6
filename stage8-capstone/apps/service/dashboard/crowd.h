#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <deque>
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
  /// How many of the visitors who have returned since remember_frontends() went to another one.
  struct Moves {
    std::size_t returned = 0;
    std::size_t moved = 0;
  };

  Crowd(asio::io_context& io, std::vector<net::Address> entrances);

  /// Accepts "none", "steady" (below the capacity) or "spike" (above it), and rejects other sizes.
  bool set_size(const std::string& size);
  const std::string& size() const { return size_; }
  bool is_present() const { return size_ != "none"; }

  /// All requests so far. One has failed unless it got a useful response within a second.
  const UpstreamStats& requests() const { return requests_; }

  /// Notes which frontend has served each visitor most recently.
  void remember_frontends();
  Moves moves() const;

 private:
  struct Visitor {
    FailoverClient browser;
    std::string frontend = {};    // which has served her latest request
    std::string remembered = {};  // which served her before remember_frontends()
    bool has_returned = false;    // since then
  };

  asio::awaitable<void> arrive();
  asio::awaitable<void> visit(std::size_t number);
  http::Request next_request(std::size_t visitor);

  asio::io_context& io_;
  std::deque<Visitor> visitors_;
  std::string size_ = "none";
  UpstreamStats requests_;
  std::mt19937 random_{std::random_device()()};
};

}  // namespace octet::service::app
