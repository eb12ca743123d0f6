#include "stage8-capstone/apps/service/fleet/fleet.h"

#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <regex>
#include <set>

#include "runtime/http/client.h"
#include "runtime/http/server.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/dashboard/visitor_probe.h"
#include "stage8-capstone/apps/service/security/control_port.h"
#include "stage8-capstone/apps/service/servers/stand_in_proxy.h"
#include "stage8-capstone/apps/service/stages/jobs.h"

namespace octet::service::app {
namespace {

TEST(Fleet, SeesWhichServersOfAnotherProgramAreUp) {
  asio::io_context io;
  asio::ip::tcp::acceptor acceptor(io, loopback(0));
  const auto server = std::make_shared<Server>();
  server->port = acceptor.local_endpoint().port();

  // The server is probed twice a second, so only a broken probe exhausts this many handlers.
  const auto run_until_up_is = [&](bool is_up) {
    for (int handlers = 0; handlers < 100 && server->is_up() != is_up; ++handlers) io.run_one();
  };

  asio::co_spawn(io, probe(server), asio::detached);
  run_until_up_is(true);
  ASSERT_TRUE(server->is_up());

  acceptor.close();
  run_until_up_is(false);
  EXPECT_FALSE(server->is_up());
}

TEST(Fleet, ChangesOnlySettingsOfAnotherProgramsServers) {
  asio::io_context io;
  FleetConfig config;
  config.starts_servers = false;
  Fleet fleet(io, config);

  EXPECT_TRUE(fleet.apply_action("slow", "frontend-1"));
  EXPECT_FALSE(fleet.apply_action("kill", "frontend-1"));
  EXPECT_FALSE(fleet.scale_up("frontends"));
}

TEST(Fleet, TheStagesOfAnotherProgramsServersAreUnknown) {
  FleetConfig config;
  config.starts_servers = false;
  config.pieces = {"collector", "membership", "books", "audience"};

  for (const int stage : {1, 4, 5, 6, 7}) {
    EXPECT_EQ(stage_jobs(config).at(stage - 1).origin, Origin::unknown) << "stage " << stage;
  }
}

TEST(Fleet, ASecondInstanceUsesNoneOfTheDefaultPorts) {
  const std::regex default_port(R"(\b18[01]\d\d\b)");
  for (const char* const database : {"store", "shards"}) {
    FleetConfig config;
    config.kv_server = "cache";
    config.pieces.collector = "collector";
    config.database = database;
    config.port_offset = 300;

    for (const Server& server : initial_servers(config)) {
      for (const std::string& word : server.command) {
        EXPECT_FALSE(std::regex_search(word, default_port)) << server.name << ": " << word;
      }
    }
  }
}

TEST(Fleet, OnlyAnOpenShopOpensItsFrontendsToOtherHostNames) {
  const auto open_web_tiers = [](const net::Address& listen) {
    FleetConfig config;
    config.listen = listen;

    std::set<std::string> tiers;
    for (const Server& server : initial_servers(config)) {
      const bool is_open = std::ranges::contains(server.command, "--open");
      if (server.metrics != 0 && is_open) tiers.insert(server.tier);
    }
    return tiers;
  };

  EXPECT_EQ(open_web_tiers(net::loopback(8080)), std::set<std::string>());
  EXPECT_EQ(open_web_tiers({"*", 8080}), std::set<std::string>{"frontends"});
}

TEST(VisitorProbe, NoticesThatOneOfTwoEntrancesHangs) {
  asio::io_context io;
  const http::Server working(
      io, loopback(0), [](auto) -> asio::awaitable<http::Response> { co_return http::Response(); });
  const asio::ip::tcp::acceptor paused(io, loopback(0));

  VisitorProbe probe(io, {net::loopback(working.port()), net::address_of(paused.local_endpoint())});
  while (!probe.tally()) {
    probe.keep_running();
    io.run_one();
  }

  EXPECT_GT(probe.tally()->failures, 0u);
}

TEST(StandInProxy, ShowsABrowserAPageIfNoServerResponds) {
  asio::io_context io;
  const StandInProxy proxy(io, loopback(0), {});

  http::Client browser(io, loopback(proxy.port()));
  const http::Request request{.headers = {{"Accept", "text/html"}}};
  const http::Response page = block_on(io, browser.ask(request, std::chrono::hours(1))).value();

  EXPECT_EQ(page.status, 503u);
  EXPECT_TRUE(page.body.contains("that page: no server has responded.</p>")) << page.body;
}

TEST(StandInProxy, SkipsDrainedServersAndFailsOver) {
  asio::io_context io;
  const http::Server echo(io, loopback(0), [](auto request) -> asio::awaitable<http::Response> {
    co_return http::Response{.body = request.body};
  });

  std::vector<NodeId> tried;
  const auto alive = loopback(echo.port());
  const ProxyConfig config{.upstreams = {{{1, 0}, alive}, {{2, 1}, loopback(0)}, {{3, 1}, alive}},
                           .check_interval = std::chrono::hours(1),
                           .on_attempt = [&](const Attempt& each) { tried.push_back(each.host); }};
  const StandInProxy proxy(io, loopback(0), config);

  http::Client client(io, loopback(proxy.port()));
  const http::Request order{.method = "PUT", .body = "seat=5"};
  EXPECT_EQ(block_on(io, client.ask(order, config.check_interval)).value().body, order.body);
  EXPECT_EQ(tried, (std::vector<NodeId>{2, 3}));
}

TEST(ControlPort, IsLocalOrNeedsTheSecret) {
  EXPECT_THROW(ControlPort({"*", 1}, ""), std::invalid_argument);
  const ControlPort open({"*", 1}, "right");
  EXPECT_FALSE(open.refusal({.target = "/metrics"}));
  EXPECT_TRUE(open.refusal({.method = "POST"}));
  EXPECT_TRUE(open.refusal({.method = "POST", .headers = {authorization("wrong")}}));
  EXPECT_FALSE(open.refusal({.method = "POST", .headers = {authorization("right")}}));

  const ControlPort local(net::loopback(1), "");
  EXPECT_FALSE(local.refusal({.method = "POST"}));
}

}  // namespace
}  // namespace octet::service::app
