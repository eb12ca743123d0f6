// Tests the store on three hosts in network namespaces, checking progress but not timing.
#include <fmt/format.h>

#include <array>
#include <atomic>
#include <fstream>
#include <mutex>

#include "runtime/cluster/tests/fixture.h"
#include "runtime/hosts/tests/fixture.h"
#include "runtime/net/resolve.h"
#include "runtime/read_file.h"
#include "runtime/resp/redis_client.h"
#include "runtime/tls/certificates.h"

namespace octet::cluster {
namespace {

using hosts::eventually;
using resp::RedisClient;

constexpr std::uint16_t redis_port = 7400;

Setup store_setup() {
  return {.program = OCTET_KV_NODE,
          .nodes = 3,
          .gateway = Gateway{.program = OCTET_KV_GATEWAY, .port = redis_port}};
}

std::string laptop(int number) {
  return fmt::format("laptop-{}", number);
}

/// Each laptop runs a node and a gateway, as with ./lab cluster 4 --file FILE --here N.
class Laptops {
 public:
  explicit Laptops(hosts::Network& network) : network_(network) {
    tls::make_certificates(share_of(1).certificates, certified_ids(share_of(1)));
    // The first laptops start before the others' hostnames can be resolved.
    for (const int number : {1, 2, 3}) start(number);
  }

  Setup share_of(int number) const {
    Setup setup = store_setup();
    setup.data = folder_.path() / laptop(number);
    for (const int id : {1, 2, 3}) setup.addresses[id] = {laptop(id), 7700};
    setup.here = {number};
    setup.certificates = folder_.path() / "certificates";
    return setup;
  }

  void start(int number) {
    for (const int id : ids_of(share_of(number))) {
      fleets_[number].place(name_of(id), network_.add(laptop(number)));
      fleets_[number].start(name_of(id), command_of(share_of(number), id));
    }
  }

  void kill(int number) { fleets_.erase(number); }

  std::string errors_of(int node) const {
    return read_file(fmt::format("/proc/{}/fd/2", fleets_.at(node).pid(name_of(node))));
  }

 private:
  hosts::Network& network_;
  TemporaryFolder folder_;
  std::map<int, Fleet> fleets_;
};

/// Runs one appending and one reading client on each laptop, and records their history.
class Clients {
 public:
  Clients(hosts::Network& network, const std::filesystem::path& history) : history_(history) {
    history_ << R"({"octet_history":1,"clients":[0,1,2,3,4,5]})" << '\n';
    for (int client = 0; client < count; ++client) {
      threads_.emplace_back([&, client] {
        network.enter(laptop(laptop_of(client)));
        while (!is_stopped_) call(client);
      });
    }
  }

  ~Clients() {
    is_stopped_ = true;
    for (std::thread& thread : threads_) thread.join();
    history_ << fmt::format(R"({{"operations":{}}})", clock_ / 2) << '\n';
  }

  /// Waits for five more successful calls from every client that is not on laptop `except`.
  bool make_progress(int except = 0) {
    for (auto& results : results_) results = 0;
    return eventually([&] {
      for (int client = 0; client < count; ++client) {
        if (laptop_of(client) != except && results_.at(client) < 5) return false;
      }
      return true;
    });
  }

 private:
  static constexpr int count = 6;
  static int laptop_of(int client) { return 1 + client / 2; }

  void call(int client) {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));  // keeps the history small
    RedisClient gateway(redis_port);
    if (gateway.ask("PING") != "PONG") return;

    const bool reads = client % 2 == 0;
    const int start = clock_++;
    const std::string value = fmt::format("{},", start);
    const auto reply = reads ? gateway.call({"GET", "x"}) : gateway.call({"APPEND", "x", value});
    const bool is_ok = reply.kind == RedisClient::Reply::Kind::value;

    const std::scoped_lock lock(mutex_);
    history_ << fmt::format(R"({{"client":{},"call":{},"return":{},"outcome":"{}",)", client, start,
                            clock_++, is_ok ? "ok" : "unknown");
    if (reads) {
      history_ << R"("op":"Get","arguments":{"key":"x"})";
      const std::string found = reply.text == "nil" ? "null" : '"' + reply.text + '"';
      if (is_ok) history_ << fmt::format(R"(,"result":{{"value":{}}})", found);
    } else {
      history_ << fmt::format(R"("op":"Append","arguments":{{"key":"x","value":"{}"}})", value);
    }
    history_ << "}\n";

    if (is_ok) ++results_.at(client);
  }

  std::mutex mutex_;
  std::ofstream history_;
  std::atomic<int> clock_ = 0;  // logical time, advanced by each call and return
  std::atomic<bool> is_stopped_ = false;
  std::array<std::atomic<int>, count> results_{};
  std::vector<std::thread> threads_;
};

