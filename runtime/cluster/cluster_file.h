#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "runtime/net/address.h"

namespace octet::cluster {

constexpr int max_nodes = 9;

/// Number of consecutive ports reserved for each node that has an explicit address. In order, they
/// are the node's peer port, the peer port of a colocated gateway or controller, the control ports
/// of those two processes, and the operator's port. Other machines need only the first two.
constexpr int ports_per_node = 5;

struct ClusterFile {
  std::map<int, net::Address> addresses;
  std::map<int, int> gateway_ids;  // node -> id of its gateway, if the file specifies one
};

/// Parses the configuration file shared by a cluster's machines, in which nodes are numbered from
/// 1:
///
///     1 alice.local:7700
///     2 192.168.1.20:7700   # Bob
///     3 [fd00::3]:7700 200  # this gateway lost its disk and now uses id 200
///
/// If the text is invalid, throws a std::runtime_error that gives the location in `file`.
ClusterFile parse_cluster_file(const std::string& text, const std::filesystem::path& file);

/// Returns the default folder for the cluster's certificates.
inline std::filesystem::path certificates_beside(const std::filesystem::path& file) {
  return file.parent_path() / "certificates";
}

}  // namespace octet::cluster
