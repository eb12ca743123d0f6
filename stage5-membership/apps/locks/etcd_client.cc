#include <fmt/ranges.h>
#include <grpcpp/grpcpp.h>

#include <map>
#include <optional>

#include "keys.grpc.pb.h"
#include "lock.grpc.pb.h"
#include "stage5-membership/apps/locks/lock_service.h"
#include "stage5-membership/apps/locks/renewals.h"

/// Lock client for etcd, where keys can be attached to a lease and are deleted when the lease
/// expires. etcd's built-in lock service represents a lock as a queue of such keys in creation
/// order.
namespace octet::locks::demo {
namespace {

using etcdserverpb::KV;
using etcdserverpb::Lease;
using v3lockpb::Lock;

/// gRPC tries the servers in turn until one accepts a connection.
std::shared_ptr<grpc::Channel> channel_to(const Ports& servers) {
  const std::string target = fmt::format("ipv4:127.0.0.1:{}", fmt::join(servers, ",127.0.0.1:"));
  grpc::ChannelArguments arguments;
  arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // one connection per client
  arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);          // the servers are local
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, 100);
  // Use keepalives to detect an unresponsive server. etcd allows at most one ping every 5 s.
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, 6000);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, 1000);
  arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
  return grpc::CreateCustomChannel(target, grpc::InsecureChannelCredentials(), arguments);
}

class EtcdClient final : public LockService {
 public:
  EtcdClient(const Ports& servers, Duration lease) : channel_(channel_to(servers)) {
    etcdserverpb::LeaseGrantRequest request;
    request.set_ttl(std::chrono::ceil<std::chrono::seconds>(lease).count());
    lease_ = call(leases_, &Lease::Stub::LeaseGrant, request).id();
    keep_alive_.emplace(lease, [this] { renew(); });
  }

  ~EtcdClient() override {
    keep_alive_.reset();
    etcdserverpb::LeaseRevokeRequest request;
    request.set_id(lease_);
    try {
      call(leases_, &Lease::Stub::LeaseRevoke, request);
    } catch (const std::exception&) {
      return;  // the lease has expired, or soon will
    }
  }

  /// Uses the creation revision of our key as the fencing token. Reading the key back also guards
  /// against etcd 3.4, which can report success even though our lease expired while we were
  /// waiting.
  std::uint64_t acquire(const std::string& lock) override {
    v3lockpb::LockRequest request;
    request.set_name(lock);
    request.set_lease(lease_);
    const std::string key = call(locks_, &Lock::Stub::Lock, request).key();

    etcdserverpb::RangeRequest own;
    own.set_key(key);
    const auto found = call(keys_, &KV::Stub::Range, own);
    if (found.kvs().empty()) throw SessionExpired("the lease has expired");
    held_[lock] = key;
    return static_cast<std::uint64_t>(found.kvs(0).create_revision());
  }

  void release(const std::string& lock) override {
    v3lockpb::UnlockRequest request;
    request.set_key(held_.at(lock));
    call(locks_, &Lock::Stub::Unlock, request);
  }

  bool is_valid() const override { return keep_alive_->is_valid(); }

 private:
  /// Performs an RPC, retrying for as long as the service is unavailable.
  template <class Stub, class Request, class Response>
  Response call(Stub& stub,
                grpc::Status (Stub::*method)(grpc::ClientContext*, const Request&, Response*),
                const Request& request) {
    for (int attempt = 0;; ++attempt) {
      grpc::ClientContext context;
      Response response;
      const grpc::Status status = (stub.*method)(&context, request, &response);
      if (status.ok()) return response;
      if (status.error_code() != grpc::StatusCode::UNAVAILABLE) {
        throw SessionExpired(status.error_message());
      }
      wait_before_retry(attempt);
    }
  }

  /// Renews the lease, for which etcd offers only a streaming RPC.
  void renew() {
    etcdserverpb::LeaseKeepAliveRequest request;
    request.set_id(lease_);
    for (int attempt = 0;; ++attempt) {
      grpc::ClientContext context;
      etcdserverpb::LeaseKeepAliveResponse response;
      const auto stream = leases_.LeaseKeepAlive(&context);
      const bool is_answered = stream->Write(request) && stream->Read(&response);
      context.TryCancel();
      if (is_answered && response.ttl() > 0) return;
      if (is_answered) throw SessionExpired("the lease has expired");
      wait_before_retry(attempt);
    }
  }

  std::shared_ptr<grpc::Channel> channel_;
  KV::Stub keys_{channel_};
  Lease::Stub leases_{channel_};
  Lock::Stub locks_{channel_};
  std::int64_t lease_ = 0;
  std::map<std::string, std::string> held_;  // the key for each lock
  std::optional<KeepAlive> keep_alive_;
};

}  // namespace

std::unique_ptr<LockService> connect_etcd(const Ports& servers, Duration lease) {
  return std::make_unique<EtcdClient>(servers, lease);
}

}  // namespace octet::locks::demo
