#include <gtest/gtest.h>

#include <asio/experimental/awaitable_operators.hpp>

#include "stage8-capstone/apps/service/application/note_repository.h"
#include "stage8-capstone/apps/service/tests/block_on.h"
#include "stage8-capstone/apps/service/tests/fake_cache.h"

namespace octet::service::demo {
namespace {

TEST(KvRepository, APageIsOneRoundAndASearchSeesAllNotes) {
  asio::io_context io(1);
  FakeCache gateway(io);
  const auto writer = make_kv_repository({net::loopback(gateway.port)});
  const auto reader = make_kv_repository({net::loopback(gateway.port)});
  EXPECT_TRUE(block_on(io, reader->latest({})).empty());
  for (int id = 1; id <= 610; ++id) block_on(io, writer->add(id == 1 ? "a needle" : "hay"));
  EXPECT_EQ(block_on(io, reader->latest({})).at(0).id, 610u);
  gateway.commands = 0;
  EXPECT_EQ(block_on(io, reader->latest({})).at(19).id, 591u);
  EXPECT_EQ(block_on(io, reader->latest({.before = 591})).at(19).id, 571u);
  EXPECT_EQ(gateway.commands, 2);
  gateway.values["notes:1"] += gateway.values["notes:1"];  // as if each APPEND had been retried
  EXPECT_EQ(block_on(io, reader->latest({.word = "needle"})).size(), 1u);
  EXPECT_EQ(block_on(io, reader->summarise()).notes, 610u);
}

TEST(KvRepository, LeavesASilentGateway) {
  using asio::experimental::awaitable_operators::operator||;
  asio::io_context io(1);
  FakeCache silent(io);
  FakeCache other(io);
  const auto notes = make_kv_repository({net::loopback(silent.port), net::loopback(other.port)});
  silent.is_paused = true;
  const auto give_up = [&]() -> asio::awaitable<void> {
    while (silent.commands == 0) co_await wait_for(std::chrono::milliseconds(1));
  };
  block_on(io, notes->summarise() || give_up());
  silent.is_paused = false;
  block_on(io, notes->add("milk"));
  EXPECT_EQ(other.values["notes"], "1");
}

}  // namespace
}  // namespace octet::service::demo
