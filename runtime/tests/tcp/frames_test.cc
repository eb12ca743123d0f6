#include "runtime/tcp/frames.h"

#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <asio/write.hpp>
#include <vector>

#include "runtime/tcp/spawn.h"

namespace octet::tcp {
namespace {

TEST(Frames, ComeWholeOrNotAtAll) {
  asio::io_context io(1);
  asio::ip::tcp::acceptor acceptor(io, {asio::ip::address_v4::loopback(), 0});
  asio::ip::tcp::socket sender(io);
  sender.connect(acceptor.local_endpoint());
  asio::ip::tcp::socket receiver = acceptor.accept();

  std::vector<Bytes> frames;
  const auto read = [&]() -> asio::awaitable<void> {
    FrameReader reader(receiver);
    while (auto frame = co_await reader.next()) frames.push_back(*frame);
  };
  asio::co_spawn(io, read(), rethrow);

  std::string bytes;
  for (const char* message : {"hello", "", "world", "torn"}) append_frame(bytes, message);
  bytes.pop_back();

  for (const char byte : bytes) {
    asio::write(sender, asio::buffer(&byte, 1));
    io.poll();
  }

  sender.close();
  io.run();
  EXPECT_EQ(frames, (std::vector<Bytes>{"hello", "", "world"}));
}

}  // namespace
}  // namespace octet::tcp
