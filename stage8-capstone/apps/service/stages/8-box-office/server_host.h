#pragma once

#include <asio/awaitable.hpp>
#include <memory>
#include <string>

#include "runtime/http/client.h"
#include "stage8-capstone/apps/service/electives/tracing/tracer.h"
#include "stage8-capstone/apps/service/metrics/upstream_stats.h"
#include "stage8-capstone/apps/service/stages/4-raft/store.h"
#include "stage8-capstone/apps/service/stages/8-box-office/node_runner.h"
#include "stage8-capstone/apps/service/web/workers.h"

namespace octet::service::app {

/// Runs an application server of part 8k and carries out its outputs, as the grader does in the
/// simulator. Work occupies one of `cores`, a kv::Call goes to `store`, and a Charge goes to the
/// PaymentProvider at `payments`.
class ServerHost {
 public:
  ServerHost(asio::io_context& io, const NodeOptions& options, Workers& cores,
             std::unique_ptr<Store> store, const net::Address& payments, OrderLog& log,
             Tracer& tracer);

  /// Reports the load on the cores in the format that a balancer uses for an upstream, counting
  /// each Work as one attempt.
  Metrics metrics(const std::string& server) const;

  /// Drops all further messages, which looks to the gateways like a broken link. The node can still
  /// finish the requests that it has, and respond to them.
  void stop_receiving() { runner_.stop_receiving(); }

  /// Whether we have carried out all of the node's outputs, and it has seen the results.
  bool is_idle() const { return open_outputs_ == 0; }

 private:
  asio::awaitable<void> carry_out(box_office::ServerOutput output);
  asio::awaitable<void> perform(box_office::Work work);
  asio::awaitable<void> perform(box_office::Charge charge);
  asio::awaitable<void> perform(kv::Call call);
  void deliver(const box_office::ServerInput& input);

  asio::io_context& io_;
  OrderLog& log_;
  Tracer& tracer_;
  OrderTraces traces_;
  tcp::Runner runner_;
  Workers& cores_;
  std::unique_ptr<Store> store_;
  http::Client payments_;
  UpstreamStats work_;
  int open_outputs_ = 0;
  int store_calls_ = 0;                  // calls to the store that have not completed
  Clock::time_point store_fails_until_;  // when the latest call's failure stops being news
};

}  // namespace octet::service::app
