#include "stage8-capstone/apps/service/stages/4-raft/store.h"

#include <gtest/gtest.h>

#include <asio/experimental/awaitable_operators.hpp>

#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/tests/fake_cache.h"

namespace octet::service::app {
namespace {

TEST(RaftStore, FailsOverFromAnUnresponsiveClient) {
  using asio::experimental::awaitable_operators::operator||;

  asio::io_context io(1);
  FakeCache silent(io);
  FakeCache other(io);
  const auto store = make_raft_store({net::loopback(silent.port), net::loopback(other.port)});

  silent.is_paused = true;
  const auto give_up = [&]() -> asio::awaitable<void> {
    while (silent.commands == 0) co_await wait_for(std::chrono::milliseconds(1));
  };
  block_on(io, store->execute(kv::Get{"seat"}) || give_up());

  silent.is_paused = false;
  block_on(io, store->execute(kv::Put{"seat", "7"}));
  EXPECT_EQ(other.values["seat"], "7");
}

TEST(RaftStore, DoesNotRepeatAWriteAfterALostConnection) {
  asio::io_context io(1);
  asio::ip::tcp::acceptor dying(io, loopback(0));
  dying.async_accept([](asio::error_code, asio::ip::tcp::socket) {});
  FakeCache other(io);
  const auto store =
      make_raft_store({net::loopback(dying.local_endpoint().port()), net::loopback(other.port)});

  EXPECT_THROW(block_on(io, store->execute(kv::Append{"claims", "7"})), std::runtime_error);
  EXPECT_EQ(other.commands, 0);
}

}  // namespace
}  // namespace octet::service::app
