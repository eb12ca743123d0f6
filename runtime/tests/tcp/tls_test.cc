#include <gtest/gtest.h>
#include <linux/filter.h>

#include <fstream>
#include <list>

#include "runtime/net/resolve.h"
#include "runtime/read_file.h"
#include "runtime/storage/file_disk.h"
#include "runtime/tcp/runner.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/conformance/scripted_node.h"
#include "runtime/tls/certificates.h"
#include "runtime/tls/transport.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::tcp {
namespace {

struct Authority {
  Authority() { tls::make_certificates(folder.path(), {1, 2, 3}); }
  net::Transport node(std::uint32_t id) const { return tls::mutual_tls(folder.path(), id); }

  TemporaryFolder folder;
};

/// Runs node 1 with TLS, along with links from visitors that claim to be node 2.
struct GuardedNode {
  GuardedNode() {
    runner.on_refusal = [this](const std::string& line) { log += line + "\n"; };
    runner.on_output = [this](const Bytes& output) { log += output + "\n"; };
    runner.start();
  }

  RunnerOptions options() {
    const auto transport = [this, tls = authority.node(1)](asio::ip::tcp::socket socket) {
      last_socket = socket.native_handle();
      return tls(std::move(socket));
    };
    return {.id = 1,
            .protocol = "puppet",
            .listen = {},
            .peers = {{2, net::Address()}},
            .transport = transport,
            .message_types = make_node(conformance::ScriptedNode())->message_types()};
  }

  Link& visit(net::Transport transport, Hello hello = {}, NodeId expected = 1) {
    hello.protocol = "puppet";
    hello.from = 2;
    const auto link = std::make_shared<Link>(
        io, LinkOptions{.peer = expected,
                        .address = {"localhost", runner.port()},
                        .hello = [hello] { return encode(hello); },
                        .transport = std::move(transport),
                        .on_status = [this](const std::string& line) { log += line + "\n"; }});
    link->start();
    return *links.emplace_back(link);
  }

  /// Resends a message until the log contains `words`, timing out after a minute.
  testing::AssertionResult send_until(Link& link, const std::string& text,
                                      const std::string& words) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    while (!has_logged(words) && std::chrono::steady_clock::now() < end) {
      link.send(encode(conformance::Protocol::Message(conformance::Payload{text})));
      io.run_for(std::chrono::milliseconds(10));
    }
    return testing::AssertionResult(has_logged(words)) << log.substr(0, 1'000);
  }

  bool has_logged(const std::string& words) const { return log.find(words) != log.npos; }

  void expect_refusal(Link& link, const std::string& why) {
    log.clear();
    EXPECT_TRUE(send_until(link, "evil", why));
    EXPECT_FALSE(has_logged("evil"));
    link.close();
  }

  Authority authority;
  std::string log;
  int last_socket = -1;
  asio::io_context io{1};
  Runner runner{io, options(), make_node(conformance::ScriptedNode()),
                std::make_unique<FileDisk>(authority.folder.path() / "data", "puppet")};
  std::vector<std::shared_ptr<Link>> links;
};

TEST(MutualTls, OnlyAMemberIsHeardAndOnlyUnderItsOwnId) {
  GuardedNode node;
  const Authority other;
  node.expect_refusal(node.visit(net::plain_tcp), "connection: the peer presented no certificate");
  node.expect_refusal(node.visit(other.node(2)),
                      "is refused: the peer's certificate belongs to another cluster");

  // This stranger trusts the node, so only the node's own check can stop it.
  std::ofstream(tls::authority_file(other.folder.path()), std::ios::app)
      << read_file(tls::authority_file(node.authority.folder.path()));
  node.expect_refusal(node.visit(other.node(2)),
                      "connection: the peer's certificate belongs to another cluster");

  node.expect_refusal(node.visit(node.authority.node(3)),
                      "connection: the peer's certificate belongs to another node");
  node.expect_refusal(node.visit(node.authority.node(2), {}, /*expected=*/3),
                      "is refused: the peer's certificate belongs to another node");
  EXPECT_TRUE(node.send_until(node.visit(node.authority.node(2)), "good", "from 2: good"));
}

TEST(MutualTls, AMemberWithOtherMessageTypesIsRefused) {
  for (const Hello& hello : {Hello{.message_types = {7}}, Hello{.node_class = "ScriptedNode"}}) {
    GuardedNode node;
    node.expect_refusal(node.visit(node.authority.node(2), hello),
                        "node 2 uses different message types");
  }
}

TEST(MutualTls, SilentStrangersKeepNoMemberOut) {
  GuardedNode node;
  std::list<asio::ip::tcp::socket> strangers;
  while (strangers.size() <= Runner::max_strangers) {
    strangers.emplace_back(node.io).connect(endpoint_of(net::loopback(node.runner.port())));
    node.io.poll();
  }

  EXPECT_TRUE(node.send_until(node.visit(node.authority.node(2)), "good", "from 2: good"));
  char byte = 0;
  EXPECT_EQ(recv(strangers.front().native_handle(), &byte, 1, 0), 0)
      << "the oldest silent connection should be closed";
}

TEST(MutualTls, AConnectionThatDropsAllPacketsIsReplaced) {
  GuardedNode node;
  Link& link = node.visit(node.authority.node(2));
  ASSERT_TRUE(node.send_until(link, "before", "from 2: before"));

  sock_filter drop = BPF_STMT(BPF_RET | BPF_K, 0);
  const sock_fprog filter{.len = 1, .filter = &drop};
  ASSERT_EQ(setsockopt(node.last_socket, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof(filter)), 0);
  EXPECT_TRUE(node.send_until(link, "after", "from 2: after"));
}

TEST(MutualTls, ASecondRunOnlyAddsCertificates) {
  const Authority authority;
  const std::filesystem::path folder = authority.folder.path();
  const std::string first = read_file(tls::node_file(folder, 1));
  EXPECT_THROW(authority.node(4), std::runtime_error);

  tls::make_certificates(folder, {1, 4});
  EXPECT_NO_THROW(authority.node(4));
  EXPECT_EQ(read_file(tls::node_file(folder, 1)), first);
  EXPECT_EQ(status(tls::node_file(folder, 4)).permissions(), std::filesystem::perms{0600});
}

}  // namespace
}  // namespace octet::tcp
