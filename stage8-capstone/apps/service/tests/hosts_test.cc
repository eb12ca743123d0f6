// Tests the service with each server on a separate host, waiting for progress instead of asserting
// on timing.
#include <fmt/format.h>
#include <sys/mount.h>

#include <nlohmann/json.hpp>
#include <optional>

#include "runtime/hosts/tests/fixture.h"
#include "stage8-capstone/apps/service/tests/compose.h"

namespace octet::service::app {
namespace {

using hosts::eventually;

/// Returns the first line of the response body, or nullopt on error.
std::optional<std::string> fetch(const std::string& url, const std::string& method = "GET") {
  const Fleet::Command command = {"curl", "--fail", "--silent", "--max-time",
                                  "20",   "-X",     method,     url};
  ChildProcess curl({command, Launch::Output::pipe});
  const std::string line = curl.read_line().value_or("");
  return curl.wait() == ExitStatus{} ? std::optional(line) : std::nullopt;
}

/// Returns the status with which the server at `url` responds to a request for another website.
std::string status_for_foreign_host(const std::string& url) {
  const Fleet::Command command = {
      "curl",      "--silent",    "--max-time",     "20",       "--output",
      "/dev/null", "--write-out", "%{http_code}\n", "--header", "Host: page.example",
      url};
  return ChildProcess({command, Launch::Output::pipe}).read_line().value_or("");
}

/// Buys one seat after another, repeating each order until it is confirmed.
class Customer {
 public:
  explicit Customer(std::string address) : address_(std::move(address)) {}

  std::size_t seats() const { return seats_; }

  bool try_to_buy() {
    if (!fetch(fmt::format("{}/seats?section=0&seat={}&customer=1", address_, seats_), "PUT")) {
      return false;
    }
    ++seats_;
    return true;
  }

  bool buys_seats() {
    const std::size_t goal = seats_ + 3;
    return eventually([&] { return try_to_buy() && seats_ == goal; });
  }

  bool sees_all_seats() const {
    return eventually([&] {
      const auto map = fetch(address_ + "/seats?section=0");
      return map && nlohmann::json::parse(*map).at("taken").size() == seats_;
    });
  }

 private:
  std::string address_;
  std::size_t seats_ = 0;
};

/// The dashboard expects the servers of topology.cc, so this also shows that the file has them all.
bool are_all_servers_up() {
  const std::optional<std::string> state = fetch("dashboard:8081/state");
  if (!state) return false;

  const nlohmann::json servers = nlohmann::json::parse(*state).at("servers");
  const auto is_up = [](const nlohmann::json& server) { return server.at("condition") == "up"; };
  return std::ranges::all_of(servers, is_up);
}

TEST(ServiceOnHosts, TheComposeFileLosesHostsAndNoPurchase) {
  const auto network = hosts::network_or_skip();
  if (!network) return;
  setenv("no_proxy", "*", 1);
  Compose compose(*network, OCTET_COMPOSE_FILE,
                  {{"with-caches", OCTET_WITH_CACHES},
                   {"octet_service", OCTET_SERVICE},
                   {"octet_certificates", OCTET_CERTIFICATES},
                   {"kv_node", OCTET_KV_NODE},
                   {"kv_gateway", OCTET_KV_GATEWAY},
                   {"octet_collector", OCTET_COLLECTOR},
                   {"octet_membership", OCTET_MEMBERSHIP},
                   {"octet_books", OCTET_BOOKS},
                   {"octet_audience", OCTET_AUDIENCE}});

  network->add("browser");
  network->enter("browser");
  ASSERT_TRUE(eventually([&] {
    compose.check();
    return are_all_servers_up();
  }));

  Customer customer("balancer-1:8080");
  ASSERT_TRUE(customer.buys_seats());

  // The gossip and the logs cross the hosts, too.
  EXPECT_TRUE(eventually([] {
    const auto status = nlohmann::json::parse(fetch("balancer-1b:18102/status").value_or("{}"));
    return status.value("members", nlohmann::json::object()).value("frontend-3", "") == "alive";
  }));
  EXPECT_TRUE(eventually([] {
    return nlohmann::json::parse(fetch("dashboard:8081/state").value_or("{}"))["purchase"]
        .is_object();
  }));

  // So do the replicas' views, which prove that stage 4 is written.
  EXPECT_TRUE(eventually([] {
    const auto state = nlohmann::json::parse(fetch("dashboard:8081/state").value_or("{}"));
    const auto is_leader = [](const nlohmann::json& server) {
      return server.at("role") == "leader";
    };
    return std::ranges::any_of(state.value("servers", nlohmann::json::array()), is_leader) &&
           state.at("stages").at(3).at("origin") == "yours";
  }));

  for (const char* const host : {"database-1", "database-2", "database-3", "store-client-1",
                                 "server-1", "gateway-1", "balancer-2"}) {
    network->isolate(host);  // prevents peers from seeing the connections close
    compose.kill(host);
    ASSERT_TRUE(customer.buys_seats()) << "without " << host;

    network->move(host);
    compose.start(host);
  }
  ASSERT_TRUE(customer.buys_seats());

  for (const char* const server : {"server-1", "server-2", "server-3", "server-4"}) {
    compose.kill(server);  // so that the seat map comes from the store
    compose.start(server);
  }
  EXPECT_TRUE(customer.sees_all_seats());

  const auto charges = nlohmann::json::parse(fetch("provider-1:18001/charges").value());
  EXPECT_EQ(charges.size(), customer.seats());
  for (const nlohmann::json& count : charges) EXPECT_EQ(count, 1);
}

TEST(ServiceOnHosts, TheDashboardIsolatesHosts) {
  const auto network = hosts::network_or_skip();
  if (!network) return;
  setenv("no_proxy", "*", 1);
  network->add("machine");  // a fresh host, on which the service's fixed ports are free
  network->enter("machine");
  umount2("/etc/hosts", MNT_DETACH);  // lets the service mount its own /etc/hosts

  const TemporaryFolder data;
  Fleet service;
  service.start("the service", {OCTET_SERVICE, "--netns", "--data", data.path(), "--kv-node",
                                OCTET_KV_NODE, "--kv-gateway", OCTET_KV_GATEWAY});
  service.wait_for(8080);
  Customer customer("127.0.0.1:8080");
  ASSERT_TRUE(customer.buys_seats());

  EXPECT_EQ(status_for_foreign_host("127.0.0.1:8080/seats?section=0"), "403");
  EXPECT_EQ(status_for_foreign_host("127.0.0.1:8081/state"), "403");

  ASSERT_TRUE(fetch("127.0.0.1:8081/isolate/database-1", "POST"));
  ASSERT_TRUE(fetch("127.0.0.1:8081/isolate/database-2", "POST"));
  EXPECT_FALSE(customer.try_to_buy())
      << "a purchase succeeded without a majority of the database servers";

  ASSERT_TRUE(fetch("127.0.0.1:8081/reconnect/database-1", "POST"));
  ASSERT_TRUE(customer.buys_seats());
  EXPECT_TRUE(customer.sees_all_seats());
}

}  // namespace
}  // namespace octet::service::app
