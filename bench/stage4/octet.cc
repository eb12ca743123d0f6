#include <asio/io_context.hpp>
#include <deque>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>

#include "bench/leader.h"
#include "bench/stage4/store.h"
#include "runtime/cluster/setup.h"
#include "runtime/process/fleet.h"
#include "runtime/storage/file_disk.h"
#include "runtime/tcp/runner.h"
#include "runtime/temporary_folder.h"
#include "runtime/tls/certificates.h"
#include "runtime/tls/transport.h"
#include "stage4-raft/api/solution.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr int servers = 3;
constexpr int clients = 2;
constexpr auto timeout = 30s;  // for electing a leader

tcp::RunnerOptions runner_options(const cluster::Setup& setup, NodeId id) {
  tcp::RunnerOptions options{
      .id = id, .protocol = "octet store on a log", .listen = {}, .peers = {}};
  for (const int node : cluster::ids_of(setup)) {
    options.peers[node] = cluster::address_of(setup, node);
  }
  options.listen = options.peers.extract(id).mapped();
  if (!setup.certificates.empty()) {
    options.transport = tls::mutual_tls(setup.certificates, id.value);
  }
  return options;
}

/// Runs the store's client node inside this process.
class OctetClient : public Client {
 public:
  OctetClient(NodeId id, const cluster::Setup& setup, NodeId first) {
    kv::ClientConfig config;
    config.servers = {first};
    for (std::uint32_t server = 1; server <= servers; ++server) {
      if (server != first.value) config.servers.emplace_back(server);
    }

    runner_ = std::make_unique<octet::tcp::Runner>(
        io_, runner_options(setup, id), kv::make_kv_client(config),
        std::make_unique<FileDisk>(setup.data / std::to_string(id.value), "octet store on a log"));
    runner_->on_output = [this](const Bytes& bytes) { on_output(bytes); };
    runner_->start();
  }

  void put(std::size_t id, const std::string& key, const std::string& value) override {
    ids_[++last_number_] = id;
    runner_->input(encode(kv::ClientInput(kv::Call{last_number_, kv::Put{key, value}})));
  }

  std::optional<Completion> next(Clock::time_point until) override {
    while (completions_.empty()) {
      if (io_.run_one_until(until) == 0) return std::nullopt;
    }
    Completion completion = std::move(completions_.front());
    completions_.pop_front();
    return completion;
  }

 private:
  void on_output(const Bytes& bytes) {
    kv::ClientOutput output;
    decode(bytes, output);
    const auto number = std::visit([](const auto& end) { return end.number; }, output);
    Completion completion{.id = ids_.extract(number).mapped(), .error = {}};
    if (!std::holds_alternative<kv::Done>(output)) {
      completion.error = "the call ended without a result";
    }
    completions_.push_back(std::move(completion));
  }

  asio::io_context io_{1};
  std::unique_ptr<octet::tcp::Runner> runner_;
  std::uint64_t last_number_ = 0;
  std::map<std::uint64_t, std::size_t> ids_;  // put ID by call number
  std::deque<Completion> completions_;
};

class Octet : public Store {
 public:
  Octet(const OctetOptions& options, const std::filesystem::path& folder)
      : folder_(folder),
        setup_{.program = options.node_program,
               .data = folder_.path(),
               .nodes = servers,
               .spares = clients,
               .options = {"--protocol", options.protocol}} {
    if (options.has_tls) {
      setup_.certificates = folder_.path() / "certificates";
      tls::make_certificates(setup_.certificates, cluster::certified_ids(setup_));
    }

    cluster::choose_ports(setup_);
    cluster::start(processes_, setup_);
    find_leader();
  }

  std::unique_ptr<Client> connect(Target target, int) override {
    const int follower = leader_ % servers + 1;
    const int first = target == Target::leader ? leader_ : follower;
    const int own = servers + ++clients_;
    return std::make_unique<OctetClient>(own, setup_, first);
  }

  void kill_leader() override { processes_.kill(cluster::title_of(leader_)); }
  void check() override { processes_.check(); }

 private:
  void find_leader() {
    const auto deadline = Clock::now() + timeout;
    while (leader_ == 0) {
      check();
      if (Clock::now() > deadline) {
        throw std::runtime_error("timed out waiting for the servers to elect a leader");
      }
      for (int id = 1; id <= servers; ++id) {
        if (is_leader(cluster::control_port_of(setup_, id))) leader_ = id;
      }
      std::this_thread::sleep_for(5ms);
    }
  }

  TemporaryFolder folder_;
  cluster::Setup setup_;  // the spare IDs are for our in-process clients
  Fleet processes_;
  int leader_ = 0;   // 0 until one is known
  int clients_ = 0;  // number created so far
};

}  // namespace

std::unique_ptr<Store> start_octet(const OctetOptions& options,
                                   const std::filesystem::path& folder) {
  return std::make_unique<Octet>(options, folder);
}

}  // namespace octet::bench
