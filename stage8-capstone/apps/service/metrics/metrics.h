#pragma once

#include <prometheus/metric_family.h>

#include <map>
#include <string>
#include <vector>

#include "runtime/http/message.h"

namespace octet::service::app {

using Metrics = std::vector<prometheus::MetricFamily>;

/// Builds a Prometheus counter labeled with `server`, whose `name` should end in "_total".
prometheus::MetricFamily counter(const std::string& name, const std::string& help,
                                 const std::string& server, double value);

/// Builds a Prometheus gauge labeled with `server`.
prometheus::MetricFamily gauge(const std::string& name, const std::string& help,
                               const std::string& server, double value);

/// Builds the response to GET /metrics in Prometheus' text format.
http::Response metrics_page(const Metrics& metrics);

/// Metric values by server and metric name, such as
/// {"database-2": {"octet_replication_lag_bytes": 120}}.
using Gauges = std::map<std::string, std::map<std::string, double>>;

/// Parses Prometheus' text format and adds to `gauges` every sample whose only label is `server`.
void read_gauges(const std::string& text, Gauges& gauges);

}  // namespace octet::service::app
