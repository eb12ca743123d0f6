#include <fmt/format.h>
#include <grpcpp/grpcpp.h>

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <stdexcept>
#include <thread>
#include <utility>
#include <vector>

#include "bench/stage4/store.h"
#include "etcd.grpc.pb.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t members = 3;
constexpr auto timeout = 30s;  // for electing a leader

std::string url(std::uint16_t port) {
  return fmt::format("http://127.0.0.1:{}", port);
}

/// Creates a channel with a dedicated connection to a port on 127.0.0.1.
std::shared_ptr<grpc::Channel> grpc_channel(std::uint16_t port) {
  grpc::ChannelArguments arguments;
  arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // don't share connections
  arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);          // a proxy couldn't reach our loopback
  return grpc::CreateCustomChannel("127.0.0.1:" + std::to_string(port),
                                   grpc::InsecureChannelCredentials(), arguments);
}

/// A client of one etcd member over gRPC, with one completion queue and one thread.
class EtcdClient : public Client {
 public:
  EtcdClient(std::uint16_t port, int connections) {
    for (int i = 0; i < connections; ++i) {
      connections_.push_back(etcdserverpb::KV::NewStub(grpc_channel(port)));
    }
  }

  ~EtcdClient() override {
    for (const auto& [id, call] : in_flight_) call->context.TryCancel();
    queue_.Shutdown();
    void* tag = nullptr;
    bool ok = false;
    while (queue_.Next(&tag, &ok)) continue;
  }

  void put(std::size_t id, const std::string& key, const std::string& value) override {
    etcdserverpb::PutRequest request;
    request.set_key(key);
    request.set_value(value);

    auto call = std::make_unique<Call>();
    call->id = id;
    call->reader =
        connections_[id % connections_.size()]->AsyncPut(&call->context, request, &queue_);
    call->reader->Finish(&call->response, &call->status, call.get());
    in_flight_.emplace(id, std::move(call));
  }

  std::optional<Completion> next(Clock::time_point until) override {
    const auto left = std::chrono::duration_cast<std::chrono::system_clock::duration>(
        until - Clock::now());  // gRPC deadlines use system_clock
    void* tag = nullptr;
    bool ok = false;
    if (queue_.AsyncNext(&tag, &ok, std::chrono::system_clock::now() + left) !=
        grpc::CompletionQueue::GOT_EVENT) {
      return std::nullopt;
    }

    const auto call = std::move(in_flight_.extract(static_cast<Call*>(tag)->id).mapped());
    if (call->status.ok()) return Completion{call->id, std::nullopt};
    return Completion{call->id, call->status.error_message()};
  }

 private:
  struct Call {
    std::size_t id = 0;
    grpc::ClientContext context;
    etcdserverpb::PutResponse response;
    grpc::Status status;
    std::unique_ptr<grpc::ClientAsyncResponseReader<etcdserverpb::PutResponse>> reader;
  };

  grpc::CompletionQueue queue_;
  std::vector<std::unique_ptr<etcdserverpb::KV::Stub>> connections_;
  std::map<std::size_t, std::unique_ptr<Call>> in_flight_;  // by id
};

struct Member {
  std::string name;
  std::uint16_t client_port = 0;
  std::uint16_t peer_port = 0;
};

/// Returns a member's view of the cluster, or nullopt if there is no response.
std::optional<etcdserverpb::StatusResponse> status(const Member& member) {
  const auto stub = etcdserverpb::Maintenance::NewStub(grpc_channel(member.client_port));
  grpc::ClientContext context;
  context.set_deadline(std::chrono::system_clock::now() + 1s);
  etcdserverpb::StatusResponse response;
  if (!stub->Status(&context, {}, &response).ok()) return std::nullopt;
  return response;
}

class Etcd : public Store {
 public:
  explicit Etcd(const std::filesystem::path& folder) : folder_(folder) {
    const auto ports = free_ports(2 * members);
    for (std::size_t i = 0; i < members; ++i) {
      members_[i] = {fmt::format("m{}", i + 1), ports[2 * i], ports[2 * i + 1]};
    }

    for (const Member& member : members_) processes_.start(member.name, command_of(member));
    for (const Member& member : members_) processes_.wait_for(member.client_port);
    find_leader();
  }

  std::unique_ptr<Client> connect(Target target, int connections) override {
    const std::size_t member = target == Target::leader ? leader_ : (leader_ + 1) % members;
    return std::make_unique<EtcdClient>(members_[member].client_port, connections);
  }

  void kill_leader() override { processes_.kill(members_[leader_].name); }
  void check() override { processes_.check(); }

 private:
  std::vector<std::string> command_of(const Member& member) const {
    std::string cluster;
    for (const Member& each : members_) {
      cluster += (cluster.empty() ? "" : ",") + each.name + "=" + url(each.peer_port);
    }
    return {"etcd",
            "--name=" + member.name,
            "--data-dir=" + (folder_.path() / member.name).string(),
            "--listen-client-urls=" + url(member.client_port),
            "--advertise-client-urls=" + url(member.client_port),
            "--listen-peer-urls=" + url(member.peer_port),
            "--initial-advertise-peer-urls=" + url(member.peer_port),
            "--initial-cluster=" + cluster,
            "--log-level=error"};
  }

  void find_leader() {
    const auto deadline = Clock::now() + timeout;
    while (!all_agree()) {
      check();
      if (Clock::now() > deadline) {
        throw std::runtime_error("timed out waiting for the members to elect a leader");
      }
      std::this_thread::sleep_for(5ms);
    }
  }

  /// Returns whether all members agree on a leader and, if so, sets leader_.
  bool all_agree() {
    std::set<std::uint64_t> leader_ids;
    std::optional<std::size_t> leads;
    for (std::size_t i = 0; i < members; ++i) {
      const auto response = status(members_[i]);
      if (!response || response->leader() == 0) return false;
      leader_ids.insert(response->leader());
      if (response->leader() == response->header().member_id()) leads = i;
    }

    if (leader_ids.size() != 1 || !leads) return false;
    leader_ = *leads;
    return true;
  }

  TemporaryFolder folder_;
  std::array<Member, members> members_;
  Fleet processes_;
  std::size_t leader_ = 0;
};

}  // namespace

std::unique_ptr<Store> start_etcd(const std::filesystem::path& folder) {
  return std::make_unique<Etcd>(folder);
}

}  // namespace octet::bench
