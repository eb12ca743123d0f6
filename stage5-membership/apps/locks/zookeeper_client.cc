#define THREADED  // enables ZooKeeper's synchronous API
#include <zookeeper/zookeeper.h>

#include <algorithm>
#include <array>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include "stage5-membership/apps/locks/lock_service.h"

/// Lock client for ZooKeeper, which provides a tree of small files (znodes) rather than locks.
/// *Ephemeral* znodes disappear with the session that created them, and *sequential* znodes are
/// numbered automatically. Using both, we turn the children of /LOCK into a queue whose first
/// element holds the lock (Hunt et al. 2010, §2.4).
namespace octet::locks::demo {
namespace {

/// Extracts a znode's sequence number, such as 7 from "/file/0000000007".
std::uint64_t sequence_number(const std::string& znode) {
  return std::stoull(znode.substr(znode.rfind('/') + 1));
}

class ZooKeeperClient final : public LockService {
 public:
  ZooKeeperClient(const Ports& servers, Duration lease) {
    std::string hosts;
    for (const std::uint16_t port : servers) {
      hosts += (hosts.empty() ? "127.0.0.1:" : ",127.0.0.1:") + std::to_string(port);
    }

    // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): level 0 turns the log off
    zoo_set_debug_level(ZooLogLevel());  // we report errors from return codes instead
    const auto lease_ms = std::chrono::duration_cast<std::chrono::milliseconds>(lease).count();
    session_ = zookeeper_init(hosts.c_str(), watcher, static_cast<int>(lease_ms), nullptr, this, 0);
    if (session_ == nullptr) throw std::runtime_error("cannot open a session with ZooKeeper");
  }

  ~ZooKeeperClient() override { zookeeper_close(session_); }

  std::uint64_t acquire(const std::string& lock) override {
    const std::string own_znode = enqueue("/" + lock);
    while (const auto before = predecessor(own_znode)) wait_until_gone(*before);
    held_[lock] = own_znode;
    return sequence_number(own_znode) + 1;  // 0 is not a valid token
  }

  void release(const std::string& lock) override {
    call([&] { return zoo_delete(session_, held_.at(lock).c_str(), /*version=*/-1); });
  }

  /// The ZooKeeper library renews the session for us. While disconnected, it can't know whether the
  /// session has expired, so we report the session as invalid.
  bool is_valid() const override { return zoo_state(session_) == ZOO_CONNECTED_STATE; }

 private:
  /// Runs a request, retrying if the connection is lost. The session survives such a loss, because
  /// the library reconnects to another server.
  template <class Request>
  int call(Request request) {
    for (int attempt = 0;; ++attempt) {
      const int result = request();
      if (result == ZOK || result == ZNONODE || result == ZNODEEXISTS) return result;
      const bool is_broken = result == ZCONNECTIONLOSS || result == ZOPERATIONTIMEOUT;
      if (!is_broken) throw SessionExpired(zerror(result));
      wait_before_retry(attempt);
    }
  }

  /// Adds our znode to the queue. If the response is lost, we can't tell whether the znode exists,
  /// so we abandon the session instead of retrying and let ZooKeeper clean up.
  std::string enqueue(const std::string& queue) {
    const auto [result, znode] = create(queue + "/", ZOO_EPHEMERAL_SEQUENTIAL);
    if (result == ZNONODE) {  // first use of this lock
      call([&] { return create(queue, ZOO_PERSISTENT).first; });
      return enqueue(queue);
    }
    if (result != ZOK) throw SessionExpired(zerror(result));
    return znode;
  }

  std::pair<int, std::string> create(const std::string& path, int mode) {
    std::array<char, 1024> created{};
    const int result = zoo_create(session_, path.c_str(), /*value=*/nullptr, /*valuelen=*/-1,
                                  &ZOO_OPEN_ACL_UNSAFE, mode, created.data(), created.size());
    return {result, created.data()};
  }

  /// Returns the preceding znode in the queue, or nullopt if ours is first.
  std::optional<std::string> predecessor(const std::string& own_znode) {
    const std::string queue = own_znode.substr(0, own_znode.rfind('/'));
    String_vector names{};
    call([&] { return zoo_get_children(session_, queue.c_str(), /*watch=*/0, &names); });
    std::vector<std::string> znodes;
    for (int i = 0; i < names.count; ++i) znodes.push_back(queue + "/" + names.data[i]);
    deallocate_String_vector(&names);

    std::ranges::sort(znodes);
    const auto found = std::ranges::find(znodes, own_znode);
    if (found == znodes.end()) throw SessionExpired("our znode is no longer in the lock's queue");
    if (found == znodes.begin()) return std::nullopt;
    return *std::prev(found);
  }

  /// Blocks until `znode` or the session changes. Watching only our predecessor avoids the herd
  /// effect, in which every release would wake all waiting clients.
  void wait_until_gone(const std::string& znode) {
    std::unique_lock lock(mutex_);
    watch_fired_ = false;
    lock.unlock();

    const auto watch = [&] {
      int size = 0;
      return zoo_wget(session_, znode.c_str(), watcher, this, nullptr, &size, nullptr);
    };
    if (call(watch) == ZNONODE) return;
    lock.lock();
    watch_signal_.wait(lock, [this] { return watch_fired_; });
  }

  /// Called on the library's thread when a watched znode or the session changes.
  static void watcher(zhandle_t*, int, int, const char*, void* context) {
    auto* const client = static_cast<ZooKeeperClient*>(context);
    const std::lock_guard guard(client->mutex_);
    client->watch_fired_ = true;
    client->watch_signal_.notify_one();
  }

  zhandle_t* session_ = nullptr;
  std::map<std::string, std::string> held_;  // the znode for each lock
  std::mutex mutex_;
  bool watch_fired_ = false;
  std::condition_variable watch_signal_;
};

}  // namespace

std::unique_ptr<LockService> connect_zookeeper(const Ports& servers, Duration lease) {
  auto client = std::make_unique<ZooKeeperClient>(servers, lease);
  for (int attempt = 0; !client->is_valid(); ++attempt) wait_before_retry(attempt);
  return client;
}

}  // namespace octet::locks::demo
