#include "stage8-capstone/apps/service/metrics/metrics.h"

#include <prometheus/text_serializer.h>

#include <regex>
#include <sstream>

namespace octet::service::app {

prometheus::MetricFamily counter(const std::string& name, const std::string& help,
                                 const std::string& server, double value) {
  prometheus::ClientMetric metric;
  metric.label = {{"server", server}};
  metric.counter.value = value;
  return {name, help, prometheus::MetricType::Counter, {metric}};
}

prometheus::MetricFamily gauge(const std::string& name, const std::string& help,
                               const std::string& server, double value) {
  prometheus::ClientMetric metric;
  metric.label = {{"server", server}};
  metric.gauge.value = value;
  return {name, help, prometheus::MetricType::Gauge, {metric}};
}

http::Response metrics_page(const Metrics& metrics) {
  return {.headers = {{"Content-Type", "text/plain; version=0.0.4"}},
          .body = prometheus::TextSerializer().Serialize(metrics)};
}

void read_gauges(const std::string& text, Gauges& gauges) {
  static const std::regex form(R"re((\w+)\{server="([^"]*)"\} (.+))re");
  std::istringstream lines(text);
  std::smatch found;
  for (std::string line; std::getline(lines, line);) {
    if (std::regex_match(line, found, form)) gauges[found[2]][found[1]] = std::stod(found[3]);
  }
}

}  // namespace octet::service::app
