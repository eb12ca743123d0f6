#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::bench {

/// Options for the benchmarks of `./lab bench 8`.
struct Stage8 {
  // Programs, in the release build.
  std::string balancer;          // stage8-capstone/apps/demo/programs/balancer.cc
  std::string service;           // stage8-capstone/apps/service/programs/service.cc
  std::string postgres_service;  // stage8-capstone/apps/postgres/programs/postgres_service.cc
  std::string kv_node;           // stage4-raft/apps/kv/programs/kv_node.cc, which the service needs
  std::string kv_gateway;        // stage4-raft/apps/kv/programs/kv_gateway.cc
  std::filesystem::path folder = ".";  // for temporary files, and pictures
  int rounds = 3;
  std::vector<int> clients = {50, 500};
  double seconds = 4;  // duration of one measurement
};

// These functions implement Table::measure (bench/tables.h) and are registered in main.cc.

/// Compares our balancer with HAProxy and nginx, each using two workers and round-robin over three
/// nginx backends. wrk generates the load over keep-alive connections, and all processes share this
/// machine.
std::string compare_balancers(const Stage8& options);

/// Compares a service that has one server per tier with a service that has three per tier behind
/// balancers. We measure both frontends that wait for a fixed service time and CPU-bound frontends,
/// and write tiers.svg into the folder.
std::string compare_tiers(const Stage8& options);

/// Measures the box office during a load spike and store outages, writing a plot of each incident
/// into the folder. Throws if a purchase is lost or duplicated.
std::string play_incidents(const Stage8& options);

/// Short reads on PostgreSQL: directly, through PgBouncer, and through the service's balancer.
std::string compare_poolers(const Stage8& options);

/// Measures 500 clients that each connect to PostgreSQL to run one query over 100,000 rows.
std::string analyse_in_parallel(const Stage8& options);

}  // namespace octet::bench
