#pragma once

#include "stage8-capstone/apps/service/fleet/options.h"

/// The servers of the service. Each function runs one until a signal ends it (orderly_stop.h).
///
/// Besides its port for clients, a server has a control port that no balancer leads to:
///
///     GET /status       what its pieces know and what is wrong with them, for the dashboard
///     POST /settings    {"delay_ms": 200} makes each request take that much longer
namespace octet::service::app {

void run_frontend(const Options& options);
void run_gateway(const Options& options);
void run_application_server(const Options& options);
void run_provider(const Options& options);

}  // namespace octet::service::app
