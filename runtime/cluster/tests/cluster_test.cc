#include "runtime/cluster/cluster.h"

#include <gtest/gtest.h>

#include <asio/ip/tcp.hpp>
#include <filesystem>
#include <fstream>

#include "runtime/cluster/tests/fixture.h"

namespace octet::cluster {
namespace {

Setup pair() {
  return {.program = OCTET_PRIMARY_BACKUP_NODE};
}

std::filesystem::path records(const Fixture& fixture, int id) {
  return fixture.setup().data / std::to_string(id) / "records";
}

TEST(Cluster, ExecutesFaultAndViewCommands) {
  Fixture fixture(pair());
  ASSERT_TRUE(fixture.wait_for_line("1 | node 1 is ready"));
  fixture.type("  input 1 append  two  words ");
  ASSERT_TRUE(fixture.wait_for_line("1 | output Stored {\"number\":1}"));

  fixture.type("kill 2");
  fixture.type("input 1 append second");
  fixture.type("restart 2");
  ASSERT_TRUE(fixture.wait_for_line("1 | output Stored {\"number\":2}"));

  fixture.type("cut 1 2");
  fixture.type("heal");
  fixture.type("pause 1");
  fixture.type("resume 1");

  fixture.type("view 2");
  EXPECT_TRUE(fixture.wait_for_line(
      R"(2 | {"is_primary":false,"log":[" two  words ","second"],"copied":0})"));
}

TEST(Cluster, ReportsWhenAllNodesAreReady) {
  Fixture fixture(pair());
  ASSERT_TRUE(fixture.wait_for_line("Ctrl-C stops"));
  fixture.type("view 1");
  EXPECT_TRUE(fixture.wait_for_text("is_primary"));
  fixture.type("view 2");
  EXPECT_TRUE(fixture.wait_for_text("is_primary"));
}

TEST(Cluster, ReportsInvalidCommands) {
  Fixture fixture(pair());
  for (const auto& [typed, answer] : std::vector<std::pair<std::string, std::string>>{
           {"dance", std::string(Cluster::help)},
           {"kill", std::string(Cluster::help)},
           {"kill 3", "there is no node \"3\"; the nodes are 1 to 2"},
           {"view one", "there is no node \"one\"; the nodes are 1 to 2"},
           {"cut 1 1", "a node has no link to itself; name two nodes"},
           {"restart 1", "node 1 is already up"}}) {
    EXPECT_TRUE(fixture.type(typed));
    EXPECT_TRUE(fixture.wait_for_line(answer)) << typed;
  }

  EXPECT_TRUE(fixture.type(""));
  EXPECT_TRUE(fixture.type("kill 1"));
  fixture.type("input 1 append x");
  EXPECT_TRUE(fixture.wait_for_line("node 1 is down"));

  EXPECT_FALSE(fixture.type("quit"));
  EXPECT_FALSE(fixture.has_failed()) << "a node that was killed has not failed";
}

TEST(Cluster, ANodeThatIsNotReadyIsNotDown) {
  Fixture fixture(pair());
  fixture.type("input 1 append early");
  EXPECT_TRUE(fixture.wait_for_line("node 1 is not ready"));
}

TEST(Cluster, ANodeThatCannotStartSaysWhyAndHasFailed) {
  Fixture fixture(pair());
  ASSERT_TRUE(fixture.wait_for_line("1 | node 1 is ready"));

  fixture.type("kill 1");
  std::ofstream(records(fixture, 1)) << "what somebody else keeps here\n";
  fixture.type("restart 1");

  EXPECT_TRUE(fixture.wait_for_line(
      "1 | node 1: the data in " + records(fixture, 1).parent_path().string() +
      " belongs to another protocol or version: it begins with \"what somebody else keeps here\""));
  EXPECT_TRUE(fixture.wait_for_line("1 | ended with exit code 1"));
  EXPECT_TRUE(fixture.has_failed());
}

/// Two nodes and a gateway.
Setup setup_with(std::uint16_t first_port, std::uint16_t gateway_port) {
  return {.program = "node",
          .data = "data",
          .nodes = 2,
          .first_port = first_port,
          .gateway = Gateway{.program = "door", .port = gateway_port}};
}

TEST(ClusterSetup, DetectsAPortInUse) {
  asio::io_context io;
  const asio::ip::tcp::acceptor other(io, {asio::ip::address_v4::loopback(), 0});
  const std::uint16_t port = other.local_endpoint().port();
  const auto next = static_cast<std::uint16_t>(port + 1);
  EXPECT_EQ(taken_port(setup_with(next, port)), port);
}

TEST(ClusterSetup, DetectsAPortAssignedTwice) {
  EXPECT_EQ(taken_port(setup_with(3'895, 3'900)), 3'900);
}

TEST(ClusterSetup, TheGatewayIsNotAMember) {
  const auto setup = setup_with(3'000, 4'000);
  using Words = std::vector<std::string>;
  EXPECT_EQ(command_of(setup, 2),
            (Words{"node", "--id", "2", "--control", "3003", "--data", "data/2", "--nodes",
                   "1=3000", "2=3001", "--clients", "100=3004"}));
  EXPECT_EQ(command_of(setup, Gateway::id),
            (Words{"door", "--id", "100", "--control", "3005", "--data", "data/gateway", "--serve",
                   "4000", "--nodes", "1=3000", "2=3001", "--clients", "100=3004"}));
}

/// Two members and a spare, all with client ports, plus an operator.
Setup setup_of_serving(std::uint16_t first_port, std::uint16_t serve) {
  return {.program = "node",
          .data = "data",
          .nodes = 2,
          .spares = 1,
          .first_port = first_port,
          .serve = serve,
          .options = {"--sloppy=true"},
          .operator_program = Operator{.program = "head", .on_terminal = true}};
}

TEST(ClusterSetup, ClientPortsAreConsecutive) {
  const auto setup = setup_of_serving(3'000, 4'000);
  using Words = std::vector<std::string>;
  EXPECT_EQ(command_of(setup, 3),
            (Words{"node", "--id", "3", "--control", "3005", "--data", "data/3", "--sloppy=true",
                   "--serve", "4002", "--nodes", "1=3000", "2=3001", "--clients", "3=3002"}));
  EXPECT_EQ(command_of(setup, Operator::id),
            (Words{"head", "--control", "3008", "--data", "data/operator", "--terminal", "--nodes",
                   "1=3003", "2=3004", "--clients", "3=3005"}));
}

TEST(ClusterSetup, ASpareNodeStartsWhenItJoinsUnlessItServes) {
  const auto serving = setup_of_serving(3'000, 4'000);
  auto others = serving;
  others.serve.reset();
  EXPECT_TRUE(starts_initially(serving, 3));
  EXPECT_FALSE(starts_initially(others, 3));
  EXPECT_TRUE(starts_initially(others, 2));
  EXPECT_TRUE(starts_initially(setup_with(3'000, 4'000), Gateway::id));
}

TEST(ClusterSetup, DetectsClientPortConflicts) {
  EXPECT_EQ(taken_port(setup_of_serving(3'895, 3'898)), 3'898);
}

}  // namespace
}  // namespace octet::cluster
