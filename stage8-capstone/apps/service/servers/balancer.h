#pragma once

#include "stage8-capstone/apps/service/fleet/options.h"

namespace octet::service::app {

/// Runs one of the service's balancers until a signal ends it (orderly_stop.h), with these routes
/// on the control port:
///
///     GET /metrics      upstream and client statistics, in Prometheus' text format
///     GET /status       the members that it knows, and what is wrong with its pieces
///     POST /settings    {"algorithm": "two-choices", "weights": {"frontend-1:18011": 1}}
///
/// Given `--gossip`, it learns its upstreams from the membership. It falls back on `--next`, or on
/// the servers in its latest settings, only while the membership lists no frontend at all.
void run_balancer(const Options& options);

}  // namespace octet::service::app
