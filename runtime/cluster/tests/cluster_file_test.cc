#include "runtime/cluster/cluster_file.h"

#include <gtest/gtest.h>

#include "runtime/cluster/setup.h"
#include "runtime/parse.h"

namespace octet::cluster {
namespace {

std::map<int, net::Address> nodes_in(const std::string& text) {
  return parse_cluster_file(text, "file").addresses;
}

std::string mistake_in(const std::string& text) try {
  nodes_in(text);
  return "none";
} catch (const std::runtime_error& error) {
  return error.what();
}

TEST(ClusterFile, AMistakeIsNamedWithItsLine) {
  const std::map<std::string, std::string> mistakes = {
      {"", "file: name at least two"},
      {"3 b:7700", "without a gap"},
      {"2=b:7700", "file:2: write a number"},
      {"1 b:7700", "file:2: node 1 is named twice"},
      {"2 b", "file:2: \"b\" is not a valid address"},
      {"2 *:7700", "file:2: name the host"},
      {"2 b:65535", "file:2: choose a port"},
      {"2 a:7704", "file:2: the port is too close"},
      {"2 7700", "file:2: other machines cannot"},
      {"2 b:7700 111", "file:2: the address can be followed only"},
      {"2 b:7700 200\n3 c:7700 200", "file:3: the gateway of node 2"},
      {"2 " + std::string(1'000, 'b'), "file:2: the line is too long; the limit is 1000 bytes"},
      {"2 a:7705", "none"}};
  for (const auto& [line, mistake] : mistakes) {
    EXPECT_PRED_FORMAT2(testing::IsSubstring, mistake, mistake_in("1 a:7700\n" + line));
  }
}

Setup share_of_node_2() {
  return {.program = "node",
          .data = "data",
          .addresses = nodes_in("# ours\r\n2 [fd00::2]:8800 # Bob\r\n\r\n1\ta:7700"),
          .here = {2},
          .certificates = "keys"};
}

TEST(ClusterFile, EachMachineHasItsOwnGateway) {
  auto setup = share_of_node_2();
  setup.gateway = {.program = "gateway", .port = 7400};
  EXPECT_EQ(ids_of(setup), (std::vector{2, Gateway::id}));

  EXPECT_EQ(command_of(setup, 2),
            split_at_spaces("node --id 2 --control 8802 --data data/2 --certificates keys --nodes "
                            "1=a:7700 2=[fd00::2]:8800 --clients 111=a:7701 112=[fd00::2]:8801"));
  EXPECT_EQ(command_of(setup, Gateway::id),
            split_at_spaces(
                "gateway --id 112 --control 8803 --data data/gateway-2 --certificates keys --serve "
                "7400 --nodes 1=a:7700 2=[fd00::2]:8800 --clients 112=[fd00::2]:8801"));

  setup.gateway_ids = {{2, 200}};
  EXPECT_EQ(node_id_of(setup, Gateway::id), 200);
  EXPECT_EQ(command_of(setup, 1).back(), "200=[fd00::2]:8801");
}

TEST(ClusterFile, BrokersShareAControllerAndAdvertiseTheirHosts) {
  auto setup = share_of_node_2();
  setup.controller = {.program = "controller"};
  setup.serve = 9092;
  setup.serve_host = "*";
  setup.is_open = true;

  EXPECT_EQ(ids_of(setup), std::vector{2});
  EXPECT_EQ(command_of(setup, 2),
            split_at_spaces("node --id 2 --control 8802 --data data/2 --certificates keys --serve "
                            "*:9093 --open --advertise 1=a:9092 2=[fd00::2]:9093 --nodes 1=a:7700 "
                            "2=[fd00::2]:8800 --clients 102=a:7701"));
}

}  // namespace
}  // namespace octet::cluster
