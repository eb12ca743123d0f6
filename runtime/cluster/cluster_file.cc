#include "runtime/cluster/cluster_file.h"

#include <fmt/format.h>

#include <cstdlib>
#include <sstream>
#include <stdexcept>

#include "runtime/parse.h"

namespace octet::cluster {
namespace {

constexpr std::size_t max_line_bytes = 1'000;  // not counting a comment
constexpr int min_port = 1'024;
constexpr int max_port = 65'000;
constexpr int min_gateway_id = 200;

void expect(bool holds, const std::string& otherwise) {
  if (!holds) throw std::invalid_argument(otherwise);
}

void add_gateway(std::map<int, int>& ids, int node, const std::string& word) {
  const int id = to_integer<int>(word).value_or(0);
  expect(id >= min_gateway_id,
         fmt::format("the address can be followed only by a gateway id, which must be at least {}",
                     min_gateway_id));
  for (const auto& [other, taken] : ids)
    expect(id != taken, fmt::format("the gateway of node {} already uses this id", other));
  ids[node] = id;
}

void add_node(ClusterFile& cluster, const std::vector<std::string>& words) {
  auto& nodes = cluster.addresses;
  const int id = to_integer<int>(words[0]).value_or(0);
  expect((words.size() == 2 || words.size() == 3) && id >= 1 && id <= max_nodes,
         fmt::format("write a number from 1 to {} and an address, such as 1 alice.local:7700",
                     max_nodes));
  expect(!nodes.contains(id), fmt::format("node {} is named twice", id));

  const net::Address address = net::parse_address(words[1]);
  expect(!is_wildcard(address),
         "name the host that other nodes should connect to, instead of a wildcard address");
  expect(address.port >= min_port && address.port <= max_port,
         fmt::format("choose a port from {} to {}", min_port, max_port));

  for (const auto& [other, at] : nodes) {
    expect(at.host != address.host || std::abs(at.port - address.port) >= ports_per_node,
           fmt::format("the port is too close to node {}'s; each node needs {} consecutive ports",
                       other, ports_per_node));
    expect(is_loopback(at) == is_loopback(address),
           "other machines cannot reach a node on the loopback; name the host of each node");
  }

  nodes[id] = address;
  if (words.size() == 3) add_gateway(cluster.gateway_ids, id, words[2]);
}

}  // namespace

ClusterFile parse_cluster_file(const std::string& text, const std::filesystem::path& file) {
  ClusterFile cluster;
  std::istringstream lines(text);
  int number = 1;
  for (std::string line; std::getline(lines, line); ++number) {
    line = line.substr(0, line.find('#'));
    try {
      expect(line.size() <= max_line_bytes,
             fmt::format("the line is too long; the limit is {} bytes", max_line_bytes));
      const std::vector<std::string> words = split_at_spaces(line);
      if (!words.empty()) add_node(cluster, words);
    } catch (const std::invalid_argument& error) {
      throw std::runtime_error(fmt::format("{}:{}: {}", file.string(), number, error.what()));
    }
  }

  const auto& nodes = cluster.addresses;
  if (nodes.size() < 2 || nodes.rbegin()->first != std::ssize(nodes)) {
    throw std::runtime_error(file.string() +
                             ": name at least two nodes, and number them from 1 without a gap");
  }
  return cluster;
}

}  // namespace octet::cluster