/// Takes each laptop in turn through a partition, and then through a crash and a restart at a new
/// address. We isolate the laptop before the crash so that its peers never see the connections
/// close. If a laptop fails to rejoin, the next round will have no majority.
void disturb_each(hosts::Network& network, Laptops& laptops, Clients& clients) {
  ASSERT_TRUE(clients.make_progress());
  for (const int number : {1, 2, 3}) {
    SCOPED_TRACE(laptop(number));

    network.isolate(laptop(number));
    ASSERT_TRUE(clients.make_progress(number))
        << "the other laptops made no progress while this one was isolated";
    network.heal();
    ASSERT_TRUE(clients.make_progress())
        << "some client made no progress after the partition healed";

    network.isolate(laptop(number));
    laptops.kill(number);
    ASSERT_TRUE(clients.make_progress(number))
        << "the other laptops made no progress after this one was killed";

    network.move(laptop(number));
    laptops.start(number);
    ASSERT_TRUE(clients.make_progress())
        << "some client made no progress after this laptop restarted at a new address";
  }
}

TEST(StoreOnHosts, IsLinearizableThroughPartitionsKillsAndNewAddresses) {
  const auto network = hosts::network_or_skip();
  if (!network) return;
  std::signal(SIGPIPE, SIG_IGN);  // Hiredis writes to gateways that were killed

  const TemporaryFolder folder;
  const std::filesystem::path history = folder.path() / "history.jsonl";
  {
    Laptops laptops(*network);
    Clients clients(*network, history);
    disturb_each(*network, laptops, clients);
  }

  setenv("LAB_ROOT", folder.path().c_str(), 1);
  EXPECT_EQ(ChildProcess({{OCTET_LAB, "check-history", history}}).wait(), ExitStatus{});
}

/// An attacker runs the same gateway using a member's id and trusts the cluster's certificate
/// authority, but presents a certificate signed by a different authority.
TEST(StoreOnHosts, RejectsAnUntrustedCertificate) {
  const auto network = hosts::network_or_skip();
  if (!network) return;
  const Laptops laptops(*network);
  const auto answers = [&](const std::string& command, const std::string& expected) {
    std::string reply;
    network->run_on(laptop(1), [&] { reply = RedisClient(redis_port).ask(command); });
    return reply == expected;
  };
  ASSERT_TRUE(eventually([&] { return answers("SET x ours", "OK"); }));

  const TemporaryFolder folder;
  auto forged = laptops.share_of(2);
  const std::string our_authority = read_file(tls::authority_file(forged.certificates));
  forged.data = forged.certificates = folder.path();
  tls::make_certificates(forged.certificates, certified_ids(forged));
  std::ofstream(tls::authority_file(forged.certificates), std::ios::app) << our_authority;

  Fleet stranger;
  stranger.place("gateway", network->add("stranger"));
  stranger.start("gateway", command_of(forged, Gateway::id));

  network->run_on("stranger", [&] {
    stranger.wait_for(redis_port);
    EXPECT_NE(RedisClient(redis_port, std::chrono::seconds(1)).ask("SET x theirs"), "OK");
    for (const int port : {int{redis_port}, 7702, 7703}) {  // client and control ports
      EXPECT_EQ(asio::ip::tcp::iostream(laptop(1), std::to_string(port)).error(),
                asio::error::connection_refused);
    }
  });

  for (const int node : {1, 2, 3}) {
    ASSERT_TRUE(eventually([&] {
      return laptops.errors_of(node).find("certificate") != std::string::npos;
    })) << laptops.errors_of(node);
  }
  EXPECT_TRUE(eventually([&] { return answers("GET x", "ours"); }));
}

TEST(StoreOnHosts, ConsoleCutsLinksAndMovesHosts) {
  const auto network = hosts::network_or_skip();
  if (!network) return;
  Fixture store(store_setup(), network.get());
  ASSERT_TRUE(store.wait_for_line("Ctrl-C stops"));

  store.type("cut 1 2");
  network->run_on("node-1", [&] {
    asio::io_context io;
    asio::ip::tcp::socket socket(io);
    socket.async_connect(endpoint_of(address_of(store.setup(), 2)), [](asio::error_code error) {
      ADD_FAILURE() << "expected the connection attempt to hang, but got: " << error.message();
    });
    io.run_for(std::chrono::milliseconds(200));
  });

  for (const char* const line : {"heal", "kill 3", "kill gateway", "move gateway"})
    store.type(line);
  EXPECT_TRUE(store.wait_for_line("gateway | has the address 10.77.0.5"));

  store.restart("gateway");
  RedisClient client(store.setup().gateway->port.value());
  EXPECT_TRUE(eventually([&] { return client.ask("SET x 1") == "OK"; }));
}

}  // namespace
}  // namespace octet::cluster
