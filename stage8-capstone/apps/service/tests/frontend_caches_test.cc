// Tests the frontend's own cache, and the seat maps and sessions that it keeps in shared ones.
#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/post.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "stage8-capstone/apps/service/tests/frontend_fixture.h"

namespace octet::service::app::frontend_tests {
namespace {

using namespace std::chrono_literals;

TEST(Frontend, ManyReadersCauseOneQuery) {
  const FakeClock clock;
  Service service;
  for (const http::Response& page : service.ask(std::vector<http::Request>(20))) {
    EXPECT_EQ(page.status, 200u);
  }
  EXPECT_EQ(service.gateway.targets.size(), 1u);
}

TEST(Frontend, WaitingReadersGiveUpAfterTwoFailures) {
  const FakeClock clock;
  asio::io_context io(1);
  ResponseCache cache(io);
  int fetches = 0;

  const ResponseCache::Fetcher fail = [&]() -> asio::awaitable<http::Response> {
    ++fetches;
    for (int turn = 0; turn < 10; ++turn) co_await asio::post(io, asio::use_awaitable);
    co_return http::Response{.status = fetches == 1 ? 429u : 503u};
  };

  const std::string target = "/seats";
  for (int i = 0; i < 20; ++i) {
    asio::co_spawn(io, cache.get(target, Clock::now() + 1h, fail), asio::detached);
  }
  io.run();

  EXPECT_EQ(fetches, 2);
}

TEST(Frontend, FrontendsShareASeatMapUntilAPurchase) {
  const FakeClock clock;
  Service service(1);
  service.browse("/");

  service.change_frontend();
  EXPECT_TRUE(service.browse("/").contains("through frontend-1, cache-1."));
  EXPECT_EQ(service.gateway.targets.size(), 1u);

  service.ask({purchase});
  service.change_frontend();
  EXPECT_TRUE(service.browse("/").contains(taken_seat));
}

TEST(Frontend, SharedSeatMapsExpireEvenIfTheCacheKeepsThem) {
  FakeClock clock;
  Service service(1);
  service.browse("/");

  clock.advance(1s);
  service.change_frontend();
  service.browse("/");
  EXPECT_EQ(service.gateway.targets.size(), 2u);
}

TEST(Frontend, TheFrontPageCreatesNoSession) {
  const FakeClock clock;
  Service service(1);
  service.browse("/");

  service.caches[0].commands = 0;
  service.browse("/");
  EXPECT_EQ(service.caches[0].commands, 0);
  EXPECT_EQ(service.cookie, "");
}

TEST(Frontend, ASessionServesAllFrontendsAndMovesOnce) {
  const FakeClock clock;
  Service service(2);
  service.caches[1].is_listed = false;
  service.change_frontend();
  service.browse("/?section=1");

  service.change_frontend();
  EXPECT_TRUE(service.browse("/?section=2").contains("cache-1: 2, 1<"));

  std::swap(service.caches[0].is_listed, service.caches[1].is_listed);
  service.change_frontend();
  EXPECT_TRUE(service.browse("/?section=3").contains("cache-2: 3<"));

  service.caches[0].is_listed = true;
  service.change_frontend();
  EXPECT_TRUE(service.browse("/").contains("cache-2: 3<"));
}

TEST(Frontend, NobodySeesTheSessionOfAnother) {
  const FakeClock clock;
  Service service(1);
  service.browse("/?section=1");
  const std::string genuine = service.cookie;

  const std::string chosen(32, '0');
  service.caches[0].values["session:" + chosen] = service.caches[0].values.begin()->second;
  const std::string forged = "session=" + chosen + genuine.substr(genuine.find('.'));

  for (const std::string& cookie : {forged, genuine + "0", genuine.substr(0, 12)}) {
    service.cookie = cookie;
    EXPECT_FALSE(service.browse("/?section=3").contains("3, 1<")) << cookie;
    EXPECT_NE(service.cookie, cookie);
  }
}

TEST(Frontend, AWrongCacheFailsNoRequest) {
  const FakeClock clock;
  for (const char* const reply :
       {"-ERR no\r\n", "$-1\r\n", "+OK\r\n", "*0\r\n", ":1\r\n:2\r\n", "?"}) {
    Service service(1);
    service.browse("/?section=1");
    service.caches[0].wrong_reply = reply;
    service.browse("/");
    service.browse("/?section=3");
  }
}

TEST(Frontend, APausedCacheFailsNoRequest) {
  Service service(1);
  service.caches[0].is_paused = true;
  service.browse("/");
  EXPECT_TRUE(service.browse("/?section=1").contains("cache-1 does not respond"));
  EXPECT_EQ(service.ask({purchase}).at(0).status, 200u);
}

}  // namespace
}  // namespace octet::service::app::frontend_tests
