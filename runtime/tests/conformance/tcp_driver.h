#pragma once

#include <gtest/gtest.h>
#include <unistd.h>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "runtime/storage/file_disk.h"
#include "runtime/tcp/runner.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/conformance/observation.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::conformance {

/// Real sockets, files and timers, all in one process.
class TcpDriver : public Rules {
 public:
  TcpDriver() {
    // Use a per-process loopback address, so that other tests can't take a crashed node's port.
    const auto pid = static_cast<std::uint32_t>(getpid());
    const asio::ip::address_v4 address(0x7f800000U | (pid & 0x3fffffU));
    for (const NodeId id : {1, 2}) {
      nodes_[id] = {address.to_string(), static_cast<std::uint16_t>(7000 + id.value)};
    }
    for (const NodeId id : {1, 2}) restart(id);
    wait_until_connected();
  }

  void input(NodeId id, const std::vector<Step>& steps) {
    ASSERT_TRUE(running_.at(id)->runner.input(encode(Protocol::Input(Script{steps}))));
  }
  void send_garbage(NodeId id) { EXPECT_FALSE(running_.at(id)->runner.input("\x01rubbish")); }
  void crash(NodeId id) { running_.erase(id); }

  void restart(NodeId id) {
    auto peers = nodes_;
    const auto own = peers.extract(id);
    auto process = std::make_unique<Process>(
        tcp::RunnerOptions{
            .id = id, .protocol = "puppet", .listen = own.mapped(), .peers = std::move(peers)},
        folder_.path() / std::to_string(id.value));

    process->runner.on_output = [this, id](const Bytes& output) { record_output(id, output); };
    process->runner.start();
    running_[id] = std::move(process);
  }

  testing::AssertionResult reaches(NodeId id, const Strings& outputs) {
    run_until([&] { return outputs_[id].size() >= outputs.size(); });
    if (!broken_.empty()) return testing::AssertionFailure() << broken_;
    if (outputs_[id] == outputs) return testing::AssertionSuccess();
    return testing::AssertionFailure() << "it emitted " << testing::PrintToString(outputs_[id]);
  }

 private:
  /// Destroying a Process simulates a crash by discarding all pending handlers and messages.
  struct Process {
    Process(tcp::RunnerOptions options, const std::filesystem::path& data)
        : runner(io, std::move(options), make_node(ScriptedNode()),
                 std::make_unique<FileDisk>(data, "puppet")) {}
    asio::io_context io{1};
    tcp::Runner runner;
  };

  /// Sends probes until one arrives, because messages can be dropped before the link is up.
  void wait_until_connected() {
    const Step hello{.kind = Step::Kind::send, .text = "hello", .to = 2};
    run_until([&] {
      if (!is_connected_) input(1, {hello});
      return is_connected_;
    });
    if (!is_connected_) throw std::runtime_error("timed out waiting for the nodes to connect");
  }

  /// The generous timeout should expire only if there is a bug.
  void run_until(const std::function<bool()>& condition) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!condition() && std::chrono::steady_clock::now() < end) {
      for (const auto& [id, process] : running_) {
        process->io.run_one_for(std::chrono::milliseconds(1));
      }
    }
  }

  void record_output(NodeId id, const Bytes& output) {
    const std::string text = texts(decoded<Protocol::Output>({output})).front();
    if (text == "from 1: hello") {
      is_connected_ = true;
      return;
    }
    outputs_[id].push_back(text);
    if (broken_.empty()) broken_ = broken_rule(observe());
  }

  Observation observe() const {
    Observation observation{.outputs = outputs_, .disks = {}};
    for (const auto& [id, process] : running_) {
      observation.disks[id] = texts(decoded<Protocol::Record>(process->runner.durable_records()));
    }
    return observation;
  }

  TemporaryFolder folder_;
  std::map<NodeId, net::Address> nodes_;
  std::map<NodeId, std::unique_ptr<Process>> running_;
  std::map<NodeId, Strings> outputs_;
  bool is_connected_ = false;
  std::string broken_;  // first violated rule
};

}  // namespace octet::conformance
