#include "runtime/cluster/cluster_file.h"

#include <fmt/format.h>

#include <cstdlib>
#include <sstream>
#include <stdexcept>

#include "runtime/cluster/setup.h"
#include "runtime/parse.h"
#include "runtime/read_file.h"

namespace octet::cluster {
namespace {

constexpr int min_port = 1'024;
constexpr int max_port = 65'000;

void expect(bool holds, const std::string& otherwise) {
  if (!holds) throw std::invalid_argument(otherwise);
}

void add_node(std::map<int, net::Address>& nodes, const std::vector<std::string>& words) {
  const int id = to_integer<int>(words[0]).value_or(0);
  expect(words.size() == 2 && id >= 1 && id <= max_nodes,
         fmt::format("write a number from 1 to {} and an address, such as 1 alice.local:7700",
                     max_nodes));
  expect(!nodes.contains(id), fmt::format("node {} is named twice", id));
  const net::Address address = net::parse_address(words[1]);
  expect(!is_wildcard(address), "name the host at which the other nodes find this one");
  expect(address.port >= min_port && address.port <= max_port,
         fmt::format("choose a port from {} to {}", min_port, max_port));
  for (const auto& [other, at] : nodes) {
    expect(at.host != address.host || std::abs(at.port - address.port) >= ports_per_node,
           fmt::format("the port is too near to that of node {}; each node takes {}", other,
                       ports_per_node));
    expect(is_loopback(at) == is_loopback(address),
           "other machines cannot reach a node on the loopback; name the host of each node");
  }
  nodes[id] = address;
}

}  // namespace

std::map<int, net::Address> read_cluster_file(const std::filesystem::path& file) {
  std::map<int, net::Address> nodes;
  std::istringstream lines(read_file(file));
  int number = 1;
  for (std::string line; std::getline(lines, line); ++number) {
    const std::vector<std::string> words = split_at_spaces(line.substr(0, line.find('#')));
    try {
      if (!words.empty()) add_node(nodes, words);
    } catch (const std::invalid_argument& error) {
      throw std::runtime_error(fmt::format("{}:{}: {}", file.string(), number, error.what()));
    }
  }
  if (nodes.size() < 2 || nodes.rbegin()->first != std::ssize(nodes)) {
    throw std::runtime_error(file.string() +
                             ": name at least two nodes, and number them from 1 without a gap");
  }
  return nodes;
}

}  // namespace octet::cluster
