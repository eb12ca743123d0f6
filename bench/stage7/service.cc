#include "bench/stage7/service.h"

#include <fmt/format.h>

#include <asio/post.hpp>
#include <chrono>
#include <future>
#include <map>
#include <string>
#include <utility>

#include "runtime/process/ports.h"
#include "runtime/storage/file_disk.h"
#include "runtime/tcp/runner.h"
#include "stage4-raft/api/solution.h"
#include "stage7-crdt-bft/api/solution.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

namespace octet::bench {
namespace {

/// Long enough that a slow leader on a busy machine won't trigger a view change.
constexpr auto reply_timeout = std::chrono::seconds(10);

using Nodes = std::map<NodeId, std::unique_ptr<AnyNode>>;

/// Runs a node over TCP on a dedicated thread.
struct NodeThread {
  NodeThread(const octet::tcp::RunnerOptions& options, std::unique_ptr<AnyNode> node,
             const std::filesystem::path& folder)
      : runner(io, options, std::move(node), std::make_unique<FileDisk>(folder, options.protocol)) {
  }
  ~NodeThread() { io.stop(); }

  asio::io_context io{1};
  octet::tcp::Runner runner;
  std::future<void> running;  // joins the thread when destroyed
};

/// Base class for services whose nodes communicate over TCP.
class TcpService : public Service {
 public:
  explicit TcpService(const ServiceOptions& options) : options_(options) {}

  void check() override {
    for (auto& [id, machine] : machines_) {
      const auto status = machine.running.wait_for(std::chrono::seconds(0));
      if (status == std::future_status::ready) machine.running.get();
    }
  }

 protected:
  /// Opens all ports before starting any node, and calls `on_output` on the measuring thread.
  template <class Output>
  void start(const std::string& protocol, Nodes nodes,
             std::function<void(const Output&)> on_output) {
    const std::vector<std::uint16_t> ports = free_ports(nodes.size());
    auto port = ports.begin();
    std::map<NodeId, net::Address> endpoints;
    for (const auto& [id, node] : nodes) endpoints[id] = net::loopback(*port++);

    for (auto& [id, node] : nodes) {
      octet::tcp::RunnerOptions own{id, protocol, endpoints.at(id), endpoints};
      own.peers.erase(id);
      const auto folder = options_.folder / std::to_string(id.value);
      NodeThread& machine = machines_.try_emplace(id, own, std::move(node), folder).first->second;
      machine.runner.on_output = [this, on_output](const Bytes& bytes) {
        Output output;
        decode(bytes, output);
        asio::post(options_.io, [=] { on_output(output); });
      };
    }

    for (auto& [id, machine] : machines_) {
      machine.running = std::async(std::launch::async, [&own = machine] {
        own.runner.start();
        own.io.run();
      });
    }
  }

  template <class Input>
  void input(NodeId id, const Input& input) {
    NodeThread& machine = machines_.at(id);
    asio::post(machine.io, [&machine, bytes = encode(input)] { machine.runner.input(bytes); });
  }

  const ServiceOptions options_;

 private:
  std::map<NodeId, NodeThread> machines_;
};

class Pbft final : public TcpService {
 public:
  explicit Pbft(const ServiceOptions& options) : TcpService(options) {
    const bank::Setup setup{.common = {.replicas = first_ids(3 * options.max_faulty + 1),
                                       .request_timeout = reply_timeout,
                                       .max_batch = options.clients},
                            .clients = static_cast<std::uint32_t>(options.clients)};

    Nodes nodes;
    for (const NodeId id : setup.common.replicas) {
      nodes[id] = bank::make_byzantine_replica(id, setup);
    }
    nodes[bank::gateway] = bank::make_gateway(setup);

    start<bank::GatewayOutput>("pbft", std::move(nodes), [this](const bank::GatewayOutput& output) {
      const auto* paid = std::get_if<bank::Paid>(&output);
      if (paid != nullptr) options_.done(paid->client.value - bank::first_client);
    });
  }

  /// We ignore the client index because the gateway picks an idle client.
  void send(std::size_t) override {
    input(bank::gateway, bank::GatewayInput(bank::Pay{{{"", "all", 1}}}));
  }
};

class HotStuff final : public TcpService {
 public:
  explicit HotStuff(const ServiceOptions& options)
      : TcpService(options), replicas_(first_ids(3 * options.max_faulty + 1)) {
    Nodes nodes;
    for (const auto& [id, keys] : make_keys(replicas_, Signing::ed25519, 1)) {
      nodes[id] = hotstuff::make_replica({.replicas = replicas_,
                                          .keys = keys,
                                          .view_timeout = reply_timeout,
                                          .max_view_timeout = reply_timeout});
    }

    start<hotstuff::Output>("hotstuff", std::move(nodes), [this](const hotstuff::Output& output) {
      const std::string& command = std::get<hotstuff::Committed>(output).command;
      if (++committed_[command] == options_.max_faulty + 1) options_.done(std::stoul(command));
    });
  }

  void send(std::size_t client) override {
    const std::string command = fmt::format("{} {}", client, ++submitted_);
    input(replicas_[client % replicas_.size()], hotstuff::Input(hotstuff::Submit{command}));
  }

 private:
  std::vector<NodeId> replicas_;
  std::uint64_t submitted_ = 0;
  std::map<std::string, std::size_t> committed_;  // number of replicas that committed each command
};

class Raft final : public TcpService {
 public:
  explicit Raft(const ServiceOptions& options) : TcpService(options) {
    const std::vector<NodeId> servers = first_ids(2 * options.max_faulty + 1);
    Nodes nodes;
    for (const NodeId id : servers) {
      nodes[id] = kv::make_kv_server({.servers = servers}, consensus::Algorithm::raft);
    }
    nodes[client_node] = kv::make_kv_client({.servers = servers});

    start<kv::ClientOutput>("raft", std::move(nodes), [this](const kv::ClientOutput& output) {
      const auto number = std::visit([](const auto& end) { return end.number; }, output);
      options_.done(clients_.extract(number).mapped());
    });
  }

  void send(std::size_t client) override {
    clients_[++last_] = client;
    const kv::Put put{fmt::format("key {}", client), "value"};
    input(client_node, kv::ClientInput(kv::Call{last_, put}));
  }

 private:
  static constexpr NodeId client_node = 100;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, std::size_t> clients_;  // by pending call number
};

}  // namespace

std::unique_ptr<Service> start_pbft(const ServiceOptions& options) {
  return std::make_unique<Pbft>(options);
}

std::unique_ptr<Service> start_hotstuff(const ServiceOptions& options) {
  return std::make_unique<HotStuff>(options);
}

std::unique_ptr<Service> start_raft(const ServiceOptions& options) {
  return std::make_unique<Raft>(options);
}

}  // namespace octet::bench
