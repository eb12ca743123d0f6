// Adds and removes groups of the sharded store and kills servers while clients write and read keys
// (`./lab test service`). Prints "PASS STEP" or "FAIL STEP: REASON" for each step.
//
// So that a slow machine cannot change a verdict, each step waits for a state or a number of keys,
// and the clients omit an application server's three-second timeout.
#include <fmt/format.h>

#include <asio/co_spawn.hpp>
#include <asio/executor_work_guard.hpp>
#include <chrono>
#include <cstdlib>
#include <functional>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>

#include "runtime/http/client.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/tcp/spawn.h"
#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/stages/4-raft/store.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

constexpr std::uint16_t gateway_port = 18'041;  // first of three consecutive ports
constexpr std::size_t keys_per_step = 20;
constexpr Clock::duration overall_timeout = 180s;  // only to catch a step that hangs

/// Runs the service with an empty database and one client per store gateway. All functions throw
/// std::runtime_error as soon as a request fails.
class ShardFixture {
 public:
  ShardFixture() { start(); }

  void start() {
    setenv("OCTET_REQUEST_TIMEOUT", "180", 1);
    processes_.start("the service",
                     {OCTET_SERVICE, "--database", "shards", "--kv-node", OCTET_SHARDS_NODE,
                      "--kv-gateway", OCTET_SHARDS_GATEWAY, "--data", data_.path(), "--port",
                      std::to_string(ports_[0]), "--dashboard", std::to_string(ports_[1])});
    processes_.wait_for(ports_[1]);
    for (std::uint16_t i = 0; i < 3; ++i) processes_.wait_for(gateway_port + i);

    is_load_running_ = true;
    for (std::uint16_t i = 0; i < 3; ++i) {
      asio::co_spawn(io_, write_and_read(gateway_port + i), tcp::rethrow);
    }
  }

  void stop() {
    end_load();
    processes_.stop("the service");
  }

  void click(const std::string& target) {
    if (ask("POST", target).status != 200)
      throw std::runtime_error("the dashboard rejected POST " + target);
  }

  /// Waits until exactly these groups are running and hold all shards, and then until more keys
  /// have been written.
  void await_groups(const std::vector<int>& numbers) {
    wait_until([&] {
      const json store = state().at("store");
      std::vector<int> members;
      for (const json& group : store.at("groups")) {
        members.push_back(group.at("held").empty() ? 0 : group.at("number").get<int>());
      }
      return members == numbers && store.at("areMovesOver").get<bool>();
    });
    await_keys();
  }

  /// Kills a server with SIGKILL, calls `then`, and restarts the server after more keys have been
  /// written.
  void crash(const std::string& tier, const std::string& role, const std::function<void()>& then) {
    std::string name;
    wait_until([&] {
      const json servers = state().at("servers");
      for (const json& server : servers) {
        if (server.at("tier") == tier && server.at("role") == role) name = server.at("name");
      }
      return !name.empty();
    });

    click("/kill/" + name);
    then();
    await_keys();
    click("/start/" + name);
  }

  /// Reads every acknowledged key, and counts the keys on the dashboard.
  void check_keys() {
    end_load();
    const auto store = make_raft_store({net::loopback(gateway_port)});
    for (const std::string& key : keys_) block_on(io_, read_back(*store, key));

    wait_until([&] {
      const json groups = state().at("store").at("groups");
      std::size_t keys = 0;
      for (const json& group : groups) {
        for (const json& shard : group.at("held")) keys += shard.at("keys").get<std::size_t>();
      }
      return keys == keys_.size();
    });
  }

  void buy_seat() {
    http::Client browser(io_, loopback(ports_[0]));
    const http::Request request{.method = "POST", .body = "customer=1&seat=5"};
    wait_until([&] {
      const auto page = block_on(io_, browser.ask(request, overall_timeout));
      return page && page->body.find("Seat 5 is yours") != std::string::npos;
    });
  }

