#pragma once

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "runtime/http/message.h"
#include "runtime/process/fleet.h"
#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/service/fleet/programs.h"

namespace octet::service::app {

/// The programs that make up a service under test.
struct Programs {
  std::string service;
  std::string kv_node;
  std::string kv_gateway;
  Pieces pieces;
  int mutant = 0;  // selects the mistake of a planted program (planted.cmake)
};

/// The whole service with an empty database, operated through its dashboard. So that a slow machine
/// can't change a verdict, tests wait for states rather than for durations. Every function throws
/// std::runtime_error if its state hasn't been reached after three minutes.
class RunningService {
 public:
  /// Returns once the balancers send requests to all frontends.
  explicit RunningService(const Programs& programs);
  ~RunningService() { processes_.stop("the service"); }
  RunningService(const RunningService&) = delete;
  RunningService& operator=(const RunningService&) = delete;

  void wait_until(const std::string& goal, const std::function<bool()>& is_reached);
  void let_time_pass(std::chrono::seconds time) { io_.run_for(time); }

  /// Posts one of the dashboard's actions, such as "/kill/server-2".
  void click(const std::string& action);

  /// Kills the dashboard's process, even at a time when its own button refuses to.
  void kill_dashboard();

  /// Returns what the dashboard shows, or its entry for one server.
  nlohmann::json state();
  nlohmann::json server(const std::string& name);

  /// Returns another page of the dashboard, such as "/night/receipt.html".
  std::string page(const std::string& target);

  /// Sends one request to the shop. Each visitor's comes from a different address.
  std::optional<http::Response> visit(const http::Request& request, std::uint32_t visitor = 0);

  /// Sends a request straight to one of the frontends that the service starts with.
  std::optional<http::Response> ask_frontend(int number, const http::Request& request);

  /// Buys the next free seat of section 0, retrying until that is confirmed. Returns the seat.
  int buy_seat();

  /// Closes the books and returns their final state. `meanwhile` runs once the workers are up.
  nlohmann::json close_books(const std::function<void()>& meanwhile = [] {});

 private:
  std::optional<http::Response> ask(std::uint16_t port, const http::Request& request,
                                    std::uint32_t visitor = 0);

  asio::io_context io_{1};
  asio::executor_work_guard<asio::io_context::executor_type> work_guard_{io_.get_executor()};
  TemporaryFolder data_;
  std::uint16_t shop_port_ = 0;
  std::uint16_t dashboard_port_ = 0;
  int sold_seats_ = 0;
  octet::Fleet processes_;
};

}  // namespace octet::service::app
