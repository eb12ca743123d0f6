#include "stage4-raft/apps/kv/value_limit.h"

#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/use_awaitable.hpp>
#include <map>

#include "stage4-raft/apps/kv/commands.h"

namespace octet::kv::demo {
namespace {

const std::string too_large = "-ERR the value would exceed the limit of 8388608 bytes\r\n";

/// A store with one value, behind a ValueLimit.
class LimitedValue {
 public:
  /// Starts the appends together, and returns how often each reply was given.
  std::map<std::string, int> append(int count, std::size_t bytes) {
    std::map<std::string, int> replies;
    for (int i = 0; i < count; ++i) {
      asio::co_spawn(io_, limit_.append({"key", std::string(bytes, 'x')}),
                     [&](std::exception_ptr, const std::string& reply) { ++replies[reply]; });
    }

    io_.restart();
    io_.run();
    return replies;
  }

  std::string value;
  int reads = 0;

 private:
  asio::awaitable<ClientOutput> execute(Operation operation) {
    co_await asio::post(io_, asio::use_awaitable);
    if (const auto* const append = std::get_if<Append>(&operation)) {
      value += append->value;
      co_return Done{1, Stored{}};
    }

    ++reads;
    const Done done{1, Value{value}};
    co_return done;
  }

  asio::io_context io_;
  ValueLimit limit_{[this](const Operation& operation) { return execute(operation); }};
};

TEST(ValueLimit, SmallValuesCostNoRead) {
  LimitedValue store;
  EXPECT_EQ(store.append(1000, 100)["+OK\r\n"], 1000);
  EXPECT_EQ(store.reads, 0);
}

TEST(ValueLimit, RefusesTheAppendThatWouldPassTheLimit) {
  LimitedValue store;
  for (int i = 0; i < 8; ++i) store.append(1, 1 << 20);
  EXPECT_EQ(store.value.size(), ValueLimit::max_value_bytes);
  EXPECT_EQ(store.append(1, 1)[too_large], 1);

  store.value = "overwritten";
  EXPECT_EQ(store.append(1, 1)["+OK\r\n"], 1);
}

TEST(ValueLimit, CountsAppendsInFlight) {
  LimitedValue store;
  EXPECT_EQ(store.append(20, 1 << 20)[too_large], 12);
  EXPECT_EQ(store.value.size(), ValueLimit::max_value_bytes);
}

TEST(KvCommands, AnOversizedOperationNamesTheLimit) {
  EXPECT_EQ(answer_for(Put{"x", std::string(1 << 20, 'x')}, Failed{}),
            "-FAILED the key and values exceed the limit of 1048576 bytes\r\n");
  EXPECT_EQ(answer_for(Put{"x", "1"}, Failed{}), answer(Failed{}));
}

}  // namespace
}  // namespace octet::kv::demo