 private:
  /// Checks that the key's value is its own name, appended exactly once.
  static asio::awaitable<kv::Result> read_back(Store& store, std::string key) {
    const kv::Operation get = kv::Get{key};
    const kv::Result result = co_await store.execute(get);
    const std::string& value = std::get<kv::Value>(result).value;
    if (value != key) throw std::runtime_error(fmt::format("{} has the value \"{}\"", key, value));
    co_return result;
  }

  asio::awaitable<void> write_and_read(std::uint16_t gateway) {
    const std::vector gateways = {net::loopback(gateway)};
    const std::unique_ptr<Store> store = make_raft_store(gateways);
    ++client_count_;

    while (is_load_running_) {
      const std::string key = fmt::format("key/{}", ++key_count_);
      const kv::Operation append = kv::Append{key, key};
      co_await store->execute(append);
      keys_.push_back(key);
      co_await read_back(*store, key);
      co_await wait_for(20ms);
    }

    --client_count_;
  }

  void await_keys() {
    const std::size_t wanted = keys_.size() + keys_per_step;
    wait_until([&] { return keys_.size() >= wanted; });
  }

  /// Stops the clients after letting them finish their current requests.
  void end_load() {
    is_load_running_ = false;
    wait_until([&] { return client_count_ == 0; });
  }

  void wait_until(const std::function<bool()>& has_happened) {
    const Clock::time_point deadline = Clock::now() + overall_timeout;
    while (!has_happened()) {
      if (Clock::now() > deadline) {
        throw std::runtime_error("timed out; the store's state is " + state().at("store").dump());
      }
      io_.run_for(100ms);
    }
  }

  json state() { return json::parse(ask("GET", "/state").body); }

  http::Response ask(const std::string& method, const std::string& target) {
    http::Client dashboard(io_, loopback(ports_[1]));
    const http::Request request{.method = method, .target = target};
    const auto response = block_on(io_, dashboard.ask(request, overall_timeout));
    if (!response) throw std::runtime_error("the dashboard did not respond");
    return *response;
  }

  const TemporaryFolder data_;
  const std::vector<std::uint16_t> ports_ = free_ports(2);  // the service's and the dashboard's
  octet::Fleet processes_;
  asio::io_context io_{1};
  asio::executor_work_guard<asio::io_context::executor_type> work_guard_{io_.get_executor()};
  std::vector<std::string> keys_;  // keys whose writes were acknowledged
  bool is_load_running_ = false;
  int client_count_ = 0;
  int key_count_ = 0;
};

/// Runs the steps in order, keeping the current step's name in `step`.
void run_steps(std::string& step) {
  const auto next = [&](const char* name) {
    fmt::print("PASS {}\n", std::exchange(step, name));
    std::fflush(stdout);
  };
  ShardFixture fixture;
  fixture.await_groups({1, 2});

  next("no request fails while a group joins");
  fixture.click("/add/groups");
  fixture.await_groups({1, 2, 3});

  next("no request fails after kill -9 of a leader");
  fixture.crash("group-3", "leader", [] {});

  next("no request fails after kill -9 of a follower");
  fixture.crash("group-2", "follower", [] {});

  next("no request fails while a group leaves after kill -9 of the leading controller");
  fixture.crash("controllers", "leader", [&] {
    fixture.click("/remove/group-1");
    fixture.await_groups({2, 3});
  });

  next("no request fails while a group joins again with its old disks");
  fixture.click("/add/groups");
  fixture.await_groups({1, 2, 3});

  next("a restarted service moves all shards back to two groups");
  fixture.stop();
  fixture.start();
  fixture.await_groups({1, 2});

  next("no key is lost, and the dashboard counts each key once");
  fixture.check_keys();

  next("the box office sells a seat");
  fixture.buy_seat();
  fixture.stop();
  next("");
}

}  // namespace
}  // namespace octet::service::app

int main() {
  std::string step = "two groups of the sharded store accept writes";
  try {
    octet::service::app::run_steps(step);
  } catch (const std::exception& error) {
    fmt::print("FAIL {}: {}\n", step, error.what());
    return 1;
  }
}
