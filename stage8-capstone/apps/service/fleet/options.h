#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/net/address.h"
#include "stage8-capstone/apps/service/fleet/topology.h"
#include "stage8-capstone/apps/service/opening-night/options.h"
#include "stage8-capstone/apps/service/stages/8-box-office/node_runner.h"

namespace octet::service::app {

/// The result of command_line.cc. The program's `--help` describes each option.
struct Options {
  // For the whole service.
  FleetConfig fleet;
  bool is_open = false;  // accept clients from other machines
  net::Address dashboard = net::loopback(8081);
  std::string dashboard_url;   // base of the links to traces, or empty for no links
  net::Address traces;         // receives a copy of all traces; unused if the port is 0
  std::uint32_t max_rate = 0;  // requests per second per client at a frontend
  night::NightOptions night;

  // For a single server.
  std::string name;
  net::Address listen = net::loopback(8080);
  bool shares_port = false;        // with its twin, if it is a balancer
  net::Address control;            // receives settings from the dashboard
  std::vector<net::Address> next;  // the next tier
  unsigned service_time_ms = 0;

  net::Address gossip;  // where its peers reach it; unused if the port is 0
  std::vector<net::Address> seeds;
  std::vector<net::Address> collectors;
  std::int64_t clock_skew_ms = 0;
  bool avoids_clock = false;  // because the student's hybrid clock has crashed

  NodeOptions node;
  net::Address payments;
  std::uint32_t hall_key = 0;    // see hall_key_in(); constant if the hall never changes
  std::filesystem::path ledger;  // the payment provider's, or empty to keep it in memory
};

}  // namespace octet::service::app
