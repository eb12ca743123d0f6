#include "runtime/hosts/network.h"

#include <asio/ip/tcp.hpp>
#include <asio/ip/udp.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>

#include "runtime/hosts/tests/fixture.h"
#include "runtime/process/child_process.h"
#include "runtime/process/ports.h"

namespace octet::hosts {
namespace {

using asio::ip::udp;
using Tcp = asio::ip::tcp;

/// A new host that sends and receives datagrams.
class Peer {
 public:
  Peer(Network& network, const std::string& host) {
    network.add(host);
    network.run_on(host, [this] { socket_ = udp::socket(io_, udp::endpoint(udp::v4(), 7000)); });
  }

  void send(const std::string& host, const std::string& text) {
    const auto found = udp::resolver(io_).resolve(host, "7000", udp::resolver::numeric_service);
    socket_.send_to(asio::buffer(text), found.begin()->endpoint());
  }

  std::string receive() {
    std::string text(100, ' ');
    text.resize(socket_.receive(asio::buffer(text)));
    return text;
  }

 private:
  asio::io_context io_;
  udp::socket socket_{io_};
};

TEST(Hosts, ACutSilentlyDropsThePacketsOfOnePair) {
  const auto network = network_or_skip();
  if (!network) return;

  Peer ann(*network, "ann");
  Peer bob(*network, "bob");
  Peer cem(*network, "cem");

  network->cut("bob", "ann");
  ann.send("bob", "dropped");
  bob.send("ann", "dropped");
  for (Peer* const peer : {&ann, &bob}) {
    peer->send("cem", "delivered");
    EXPECT_EQ(cem.receive(), "delivered");
  }

  network->heal();
  ann.send("bob", "healed");
  bob.send("ann", "healed");
  EXPECT_EQ(ann.receive(), "healed");
  EXPECT_EQ(bob.receive(), "healed");
}

TEST(Hosts, ANameFollowsItsHost) {
  const auto network = network_or_skip();
  if (!network) return;
  Peer ann(*network, "ann");
  Peer bob(*network, "bob");

  network->isolate("bob");
  EXPECT_EQ(network->move("bob"), "10.77.0.3");
  ann.send("10.77.0.2", "to the old address");
  ann.send("bob", "to the name");
  EXPECT_EQ(bob.receive(), "to the name");
}

TEST(Hosts, APublishedPortForwardsDataAndEof) {
  const auto network = network_or_skip();
  if (!network) return;

  network->add("ann");
  asio::io_context io;
  const Tcp::endpoint at(asio::ip::address_v4::loopback(), free_port());
  const PublishedPort port = network->publish(at.port(), "ann");
  Tcp::acceptor acceptor(io);
  network->run_on("ann", [&] { acceptor = Tcp::acceptor(io, at); });

  Tcp::socket client(io);
  client.connect(at);
  Tcp::socket server = acceptor.accept();

  for (const auto& [from, to] : {std::pair(&client, &server), std::pair(&server, &client)}) {
    asio::write(*from, asio::buffer("hello", 5));
    from->shutdown(Tcp::socket::shutdown_send);
    std::string received;
    asio::error_code end;
    asio::read(*to, asio::dynamic_buffer(received), end);
    EXPECT_EQ(received, "hello");
  }
}

TEST(Hosts, OtherProcessesSeeNoNameAndNoLink) {
  ChildProcess outside(
      {.command =
           {"sh", "-c",
            "trap 'cat /etc/hosts /proc/net/dev; exit' USR1; echo; while sleep 0.05; do :; done"},
       .output = Launch::Output::pipe});
  outside.read_line();

  const auto network = network_or_skip();
  if (!network) return;
  network->add("hidden-host");
  outside.signal(SIGUSR1);
  while (const auto line = outside.read_line()) {
    EXPECT_EQ(line->find("10.77.0.1:"), std::string::npos);
    EXPECT_FALSE(line->ends_with("hidden-host"));
  }
}

}  // namespace
}  // namespace octet::hosts
