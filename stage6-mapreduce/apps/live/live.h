#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace octet::live {

constexpr std::uint32_t broker_count = 3;
constexpr int max_rate = 2'000;  // lines per second

struct Options {
  std::string input;           // a CSV file; empty: taxis
  std::uint32_t minutes = 10;  // of the taxis' time
  double speed = 10;           // how much faster their time passes
  double rate = 200;           // lines per second
  std::uint32_t workers = 0;   // 0: the load decides
  std::uint16_t port = 8600;   // of the page; the next ones are for the brokers
  std::string broker;          // the program
  std::string folder;          // for records and checkpoints
};

/// The ports of the brokers for Kafka clients.
std::string servers_of(const Options& options);

/// page.html, as the build puts it into the program.
extern const std::string_view live_page;

/// Starts the brokers, the workers and the source, and serves the page on which a person watches
/// and kills them:
///
///     GET /                  the page
///     GET /state             what it shows (state.h); the first line leaves now
///     POST /kill/broker-2    or a worker; it starts again after a while
///     POST /rate/2000        the source sends this many lines per second from now on
///     POST /report           for the workers (report.h)
///
/// Returns when the person presses Ctrl-C. Throws std::runtime_error if something cannot go on.
void run_live(Options options);

/// The main() of a worker's process.
void run_worker(const Options& options, std::uint32_t number);

}  // namespace octet::live
