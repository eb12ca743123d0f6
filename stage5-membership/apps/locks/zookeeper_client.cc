#define THREADED  // without this, the header has only functions that do not wait
#include <zookeeper/zookeeper.h>

#include <algorithm>
#include <array>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include "stage5-membership/apps/locks/lock_service.h"

/// A client of ZooKeeper. ZooKeeper has no locks, but a tree of small files, which it calls nodes.
/// An *ephemeral* node disappears with the session that has created it, and ZooKeeper numbers
/// *sequential* nodes. So the children of the node /LOCK are a queue, and the first one holds the
/// lock (Hunt et al. 2010, §2.4).
namespace octet::locks::demo {
namespace {

/// "/file/0000000007" has the number 7.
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
    zoo_set_debug_level(ZooLogLevel());  // it says nothing; the functions below return errors
    const auto lease_ms = std::chrono::duration_cast<std::chrono::milliseconds>(lease).count();
    session_ = zookeeper_init(hosts.c_str(), watcher, static_cast<int>(lease_ms), nullptr, this, 0);
    if (session_ == nullptr) throw std::runtime_error("cannot begin a session with ZooKeeper");
  }

  ~ZooKeeperClient() override { zookeeper_close(session_); }

  std::uint64_t acquire(const std::string& lock) override {
    const std::string own_znode = enqueue("/" + lock);
    while (const auto before = predecessor(own_znode)) wait_until_gone(*before);
    held_[lock] = own_znode;
    return sequence_number(own_znode) + 1;  // 0 is no token
  }

  void release(const std::string& lock) override {
    call([&] { return zoo_delete(session_, held_.at(lock).c_str(), -1); });
  }

  /// The library sends heartbeats. Without a connection, it cannot know whether the session has
  /// ended.
  bool is_valid() const override { return zoo_state(session_) == ZOO_CONNECTED_STATE; }

 private:
  /// Repeats a call while the connection is broken. A session survives that, because any server can
  /// continue it.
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

  /// Creates this client's znode in the queue. If the answer is lost, nobody knows whether the node
  /// exists. So the client must begin a new session, because ZooKeeper removes the old one's nodes.
  std::string enqueue(const std::string& queue) {
    const auto [result, znode] = create(queue + "/", ZOO_EPHEMERAL_SEQUENTIAL);
    if (result == ZNONODE) {  // nobody has ever asked for this lock
      call([&] { return create(queue, ZOO_PERSISTENT).first; });
      return enqueue(queue);
    }
    if (result != ZOK) throw SessionExpired(zerror(result));
    return znode;
  }

  std::pair<int, std::string> create(const std::string& path, int mode) {
    std::array<char, 1024> created{};
    const int result = zoo_create(session_, path.c_str(), nullptr, -1, &ZOO_OPEN_ACL_UNSAFE, mode,
                                  created.data(), created.size());
    return {result, created.data()};
  }

  /// The znode before this one in its queue. Nothing if this is the first one.
  std::optional<std::string> predecessor(const std::string& own_znode) {
    const std::string queue = own_znode.substr(0, own_znode.rfind('/'));
    String_vector names{};
    call([&] { return zoo_get_children(session_, queue.c_str(), 0, &names); });
    std::vector<std::string> znodes;
    for (int i = 0; i < names.count; ++i) znodes.push_back(queue + "/" + names.data[i]);
    deallocate_String_vector(&names);
    std::ranges::sort(znodes);
    const auto found = std::ranges::find(znodes, own_znode);
    if (found == znodes.end()) throw SessionExpired("the place in the queue is gone");
    if (found == znodes.begin()) return std::nullopt;
    return *std::prev(found);
  }

  /// Watches only one znode. If each client watched the lock itself, a release would wake all of
  /// them, and all but one in vain.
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

  /// The library calls this in a thread of its own, when a watched node or the session has changed.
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
