#include "graders/harness/processes/node_process.h"

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <chrono>
#include <string>
#include <thread>
#include <utility>

#include "runtime/net/resolve.h"
#include "runtime/storage/file_disk.h"
#include "runtime/tcp/frames.h"
#include "runtime/tcp/runner.h"
#include "runtime/tcp/spawn.h"

namespace octet::grading {
namespace {

using asio::ip::tcp;

/// Adds the latency of a spinning disk so that kills will interrupt writes, although no verdict
/// relies on this. We never wait for the real disk, whose latency depends on the machine's load.
class SlowDisk final : public Disk {
 public:
  explicit SlowDisk(const NodeSpec& spec)
      : file_(spec.data, spec.protocol, Survives::process_crash) {}

  std::vector<Bytes> read() const override { return file_.read(); }
  void write(std::span<const AnyEffect> writes) override {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
    file_.write(writes);
  }

 private:
  FileDisk file_;
};

octet::tcp::RunnerOptions options_of(const NodeSpec& spec) {
  octet::tcp::RunnerOptions options{
      .id = spec.id, .protocol = spec.protocol, .listen = {}, .peers = {}};
  for (const auto& [id, at] : spec.nodes) options.peers[id] = octet::net::address_of(at);
  options.listen = options.peers.extract(spec.id).mapped();
  return options;
}

class HostedNode {
 public:
  HostedNode(asio::io_context& io, const NodeSpec& spec)
      : runner_(io, options_of(spec), spec.make(), std::make_unique<SlowDisk>(spec)),
        acceptor_(io, {asio::ip::address_v4::loopback(), 0}),
        control_(io) {
    runner_.on_output = [this](const Bytes& output) { reply(EmittedOutput{output}); };
    runner_.start();
    asio::co_spawn(io, [this] { return serve(); }, octet::tcp::rethrow);
  }

  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

 private:
  asio::awaitable<void> serve() {
    control_ = co_await acceptor_.async_accept(asio::use_awaitable);
    octet::tcp::FrameReader frames(control_);
    while (const auto frame = co_await frames.next()) {
      ControlMessage message;
      decode(*frame, message);
      std::visit([this](const auto& what) { handle(what); }, message);
    }
  }

  void handle(const InjectInput& what) { runner_.input(what.input); }
  void handle(const BlockPeers& what) {
    runner_.heal();
    for (const NodeId peer : what.from) runner_.cut(peer);
  }
  void handle(const RequestView&) { reply(CurrentView{runner_.node().view_json()}); }

  /// Blocking is safe here, since the test reads all replies.
  void reply(const ControlReply& what) {
    std::string frame;
    octet::tcp::append_frame(frame, encode(what));
    asio::error_code gone;
    asio::write(control_, asio::buffer(frame), gone);
  }

  octet::tcp::Runner runner_;
  tcp::acceptor acceptor_;
  tcp::socket control_;
};

}  // namespace

StartServer start_node(NodeSpec spec) {
  return [spec = std::move(spec)](asio::io_context& io) -> HostedServer {
    auto node = std::make_shared<HostedNode>(io, spec);
    const std::uint16_t port = node->port();
    return {.server = std::move(node), .port = port, .stop = [&io] { io.stop(); }};
  };
}

}  // namespace octet::grading
