// Tests that a peer's word for a restored folder covers every message of the node's earlier run.
// The test plays node 2 over plain sockets.
#include <gtest/gtest.h>

#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/write.hpp>
#include <memory>
#include <string>
#include <vector>

#include "runtime/tcp/frames.h"
#include "runtime/tcp/runner.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/conformance/scripted_node.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::runner_peers_test {

using Socket = asio::ip::tcp::socket;
using Texts = std::vector<std::string>;
using conformance::Protocol;

std::shared_ptr<NodeFolder> open_folder(const std::filesystem::path& path) {
  return std::make_shared<NodeFolder>(NodeFolder::Options{
      .path = path, .protocol = "test", .self = 1, .first_members = {1, 2}, .group = {2}});
}

/// Node 1, which reports every message that it gets.
class NodeOne {
 public:
  explicit NodeOne(std::shared_ptr<NodeFolder> folder)
      : runner_(io_,
                {.id = 1, .protocol = "test", .listen = {}, .peers = {{2, {}}}, .folder = folder},
                make_node(conformance::ScriptedNode()), folder->log()) {
    runner_.on_output = [this](const Bytes& bytes) {
      Protocol::Output output{conformance::Saw()};
      decode(bytes, output);
      const std::string what = std::get<conformance::Saw>(output).what;
      if (what.starts_with("from")) received_.push_back(what);
    };
    runner_.start();
  }

  Socket connect() {
    Socket socket(io_);
    socket.connect({asio::ip::address_v4::loopback(), runner_.port()});
    return socket;
  }

  /// Sends a message, and returns whether the node has handled it instead of hanging up.
  bool takes(Socket& socket, const std::string& text) {
    send(socket, encode(Protocol::Message(conformance::Payload{text})) + encode(tcp::Trailer()));

    const auto is_closed = std::make_shared<bool>(false);
    socket.async_wait(Socket::wait_read, [is_closed](asio::error_code) { *is_closed = true; });
    const std::size_t count = received_.size();
    while (!*is_closed && received_.size() == count) io_.run_one();
    return received_.size() > count;
  }

  static void send(Socket& socket, const Bytes& bytes) {
    std::string frame;
    tcp::append_frame(frame, bytes);
    asio::write(socket, asio::buffer(frame));
  }

  bool has_started() const { return runner_.has_started(); }

 private:
  asio::io_context io_{1};
  tcp::Runner runner_;
  Texts received_;
};

void greet(Socket& socket, std::uint64_t run, std::uint64_t receivers_run = 0) {
  tcp::Hello hello{.protocol = "test", .from = 2, .receivers_run = receivers_run};
  hello.folder.rollbacks.run.began = run;
  NodeOne::send(socket, encode(hello));
}

TEST(RunnerPeers, ANewRunSilencesTheOldOneEvenIfTheClockWasSetBack) {
  const TemporaryFolder data;
  NodeOne node(open_folder(data.path()));
  Socket old_run = node.connect();
  greet(old_run, /*run=*/200);
  ASSERT_TRUE(node.takes(old_run, "in time"));

  Socket new_run = node.connect();
  greet(new_run, /*run=*/100);
  ASSERT_TRUE(node.takes(new_run, "restarted"));

  EXPECT_FALSE(node.takes(old_run, "delayed"));
}

TEST(RunnerPeers, ADelayedGreetingDoesNotBringTheOldRunBack) {
  const TemporaryFolder data;
  NodeOne node(open_folder(data.path()));
  Socket old_run = node.connect();
  Socket new_run = node.connect();
  greet(new_run, /*run=*/200);
  ASSERT_TRUE(node.takes(new_run, "restarted"));

  greet(old_run, /*run=*/100);

  EXPECT_FALSE(node.takes(old_run, "delayed"));
  EXPECT_TRUE(node.takes(new_run, "still there"));
}

TEST(RunnerPeers, ACopyTakesOnlyTheWordOfAPeerThatKnowsItsNewRun) {
  const TemporaryFolder data;
  open_folder(data.path() / "original")->confirm();
  copy(data.path() / "original", data.path() / "copy", std::filesystem::copy_options::recursive);
  const std::shared_ptr<NodeFolder> folder = open_folder(data.path() / "copy");
  const std::uint64_t new_run = folder->greeting_for(2).rollbacks.run.began;
  NodeOne node(folder);

  Socket early = node.connect();
  greet(early, /*run=*/100, /*receivers_run=*/new_run - 1);
  EXPECT_FALSE(node.takes(early, "too early"));
  EXPECT_FALSE(node.has_started());

  Socket informed = node.connect();
  greet(informed, /*run=*/100, /*receivers_run=*/new_run);
  EXPECT_TRUE(node.takes(informed, "welcome back"));
}

}  // namespace octet::runner_peers_test
